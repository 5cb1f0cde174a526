#include "server/packets/rules6.h"

#include <algorithm>
#include <utility>

#include "domain/clients/network.h"

namespace leasehold {

Result<Request6> Rules6::read(const Datagram& datagram, const Config& config,
                              const ServerIdentifiers& identifiers) {
    return decode6(datagram.wire).and_then([&](Packet6 packet) {
        return read_request6(std::move(packet), datagram.arrival, config, identifiers);
    });
}

/// One at least: it says what became of a message that is about no lease.
std::size_t Rules6::grants_of(const Request6& request) {
    return std::max<std::size_t>(request.ias.size(), 1);
}

Question Rules6::ask(const Request6& request, std::size_t index, const PoolView& view,
                     unsigned attempt, Share share) {
    return leasehold::ask(request, index, view, attempt, share);
}

HostQuestion Rules6::ask_hosts(const Request6& request, std::size_t index, const Grant& grant) {
    if (request.ias.empty()) return {};
    return leasehold::ask_hosts(request, index, grant.question, grant.facts);
}

std::optional<Reply6> Rules6::decide(const Request6& request, std::span<Grant> grants,
                                     Writes& writes) {
    Decision6 decision = leasehold::decide(request, grants.first(request.ias.size()));
    if (decision.event) {
        for (Grant& grant : grants) grant.event = *decision.event;
    }
    writes = std::move(decision.writes);
    return std::move(decision.reply);
}

/// For RELEASE, DECLINE and registrations. Any reply would end the exchange (RFC 9915 §18.2.10.2);
/// without one the client asks again.
std::optional<Reply6> Rules6::give_up(const Request6&, std::span<Grant> grants) {
    for (Grant& grant : grants) {
        grant.event = {EventKind::LostRace, grant.event.address, "every round was lost"};
    }
    return std::nullopt;
}

std::optional<Reply6> Rules6::renew_in_outage(const Request6& request, const KnownLeases& known,
                                              MonotonicTime now, std::vector<Grant>& grants) {
    std::vector<Event> events;
    auto reply = leasehold::renew_in_outage(request, known, now, events);
    if (!reply) return std::nullopt;
    grants.assign(events.size(), Grant());
    for (std::size_t i = 0; i < events.size(); ++i) grants[i].event = std::move(events[i]);
    return reply;
}

bool Rules6::begins(const Request6& request) {
    return request.packet.type == MessageType6::Solicit;
}

std::optional<Ip> Rules6::chosen_offer(const Request6& request, std::size_t index) {
    return leasehold::chosen_offer(request, index);
}

std::vector<OpenSubnet> Rules6::open_subnets(const Request6& request, std::size_t index) {
    return leasehold::open_subnets(request, kind_of(request.ias[index]));
}

Bytes Rules6::owner_of(const Request6& request, std::size_t index) {
    return leasehold::owner_of(request, index);
}

Outgoing Rules6::outgoing(const Reply6& reply) {
    return {encode(reply.packet), reply.destination, reply.destination_port, reply.interface,
            reply.source};
}

}  // namespace leasehold
