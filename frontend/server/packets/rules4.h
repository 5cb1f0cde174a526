#pragma once
// DHCPv4 as the responder's rounds see it: one grant to a message, offers that may be kept in the
// database, and pings. rules6.h says the same of DHCPv6.

#include <span>

#include "domain/v4/engine4.h"
#include "server/runtime/datagram.h"

namespace leasehold {

struct Rules4 {
    using Request = Request4;
    using Reply = Reply4;
    static constexpr Family kFamily = Family::V4;

    static Result<Request4> read(const Datagram& datagram, const Config& config,
                                 const ServerIdentifiers& identifiers);
    static std::size_t grants_of(const Request4&) { return 1; }
    static Question ask(const Request4& request, std::size_t index, const PoolView& view,
                        unsigned attempt, Share share);
    static HostQuestion ask_hosts(const Request4& request, std::size_t, const Grant& grant) {
        return leasehold::ask_hosts(request, grant.question, grant.facts);
    }
    /// Fills in what became of each grant, and `writes` for all of them.
    static std::optional<Reply4> decide(const Request4& request, std::span<Grant> grants,
                                        Writes& writes);
    static std::optional<Reply4> give_up(const Request4& request, std::span<Grant> grants);
    /// serve-during-outage. With an answer, `grants` become one for each lease that it tells again.
    static std::optional<Reply4> renew_in_outage(const Request4& request, const KnownLeases& known,
                                                 MonotonicTime now, std::vector<Grant>& grants);

    /// DISCOVER, which is answered by an offer.
    static bool begins(const Request4& request) { return request.type == MessageType4::Discover; }
    static std::optional<Ip> chosen_offer(const Request4& request, std::size_t index);
    static std::vector<OpenSubnet> open_subnets(const Request4& request, std::size_t index);
    static Bytes owner_of(const Request4& request, std::size_t index);
    static Outgoing outgoing(const Reply4& reply);
};

}  // namespace leasehold
