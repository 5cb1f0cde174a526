#include "server/sharing/shared_address_service.h"

#include <algorithm>
#include <utility>

#include "control/controlled_frontend.h"
#include "domain/settings/process_settings.h"
#include "server/runtime/clock.h"
#include "server/sockets/socket_address.h"

namespace leasehold {
namespace {

constexpr Duration kCheckLinkEvery = milliseconds(500);
/// After the kernel has refused something, another frontend gets this long to take the address.
constexpr Duration kPauseAfterRefusal = seconds(5);
/// No change of holders takes longer.
constexpr Duration kVacancyMax = seconds(5);

/// A frontend without one of the families leaves its addresses to others.
std::vector<SharedAddress> served_addresses(const Configs& configs) {
    std::vector<SharedAddress> all = configs.process->cluster.shared_addresses;
    std::erase_if(all, [&](auto& one) { return configs.of(family_of(one.address)) == nullptr; });
    return all;
}

}  // namespace

SharedAddressService::SharedAddressService(AddressGossip& election, Sockets& v4, Sockets& v6,
                                           std::function<Fitness(Family)> fitness, const Log& log)
    : election_(election), v4_(v4), v6_(v6), fitness_(std::move(fitness)), log_(log) {}

Result<Switch> SharedAddressService::prepare(const Configs& wanted, const Configs&) {
    return Switch{[this, wanted] {
        configs_.publish(std::make_shared<const Configs>(wanted));
        if (is_started_) start();
    }};
}

void SharedAddressService::start() {
    is_started_ = true;
    if (!served_addresses(*configs_.current()).empty()) {
        thread_.start("shared address", [this] { run(); });
    }
}

bool SharedAddressService::stop(Duration patience) { return thread_.stop(patience); }

void SharedAddressService::run() {
    while (!thread_.is_stopping()) {
        step(served_addresses(*configs_.current()), monotonic_now());
        thread_.wait(AddressHolders::kStep);
    }
    step({}, monotonic_now());
}

void SharedAddressService::check_link(Place& place, unsigned number, MonotonicTime now) {
    if (now < place.check_due) return;
    place.check_due = now + kCheckLinkEvery;
    const auto usable =
        place.link ? place.link->check()
                   : AddressLink::open(place.shared, number).transform([&](AddressLink link) {
                         place.link = std::move(link);
                     });
    place.error = usable ? "" : usable.error().message;
    if (usable) return;
    release(place, place.error);
    place.link.reset();
}

void SharedAddressService::step(std::span<const SharedAddress> wanted, MonotonicTime now) {
    for (auto next = places_.begin(); next != places_.end();) {
        Place& place = next->second;
        if (std::ranges::contains(wanted, place.shared)) {
            ++next;
            continue;
        }
        release(place, thread_.is_stopping() ? "this frontend is stopping"
                                             : "the configuration has changed");
        if (!thread_.is_stopping()) sockets_of(next->first).close_shared(next->first);
        next = places_.erase(next);
    }
    std::map<Ip, Fitness> own;
    for (const SharedAddress& shared : wanted) {
        const auto [entry, is_new] = places_.try_emplace(shared.address, shared);
        Place& place = entry->second;
        check_link(place, static_cast<unsigned>(own.size()), now);
        // An entry that has changed is taken anew.
        const bool is_able = place.link && !is_new;
        own[shared.address] = is_able ? fitness_(family_of(shared.address)) : Fitness::Unable;
        if (const auto other = place.link ? place.link->read_neighbour() : std::nullopt) {
            election_.hear_neighbour(shared.address, *other, now);
        }
    }
    for (const AddressAction& action : election_.step(std::move(own), now)) {
        const auto found = places_.find(action.address);
        if (found == places_.end() || !found->second.link) continue;
        Place& place = found->second;
        if (const auto done = carry_out(action, place); !done) {
            place.error = done.error().message;
            release(place, place.error);
            place.link.reset();
            place.check_due = now + kPauseAfterRefusal;
        }
    }
    publish();
}

Result<void> SharedAddressService::carry_out(const AddressAction& action, Place& place) {
    const AddressLink& link = *place.link;
    switch (action.kind) {
        case AddressAction::Kind::Probe:
            return link.probe();
        case AddressAction::Kind::Announce:
            return link.announce();
        case AddressAction::Kind::Keep:
            return link.add();
        case AddressAction::Kind::Release:
            release(place, action.reason);
            return {};
        case AddressAction::Kind::Take:
            break;
    }
    return AddressLink::check_host(action.address)
        .and_then([&] {
            return sockets_of(action.address).open_shared(link.interface(), action.address);
        })
        .and_then([&] { return link.add(); })
        .transform([&] {
            place.is_held = true;
            log_.info(LogTopic::Cluster, "LEASEHOLD_SHARED_ADDRESS_TAKEN",
                      "holds " + action.address.text() + " on " + link.interface().name);
        });
}

void SharedAddressService::release(Place& place, const std::string& reason) {
    if (!std::exchange(place.is_held, false)) return;
    place.link->remove();
    log_.info(LogTopic::Cluster, "LEASEHOLD_SHARED_ADDRESS_RELEASED",
              "no longer holds " + place.shared.address.text() + ": " + reason);
}

void SharedAddressService::publish() {
    std::vector<PlaceState> states;
    states.reserve(places_.size());
    for (const auto& [address, place] : places_) {
        states.push_back({address,
                          place.link ? place.link->interface().name : place.shared.interface,
                          place.error, place.shared.network.has_value(), place.is_held});
    }
    if (states == *states_.current()) return;
    states_.publish(std::make_shared<const std::vector<PlaceState>>(std::move(states)));
}

void SharedAddressService::adopt(std::vector<Datagram>& datagrams) const {
    const auto states = states_.current();
    if (!std::ranges::any_of(*states, &PlaceState::has_network)) return;
    const auto configs = configs_.current();
    std::vector<Datagram> kept;
    kept.reserve(datagrams.size());
    for (Datagram& datagram : datagrams) {
        Arrival& arrival = datagram.arrival;
        const bool is_to_link =
            arrival.destination != arrival.interface_address || is_link_local(arrival.destination);
        const PlaceState* stand_in = nullptr;
        for (const PlaceState& one : *states) {
            const bool fits = is_to_link && one.has_network && one.interface == arrival.interface &&
                              family_of(one.address) == datagram.family();
            if (fits && stand_in == nullptr) stand_in = &one;
        }
        if (stand_in != nullptr &&
            configs->of(datagram.family())->subnet_of(arrival.interface_address) == nullptr) {
            if (!stand_in->is_held) continue;
            arrival.interface_address = stand_in->address;
        }
        kept.push_back(std::move(datagram));
    }
    datagrams = std::move(kept);
}

void SharedAddressService::report(FrontendStatus& status) {
    const auto impair = [&](const Ip& address, const std::string& before,
                            const std::string& after) {
        status.impair(TroublePart::SharedAddress,
                      before + " the shared address " + address.text() + after);
    };
    const auto states = states_.current();
    for (const PlaceState& one : *states) {
        if (!one.error.empty()) impair(one.address, "it cannot hold", ": " + one.error);
    }
    status.shared_addresses = election_.status(monotonic_now());
    for (const SharedAddressStatus& one : status.shared_addresses) {
        if (!one.stranger.empty()) {
            impair(one.address, "the host " + one.stranger + " uses",
                   ". Choose a free address; if that host is a frontend, check gossip between the "
                   "two");
        } else if (one.vacant_for > kVacancyMax && !one.has_able_frontend) {
            impair(one.address, "no frontend can hold", "");
        }
    }
}

}  // namespace leasehold
