#pragma once
// A pool of the configuration: a range of addresses or prefixes, numbered from 0.

#include <cstdint>
#include <optional>

#include "base/ip.h"
#include "domain/dns/ddns_rules.h"
#include "domain/hostname.h"
#include "domain/option_set.h"

namespace leasehold {

/// Addresses, or prefixes of one length, to give away.
struct Pool {
    IpRange range;  ///< of prefixes: up to the last address of the last one
    std::uint32_t pool_id = 0;
    OptionSet options;                   ///< its own
    ClassNames classes = {};             ///< client-classes: the guard
    ClassNames additional_classes = {};  ///< evaluate-additional-classes
    /// delegated-len: it gives prefixes; 0: addresses.
    std::uint8_t delegated_length = 0;
    std::optional<Prefix> excluded = std::nullopt;  ///< as it lies in the first prefix
    /// Set if the pool has ddns-* settings of its own; it then has the inherited ones too.
    std::optional<DdnsRules> ddns = std::nullopt;
    /// The same for ddns-qualifying-suffix, hostname-char-set and hostname-char-replacement.
    std::optional<HostnameRules> hostnames = std::nullopt;

    /// The prefix length of its addresses or prefixes.
    std::uint8_t length() const;
    /// How much it has to give; the largest uint64 if there is more.
    std::uint64_t size() const;
    Ip at(std::uint64_t index) const { return range.first.plus_prefixes(index, length()); }
    /// The index of what it gives; nothing: it does not give that.
    std::optional<std::uint64_t> index_of(const Ip& address) const;
    bool operator==(const Pool&) const = default;
};

/// A cheap copy, for code that only looks for an address.
inline Pool without_options(const Pool& pool) {
    Pool bare{pool.range, pool.pool_id, {}};
    bare.delegated_length = pool.delegated_length;
    return bare;
}

/// RFC 6603: a link that a router leaves out of its delegated prefix. Other clients may lease
/// addresses there.
struct ExcludedLink {
    Prefix delegated, link;
    bool operator==(const ExcludedLink&) const = default;
};

}  // namespace leasehold
