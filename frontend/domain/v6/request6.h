#pragma once
// A client's DHCPv6 message, read once: Request with what only this family has.

#include <optional>
#include <span>
#include <vector>

#include "codec/ia.h"
#include "codec/packet6.h"
#include "domain/exchange.h"

namespace leasehold {

/// Identity associations of one message that are served. A router has two, one for its own address
/// and one for the prefix of its network.
inline constexpr std::size_t kIasMax = 16;
/// Addresses that one of them may name; further ones are not looked at.
inline constexpr std::size_t kNamedMax = 4;
/// The same where it gives them back, or asks whether they are of its link.
inline constexpr std::size_t kGivenBackMax = 64;

struct Request6 final : Request {
    AnyPacket message() const override { return packet; }
    Heard heard() const override;

    Packet6 packet;
    std::vector<Ia> ias;      ///< IA_NA and IA_PD, in the order of the message
    Bytes server_identifier;  ///< what the answer carries as option 2
    /// How many more leases the client may get, or addresses it may register. Nothing: it is far
    /// from its limit, or has none.
    std::optional<std::uint32_t> leases_left;
    /// ignore-iaid: what the client calls its only IA_NA and its only IA_PD, which are 0 in `ias`.
    std::optional<std::uint32_t> ignored_iaid_na, ignored_iaid_pd;
    /// Once hosts databases have told of excluded links: those, and the ones of the subnets.
    std::vector<ExcludedLink> excluded_links;

    /// The links in a subnet of its network where the client may lease addresses, although a
    /// delegated prefix covers them.
    std::span<const ExcludedLink> links_in(const Subnet& open) const {
        return excluded_links.empty() ? open.excluded_links : excluded_links;
    }
};

/// RFC 9915 §18.3.1: a SOLICIT that asks for its REPLY at once, where that is allowed.
bool wishes_rapid_commit(const Request6& request);

/// Addresses or prefixes?
LeaseKind kind_of(const Ia& ia);

}  // namespace leasehold
