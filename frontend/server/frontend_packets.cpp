// The parts of Frontend through which its services reach each other, and messages pass.

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/text.h"
#include "server/devices/device_service.h"
#include "server/frontend.h"
#include "server/runtime/clock.h"

namespace leasehold {

ServedFamily Frontend::context_of(Family family) {
    return {families_.of(family).config, families_.of(family).view, cluster_.view(family)};
}

std::vector<ServedFamily> Frontend::served_contexts() {
    std::vector<ServedFamily> all;
    for (const FamilyState* each : families_.served()) all.push_back(context_of(each->family));
    return all;
}

WorkerContext Frontend::worker_context() {
    return {.v4 = context_of(Family::V4),
            .v6 = context_of(Family::V6),
            .observer = observer_,
            .log = log_,
            .send = [this](std::span<const Outgoing> all) { send(all); },
            .opener = std::bind_front(store_opener, maker_),
            .plan = plan_,
            .reconnects = cluster_.reconnects(),
            .gave_up = [this] { give_up_database(); },
            .may_serve = [this](Family family) { return may_serve(family); },
            .unanswered = [this](const Unanswered& client) { cluster_.note(client); },
            .make_hosts = std::bind_front(&HostDatabasesMaker::make, &hosts_),
            .wait_for_ping = std::bind_front(&Pinger::wait, &pinger_),
            .authorities4 = {&hooks_.broker(Family::V4), &radius_.broker(Family::V4)},
            .authorities6 = {&hooks_.broker(Family::V6), &radius_.broker(Family::V6)},
            .relayed = [this](const RelayedMessage& relayed,
                              MonotonicTime arrived) { cluster_.note(relayed, arrived); },
            .hand_over = std::bind_front(&WorkSharing::hand_over, &sharing_)};
}

SharingContext Frontend::sharing_context() {
    return {.endpoint = cluster_.endpoint(),
            .cluster = cluster_.view(families_.configs().main_family()),
            .keys = cluster_.keys(),
            .can_help =
                [this] {
                    return std::ranges::all_of(families_.served(), [&](const FamilyState* one) {
                        return fitness(one->family) == Fitness::Well;
                    });
                },
            .enqueue = [this](std::vector<Queued> queued) { workers_.enqueue(std::move(queued)); },
            .send = [this](std::span<const Outgoing> all) { send_here(all); }};
}

void Frontend::give_up_database() {
    if (gave_up_.exchange(true)) return;
    const std::string tries = std::to_string(plan_.tries_max.value_or(0));
    if (plan_.tries_max == 0U) {
        return log_.write(LogTopic::Database, LogSeverity::Fatal,
                          "DHCP4_FATAL_DB_RECONNECT_DISABLED",
                          "the database is lost, and max-reconnect-tries or reconnect-wait-time is "
                          "0: ends");
    }
    log_.write(LogTopic::Database, LogSeverity::Fatal, "DHCP4_FATAL_DB_RECONNECT_FAILED",
               "the database is lost, and max-reconnect-tries, " + tries + ", are used up: ends");
}

bool Frontend::may_serve(Family family) {
    if (!control_->service_on(family)) return false;
    if (!plan_.stops_service) return true;
    return workers_.all_connected() && housekeeping_.connected();
}

bool Frontend::may_serve_any() {
    return std::ranges::any_of(families_.served(),
                               [&](auto* one) { return may_serve(one->family); });
}

Answering Frontend::answering() {
    if (!workers_.any_connected() || !may_serve_any()) return Answering::Nobody;
    const Answering answering = answer_watch_.answering(awake_now(), workers_.waiting_since());
    if (answering != Answering::Some) return answering;
    // The interfaces that are left may all belong to a disabled family.
    const std::shared_ptr<const Listening> listening = families_.listeners().state();
    const auto is_enabled = [&](Family family) { return may_serve(family); };
    return std::ranges::any_of(listening->heard, is_enabled) ? Answering::Some : Answering::Nobody;
}

Fitness Frontend::fitness(Family family) {
    if (!control_->service_on(family)) return Fitness::Mute;
    if (!workers_.any_connected() || !cluster_.database_answers() || !may_serve(family) ||
        answering() == Answering::Nobody) {
        return Fitness::NoDatabase;
    }
    return Fitness::Well;
}

void Frontend::send(std::span<const Outgoing> all) {
    const auto is_own = [](const Outgoing& one) { return one.connection == 0; };
    if (std::ranges::all_of(all, is_own)) return send_here(all);
    sharing_.send_back(all);
    const auto own = all | std::views::filter(is_own) | std::ranges::to<std::vector>();
    if (!own.empty()) send_here(own);
}

void Frontend::send_here(std::span<const Outgoing> all) {
    std::vector<Outgoing> redirected;
    if (setup_.client_port) {
        redirected.assign(all.begin(), all.end());
        for (Outgoing& one : redirected) one.destination_port = *setup_.client_port;
        all = redirected;
    }
    // The replies of one batch are all of the same family.
    const Family family = family_of(all.front().destination);
    for (const Error& error : families_.of(family).sockets.send(all))
        observer_.send_failed(family, error);
}

void Frontend::receive(Received received) {
    if (received.malformed > 0) {
        counters_.add(Counter::FramesMalformed, received.malformed);
        log_.write(LogTopic::Packets, LogSeverity::Debug, "DHCP4_BUFFER_RECEIVE_FAIL",
                   "dropped " + counted(received.malformed, "packet") +
                       " of a raw socket, the last one: " + received.why,
                   kDebugBasic);
    }
    addresses_.adopt(received.datagrams);
    dispatch(std::move(received.datagrams));
}

void Frontend::dispatch(std::vector<Datagram> datagrams) {
    std::vector<Queued> queued;
    queued.reserve(datagrams.size());
    for (Datagram& datagram : datagrams) {
        const Peek seen = peek(datagram.family(), datagram.wire);
        const bool asks =
            is_lease_query(datagram.family(), seen.type) && may_serve(datagram.family());
        if (asks && queries_.takes(datagram)) continue;
        queued.push_back({std::move(datagram), seen});
    }
    devices_->relays().count(queued);
    workers_.dispatch(std::move(queued));
}

}  // namespace leasehold
