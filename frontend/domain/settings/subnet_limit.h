#pragma once
// The subnets to which a user of the control API is limited. It names prefixes and shared networks,
// because a subnet's id may later be given to another subnet.

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/ip.h"
#include "base/result.h"

namespace leasehold {

/// Prefixes and shared networks count together.
inline constexpr std::size_t kSubnetLimitEntriesMax = 200;

struct SubnetLimit {
    std::vector<Prefix> prefixes = {};       ///< each stands for all subnets within it
    std::vector<std::string> networks = {};  ///< the names of shared networks
    bool operator==(const SubnetLimit&) const = default;

    bool has_within(const Prefix& prefix) const;
    /// `network` is the name of the subnet's shared network, or empty.
    bool covers(const Prefix& subnet, std::string_view network) const;
    /// Also covers all that `other` does.
    void add(const SubnetLimit& other);
    /// The prefixes and shared networks that both limits cover. It may cover nothing. A prefix
    /// never matches a shared network, since the network's subnets can change.
    SubnetLimit intersection(const SubnetLimit& other) const;
};

/// Reads the lists `subnets` and `shared-networks`, which must not both be empty.
Result<SubnetLimit> subnet_limit_of(std::span<const std::string> prefixes,
                                    std::span<const std::string> networks);

/// As the database stores it: a line "subnet PREFIX" or "shared-network NAME" for each entry. Only
/// the absence of a limit is an empty text.
std::string stored_text_of(const std::optional<SubnetLimit>& limit);
/// A line that it cannot read covers nothing.
std::optional<SubnetLimit> stored_subnet_limit(std::string_view text);

}  // namespace leasehold
