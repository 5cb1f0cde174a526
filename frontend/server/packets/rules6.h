#pragma once
// DHCPv6 as the responder's rounds see it: a grant for each identity association of a message.

#include <span>

#include "domain/v6/engine6.h"
#include "server/runtime/datagram.h"

namespace leasehold {

struct Rules6 {
    using Request = Request6;
    using Reply = Reply6;
    static constexpr Family kFamily = Family::V6;

    static Result<Request6> read(const Datagram& datagram, const Config& config,
                                 const ServerIdentifiers& identifiers);
    static std::size_t grants_of(const Request6& request);
    static Question ask(const Request6& request, std::size_t index, const PoolView& view,
                        unsigned attempt, Share share);
    static HostQuestion ask_hosts(const Request6& request, std::size_t index, const Grant& grant);
    static std::optional<Reply6> decide(const Request6& request, std::span<Grant> grants,
                                        Writes& writes);
    static std::optional<Reply6> give_up(const Request6& request, std::span<Grant> grants);
    /// serve-during-outage. With an answer, `grants` become one for each lease that it tells again.
    static std::optional<Reply6> renew_in_outage(const Request6& request, const KnownLeases& known,
                                                 MonotonicTime now, std::vector<Grant>& grants);

    /// SOLICIT.
    static bool begins(const Request6& request);
    static std::optional<Ip> chosen_offer(const Request6& request, std::size_t index);
    static std::vector<OpenSubnet> open_subnets(const Request6& request, std::size_t index);
    static Bytes owner_of(const Request6& request, std::size_t index);
    static Outgoing outgoing(const Reply6& reply);
};

}  // namespace leasehold
