#pragma once
// The DHCPv6 side of the responder: one grant for each identity association, and leases that may
// overlap. rules4.h describes the members that both families implement.

#include <span>

#include "domain/clients/lost_leases.h"
#include "domain/v6/engine6.h"
#include "server/packets/batch_context.h"

namespace leasehold {

/// The number of refused claims after which an association gives up. Each refusal teaches the
/// frontend of a lease, so these rounds do not count toward kAttemptsMax.
inline constexpr unsigned kLossesOfGrantMax = 8;

struct Rules6 {
    using Request = Request6;
    using Reply = Reply6;
    struct State {
        /// The addresses and prefixes whose claims the database has refused.
        std::vector<Ip> lost;
        /// The last refused claim, until the view has learnt which lease is in its way.
        std::optional<Prefix> refused;
        unsigned conflicts = 0;        ///< those that no association was charged with
        bool asked_for_links = false;  ///< find_excluded_links() has asked the hosts databases
    };
    static constexpr Family kFamily = Family::V6;

    // Decoding and encoding
    static Result<Request6> read(const Datagram& datagram, const Config& config,
                                 const ServerIdentifiers& identifiers);
    static Result<Packet6> decode(ByteView wire) { return decode6(wire); }
    static Outgoing outgoing(const Reply6& reply);

    // Properties of a request
    static std::size_t grants_of(const Request6& request);
    static bool asks_for_offer(const Request6& request) {
        return request.packet.type == MessageType6::Solicit;
    }
    /// An INFORMATION-REQUEST need not even identify its client (RFC 9915 §18.2.6).
    static bool only_asks_for_options(const Request6& request) {
        return request.packet.type == MessageType6::InformationRequest;
    }
    static bool lets_server_choose(const Request6& request);
    static bool renews(const Request6& request);
    static std::optional<std::uint8_t> length_of_lease_at(const Request6& request, LeaseKind kind,
                                                          const Ip& address);
    static bool is_reserved_for_sender(const Request6& request, const Ip& address);
    /// Without a relay the subnet depends on the frontend's interfaces, so a frontend with the same
    /// configuration may know the link.
    static bool is_on_unknown_local_link(const Request6& request);
    static void for_each_address_on_way(const Request6& request, const auto& visit) {
        if (!request.arrival.interface_address.is_v4()) visit(request.arrival.interface_address);
        for (const Relay6& relay : request.packet.relays) visit(relay.link);
    }
    static Possession possession_of(const Request6& request, std::size_t index, const Ip& address);
    static PoolPlace place_of(const Request6& request, LeaseKind kind, const Ip& address);
    static std::optional<Ip> chosen_offer(const Request6& request, std::size_t index);
    static std::vector<OpenSubnet> open_subnets(const Request6& request, std::size_t index);
    static std::span<const ExcludedLink> links_in(const Request6& request, const Subnet& subnet) {
        return request.links_in(subnet);
    }
    static Bytes owner_of(const Request6& request, std::size_t index);

    // Looking up
    static Question ask(const Request6& request, std::size_t index, const PoolView& view,
                        unsigned attempt, Share share);
    static HostQuestion ask_hosts(const Request6& request, std::size_t index, const Grant& grant);
    /// May also move that address to the front of the grant's candidates.
    static std::optional<Ip> choose_likely_address(const GrantRef<Rules6>& ref,
                                                   const PoolView& view);
    /// Adds to the view the leases that were in the way of the previous round's claims.
    static Result<void> learn_from_conflicts(Exchanges<Rules6>& open, BatchContext& context);
    /// Adds the rows of the leases that these clients' leases have replaced to their facts. Asks
    /// the database only if there are any.
    static Result<void> read_replaced_leases(std::span<const GrantRef<Rules6>> grants,
                                             BatchContext& context);
    /// A lease that overlaps a candidate has no row at that address, so marks the address as taken.
    static void mark_overlaps_as_taken(const GrantRef<Rules6>& ref, const PoolView& view);

    // Deciding
    static std::optional<Reply6> decide(const Request6& request, std::span<Grant> grants,
                                        Writes& writes);
    static std::optional<Reply6> give_up(const Request6& request, std::span<Grant> grants);
    static std::optional<Reply6> renew_in_outage(const Request6& request, const KnownLeases& known,
                                                 MonotonicTime now, std::vector<Grant>& grants);
    /// PoolExhausted alone does not count: an association without any pool is answered at once.
    static bool lacks_address(const Grant& grant) { return grant.wants_more_candidates; }
    /// Records the conflict. Returns true if it counts against the associations that claimed a
    /// lease, and false if it must use up a round of the exchange.
    static bool charge_conflict_to_grants(Exchange<Rules6>& exchange, const Outcome& outcome);
    /// Pings only during a doubt. Otherwise the client's own check is enough (RFC 4862). A prefix
    /// is pinged at its first address, to which a router that uses it listens (RFC 4291 §2.6.1).
    static bool leave_for_ping(Exchange<Rules6>& exchange, BatchContext& context);
    static bool is_known_to_answer(const Exchange<Rules6>& exchange, const Ip& address) {
        return std::ranges::contains(exchange.datagram->pings, PingAnswer{address, true});
    }

    // Full pools
    /// Asks the hosts databases whether a reserved prefix that covers the grant's address pools
    /// excludes the link (RFC 6603). Returns true if one does.
    static Result<bool> find_excluded_links(const GrantRef<Rules6>& ref, BatchContext& context);

    // DHCPv6 has no stashed options. Its offers are never declined, written or shared,
    // because a client takes whichever address the REPLY has.
    static bool reread_with_leases(Exchanges<Rules6>&, const ServerIdentifiers&) { return false; }
    static bool continues_after_commit(const Exchange<Rules6>&) { return false; }
    static void accept_declined_offer(Exchange<Rules6>&, PoolView&) {}
    static bool add_offer_writes(Exchange<Rules6>&, SharedPoolView&) { return false; }
    static bool reuse_facts(Exchange<Rules6>&, const BatchContext&) { return false; }
    static bool share_offer(Request6&, std::span<const OpenSubnet>, const Bytes&, PoolView&) {
        return false;
    }
    static void forget_shared_offer(Request6&) {}
    static bool is_shared_offer(const Request6&, const Ip&) { return false; }
};

}  // namespace leasehold
