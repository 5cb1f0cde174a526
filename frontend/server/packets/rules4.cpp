#include "server/packets/rules4.h"

#include <utility>

#include "domain/v4/owner.h"

namespace leasehold {
namespace {

std::optional<Reply4> settle(Decision4 decision, Grant& grant, Writes& writes) {
    grant.event = std::move(decision.event);
    grant.wants_more_candidates = decision.wants_more_candidates;
    writes = std::move(decision.writes);
    return std::move(decision.reply);
}

}  // namespace

Result<Request4> Rules4::read(const Datagram& datagram, const Config& config,
                              const ServerIdentifiers& identifiers) {
    return decode4(datagram.wire)
        .and_then([&](Packet4 packet) {
            return read_request4(std::move(packet), datagram.arrival, config, identifiers);
        })
        .map([&](Request4 request) {
            request.pings = datagram.pings;
            return request;
        });
}

Question Rules4::ask(const Request4& request, std::size_t, const PoolView& view, unsigned attempt,
                     Share share) {
    return leasehold::ask(request, *request.config, view, attempt, share);
}

std::optional<Reply4> Rules4::decide(const Request4& request, std::span<Grant> grants,
                                     Writes& writes) {
    Grant& grant = grants.front();
    return settle(leasehold::decide(request, grant.question, grant.facts, *request.config), grant,
                  writes);
}

std::optional<Reply4> Rules4::give_up(const Request4& request, std::span<Grant> grants) {
    Writes none;
    Grant& grant = grants.front();
    return settle(leasehold::give_up(request, grant.facts, *request.config), grant, none);
}

std::optional<Reply4> Rules4::renew_in_outage(const Request4& request, const KnownLeases& known,
                                              MonotonicTime now, std::vector<Grant>& grants) {
    const auto address = extended_address(request);
    if (!address) return std::nullopt;
    const std::uint32_t left = known.seconds_left(*address, leasehold::owner_of(request), now);
    if (left == 0) return std::nullopt;
    Writes none;
    return settle(decide_in_outage(request, left), grants.front(), none);
}

std::optional<Ip> Rules4::chosen_offer(const Request4& request, std::size_t) {
    return leasehold::chosen_offer(request);
}

std::vector<OpenSubnet> Rules4::open_subnets(const Request4& request, std::size_t) {
    return leasehold::open_subnets(request);
}

Bytes Rules4::owner_of(const Request4& request, std::size_t) {
    return leasehold::owner_of(request);
}

Outgoing Rules4::outgoing(const Reply4& reply) {
    return {encode(reply.packet, reply.size_max),
            reply.destination,
            reply.destination_port,
            reply.interface,
            reply.source,
            reply.link_destination};
}

}  // namespace leasehold
