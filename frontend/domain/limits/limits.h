#pragma once
// The settings of Kea's library `limits`, and the limits that apply to one message. Pure.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "domain/exchange.h"

namespace leasehold {

/// The largest limit that is kept with slots. A look-up may have to read all slots of a class, so
/// a class cannot have a larger limit, and that of a subnet is checked against its lease count.
inline constexpr std::uint32_t kSlotsMax = 10'000;

/// rate-limit: at most `packets` messages within any `period`.
struct Rate {
    std::uint32_t packets = 0;
    Duration period{};
    std::string text;  ///< as it is configured
    bool operator==(const Rate&) const = default;
};

/// rate = number " " ("packet" | "packets") " per " unit
/// unit = "second" | "minute" | "hour" | "day" | "week" | "month" | "year"
std::optional<Rate> parse_rate(std::string_view text);

/// The map `limits` of one class or subnet.
struct LimitValues {
    std::optional<std::uint32_t> addresses;
    std::optional<std::uint32_t> prefixes;
    std::optional<Rate> rate;

    const std::optional<std::uint32_t>& leases(LeaseKind kind) const {
        return kind == LeaseKind::Pd ? prefixes : addresses;
    }
};

struct Limits {
    using ByName = std::map<std::string, LimitValues, std::less<>>;
    ByName classes;
    ByName templates;  ///< each spawned class has these limits for itself
    std::map<std::uint32_t, LimitValues> subnets;
    bool has_lease_limits = false;
    bool has_class_address_limits = false;
    bool has_rates = false;
};

/// Identifies a class, or with `subnet_id` a subnet, in the table `lease_slot`, so it never changes
/// between releases. Clients choose the names of spawned classes. The hash is therefore
/// cryptographic, or a client could find a name that uses up the limit of another class.
std::uint64_t limit_hash(LeaseKind kind, std::uint32_t subnet_id, std::string_view class_name);

/// The client's classes that limit leases of this kind.
std::vector<LimitedClass> limited_classes(const Request& request, LeaseKind kind);
/// nullopt: the subnet does not limit leases of this kind.
std::optional<std::uint32_t> subnet_limit(const Config& config, std::uint32_t subnet_id,
                                          LeaseKind kind);
/// True if the client is in a shared network in which some subnet limits leases of this kind.
bool network_has_limit(const Request& request, LeaseKind kind);

/// A rate that a message counts toward.
struct AppliedRate {
    std::uint64_t key = 0;
    const Rate* rate = nullptr;   ///< points into the Config
    std::uint32_t subnet_id = 0;  ///< 0: the rate of a class
    std::string class_name;
    bool is_spawned = false;
};

/// The rates of the client's classes, and of the subnet that was selected for it.
std::vector<AppliedRate> rates_of(const Request& request);

/// The events that report a reached limit.
Event limit_event(const LimitedClass& reached, LeaseKind kind);
Event limit_event(const AppliedRate& exceeded);

}  // namespace leasehold
