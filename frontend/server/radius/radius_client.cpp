#include "server/radius/radius_client.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/check.h"
#include "base/text.h"
#include "server/dns/transport.h"

namespace leasehold {
namespace {

/// A server may ignore one request that it dislikes, so it counts as failing only after several.
constexpr unsigned kSilencesOfFailure = 3;
constexpr Duration kRadiusTroubleTime = seconds(60), kRadiusReopenPause = seconds(10);

RadiusNonce new_radius_nonce() {
    Writer out;
    out.u64(unpredictable_number());
    out.u64(unpredictable_number());
    RadiusNonce nonce{};
    std::ranges::copy(out.view(), nonce.begin());
    return nonce;
}

/// Takes off up to a tenth, so that the repeats of a storm's requests spread out.
Duration with_radius_jitter(Duration wait) {
    const auto jitter_max_us = static_cast<std::uint64_t>(wait.us / 10);
    return {wait.us - static_cast<std::int64_t>(unpredictable_number() % jitter_max_us)};
}

/// RFC 2865 §4.1: a request names its sender.
void add_nas_address(RadiusAttributes& attributes, const Ip& own) {
    if (find_attribute(attributes, radius::kNasIpAddress) != nullptr ||
        find_attribute(attributes, radius::kNasIpv6Address) != nullptr) {
        return;
    }
    attributes.push_back(
        {own.is_v4() ? radius::kNasIpAddress : radius::kNasIpv6Address, to_bytes(own.bytes())});
}

std::pair<HookIncident, std::string_view> description_of(RadiusFault fault) {
    if (fault == RadiusFault::Malformed) return {HookIncident::Malformed, "is malformed"};
    if (fault == RadiusFault::Forged) {
        return {HookIncident::Forged,
                "has a wrong authenticator: check that both sides have the same secret"};
    }
    return {HookIncident::Unsigned,
            "has no Message-Authenticator: let the server add one, or set "
            "'require-message-authenticator' to false"};
}

}  // namespace

RadiusClient::RadiusClient(RadiusServers settings, HookLog& log)
    : settings_(std::move(settings)), log_(log) {
    servers_.reserve(settings_.list.size());
    for (const RadiusServer& server : settings_.list) servers_.push_back({server});
}

void RadiusClient::start(std::uint64_t id, RadiusMessage request, MonotonicTime happened,
                         MonotonicTime now) {
    check(room() > 0 && !requests_.contains(id), "a RADIUS request has room and a new id");
    Request fresh{std::move(request), happened, order_of_servers(now)};
    try_next(id, requests_.emplace(id, std::move(fresh)).first->second, now);
}

std::vector<std::size_t> RadiusClient::order_of_servers(MonotonicTime now) {
    std::vector<std::size_t> order, last;
    for (std::size_t i = 0; i < servers_.size(); ++i) {
        (now < servers_[i].last_until ? last : order).push_back(i);
    }
    // After its deadtime, only one request finds out whether a server is back.
    if (!order.empty() && settings_.deadtime > Duration{}) {
        Server& first = servers_[order.front()];
        if (first.last_until != MonotonicTime{}) first.last_until = now + settings_.timeout;
    }
    std::ranges::copy(last, std::back_inserter(order));
    return order;
}

void RadiusClient::try_next(std::uint64_t id, Request& request, MonotonicTime now) {
    const Duration wait = settings_.wait_in_round(request.tries++ / servers_.size());
    request.sent_at = now;
    request.deadline = now + (wait > settings_.timeout ? with_radius_jitter(wait) : wait);
    Server& server = servers_[request.server()];
    const auto sent =
        open(server, now).and_then([&] { return server.link.send(wire_for(id, request, now)); });
    if (!sent) note_unreachable(request.server(), sent.error().message, now);
}

Result<void> RadiusClient::open(Server& server, MonotonicTime now) const {
    // A server that fails may have moved to another address.
    const bool should_open = !server.link.is_open() || server.silences >= kSilencesOfFailure;
    if (should_open && now >= server.opens_at) {
        server.opens_at = now + kRadiusReopenPause;
        auto opened = server.link.open(server.settings, settings_.source);
        if (!server.link.is_open()) return opened;
    }
    return server.link.is_open() ? Result<void>() : fail(server.failure);
}

const Bytes& RadiusClient::wire_for(std::uint64_t id, Request& request, MonotonicTime now) {
    Server& server = servers_[request.server()];
    RadiusMessage message = request.message;
    const bool is_accounting = message.code == RadiusCode::AccountingRequest;
    if (const auto known = request.identifiers.find(request.server());
        known != request.identifiers.end()) {
        Sent& earlier = server.by_identifier.at(known->second);
        // RFC 5080 §2.2.1: a repeat is identical, so that a slow server recognises it.
        if (!is_accounting) return earlier.wire;
        // RFC 2866 §4.1: a new Acct-Delay-Time needs a new identifier.
        earlier = {};
    }
    if (is_accounting) {
        const std::int64_t delay_s = (now - request.happened).us / seconds(1).us;
        const auto sent =
            static_cast<std::uint32_t>(std::clamp<std::int64_t>(delay_s, 0, INT32_MAX));
        message.attributes.push_back({radius::kAcctDelayTime, radius_number(sent)});
    }
    add_nas_address(message.attributes, server.link.own_address());
    // There are more identifiers than requests.
    while (!server.by_identifier.at(server.next_identifier).wire.empty()) ++server.next_identifier;
    const std::uint8_t identifier = server.next_identifier++;
    request.identifiers[request.server()] = identifier;
    Sent& sent = server.by_identifier.at(identifier);
    sent = {id,
            encode_radius_request(message, identifier, new_radius_nonce(), server.settings.secret)};
    return sent.wire;
}

void RadiusClient::cancel(std::uint64_t id) {
    const auto request = requests_.extract(id);
    if (request.empty()) return;
    for (const auto& [server, identifier] : request.mapped().identifiers) {
        servers_[server].by_identifier.at(identifier) = {};
    }
}

void RadiusClient::cancel_all() {
    while (!requests_.empty()) cancel(requests_.begin()->first);
}

std::vector<RadiusClient::Outcome> RadiusClient::advance(MonotonicTime now) {
    std::vector<Outcome> outcomes;
    for (std::size_t i = 0; i < servers_.size(); ++i) receive(i, outcomes, now);
    const std::size_t answered = outcomes.size();
    for (auto& [id, request] : requests_) {
        if (now < request.deadline) continue;
        note_silence(request, now);
        if (request.tries < servers_.size() * (settings_.retries + 1)) {
            try_next(id, request, now);
        } else {
            outcomes.push_back({id, fail(join(servers_, "; ", failure_of))});
        }
    }
    for (const Outcome& failed : std::span(outcomes).subspan(answered)) cancel(failed.id);
    return outcomes;
}

void RadiusClient::receive(std::size_t index, std::vector<Outcome>& outcomes, MonotonicTime now) {
    // A flood of datagrams must not keep the timers from running.
    constexpr std::size_t kDatagramsMax = 1024;
    Server& server = servers_[index];
    for (std::size_t count = 0; server.link.is_open() && count < kDatagramsMax; ++count) {
        const auto wire = server.link.receive();
        if (!wire) return note_unreachable(index, wire.error().message, now);
        if (!*wire) return;
        take_answer(server, **wire, outcomes, now);
    }
}

void RadiusClient::take_answer(Server& server, ByteView wire, std::vector<Outcome>& outcomes,
                               MonotonicTime now) {
    const auto ignore = [&](HookIncident incident, std::string_view why) {
        log_.report(
            incident,
            "ignored an answer from " + server.settings.text() + " that " + std::string(why), now);
    };
    if (wire.size() < 2) return ignore(HookIncident::Malformed, "is malformed");
    const Sent& sent = server.by_identifier.at(wire[1]);
    if (sent.wire.empty())
        return ignore(HookIncident::Late, "is late, or was not asked for: raise 'timeout'");
    auto answer = read_radius_answer(wire, sent.wire, server.settings.secret,
                                     settings_.requires_message_authenticator);
    if (!answer) {
        const auto [incident, why] = description_of(answer.error());
        server.failure = "its answer " + std::string(why);
        return ignore(incident, why);
    }
    if (server.silences >= kSilencesOfFailure) {
        log_.report(HookIncident::Ready, server.settings.text() + " answers again", now);
    }
    server.answered_at = now;
    server.last_until = {};
    server.silences = 0;
    server.failure.clear();
    outcomes.push_back({sent.id, std::move(*answer)});
    cancel(outcomes.back().id);
}

void RadiusClient::note_silence(const Request& request, MonotonicTime now) {
    Server& server = servers_[request.server()];
    if (server.answered_at > request.sent_at) return;
    if (request.tries <= servers_.size()) ++server.silences;
    note_failure(server, now);
}

void RadiusClient::note_unreachable(std::size_t index, const std::string& why, MonotonicTime now) {
    Server& server = servers_[index];
    server.failure = why;
    server.silences = std::max(server.silences, kSilencesOfFailure);
    note_failure(server, now);
    // If no server is left, the requests keep their pace, so that they outlast a restart.
    const auto may_answer = [](const Server& other) { return other.silences < kSilencesOfFailure; };
    if (std::ranges::none_of(servers_, may_answer)) return;
    for (auto& [id, request] : requests_) {
        if (request.server() == index) request.deadline = now;
    }
}

void RadiusClient::note_failure(Server& server, MonotonicTime now) {
    server.last_until =
        settings_.deadtime > Duration{} ? now + settings_.deadtime : MonotonicTime{};
    if (server.silences < kSilencesOfFailure) return;
    if (server.failed_at <= server.answered_at || now >= server.failed_at + kRadiusTroubleTime) {
        log_.report(HookIncident::Lost, failure_of(server), now);
    }
    server.failed_at = now;
}

std::string RadiusClient::failure_of(const Server& server) {
    if (!server.failure.empty()) return server.settings.text() + ": " + server.failure;
    return server.settings.text() + " does not answer: check that it runs, that " +
           server.link.own_address().text() + " is one of its clients, and that it has our secret";
}

std::vector<pollfd> RadiusClient::awaited() const {
    std::vector<pollfd> sockets;
    for (const Server& server : servers_) {
        if (server.link.is_open()) sockets.push_back({server.link.descriptor(), POLLIN, 0});
    }
    return sockets;
}

MonotonicTime RadiusClient::due() const {
    MonotonicTime first = MonotonicTime::never();
    for (const auto& [id, request] : requests_) first = std::min(first, request.deadline);
    return first;
}

RadiusClient::Health RadiusClient::health() const {
    Health health{.outage_until = MonotonicTime::never()};
    for (const Server& server : servers_) {
        if (server.silences < kSilencesOfFailure) {
            health.outage_until = {};
            continue;
        }
        // The server shows again that it fails when the next request goes to it.
        const MonotonicTime next_news = server.failed_at + settings_.timeout + settings_.deadtime;
        health.trouble += (health.trouble.empty() ? "" : "; ") + failure_of(server);
        health.trouble_until = std::max(health.trouble_until, next_news + kRadiusTroubleTime);
        health.outage_until = std::min(health.outage_until,
                                       server.failed_at + settings_.timeout + kRadiusReopenPause);
    }
    return health;
}

}  // namespace leasehold
