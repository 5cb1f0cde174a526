#pragma once
// The columns of the table `lease`, one for each member of Lease. The SQL statements, the checks of
// lengths, the comparisons, the stored events and the repair's memory all follow this table.

#include <bit>
#include <limits>
#include <tuple>
#include <utility>

#include "domain/hostname.h"
#include "domain/lease.h"
#include "domain/lease_context.h"

namespace leasehold {

/// Lengths in bytes (migrations/0001_leases).
inline constexpr std::size_t kClientIdMax = 255, kRelayIdMax = 255, kHwaddrMax = 20,
                             kOwnerMax = 300;

/// A column holds either octets or a number.
template <class Value>
inline constexpr bool kIsOctets = std::is_class_v<Value> && !std::is_same_v<Value, DatabaseTime>;

namespace column {

inline constexpr unsigned kKey = 1;
inline constexpr unsigned kTimed = 2;      ///< the database's clock sets it, and not the claim
inline constexpr unsigned kStamp = 4;      ///< it describes the write, and not the lease
inline constexpr unsigned kCompared = 8;   ///< a renewal that changes it must be written
inline constexpr unsigned kNoticed = 16;   ///< and then appears in LeaseStore::changed_since()
inline constexpr unsigned kFollowed = 32;  ///< changed_since() reads it
inline constexpr unsigned kNullIfEmpty = 64;

template <auto kMember>
struct Of {  // NOLINT(cppcoreguidelines-pro-type-member-init): a row must give rank and flags
    using Value = std::remove_cvref_t<decltype(std::declval<Lease>().*kMember)>;

    std::string_view name;
    /// Its place in a stored event. A new column takes the next number.
    std::size_t rank;
    unsigned flags;
    /// The highest number, or the most octets.
    std::uint64_t max = std::numeric_limits<std::uint64_t>::max();
    std::string_view label = name;  ///< for users

    constexpr bool has(unsigned any_flag) const { return (flags & any_flag) != 0; }
    static const Value& in(const Lease& lease) { return lease.*kMember; }
    static Value& in(Lease& lease) { return lease.*kMember; }

    /// A ByteView into the lease, or a std::int64_t.
    static auto get(const Lease& lease) {
        if constexpr (std::is_same_v<Value, Ip>)
            return in(lease).bytes();
        else if constexpr (std::is_same_v<Value, std::string>)
            return as_bytes(in(lease));
        else if constexpr (kIsOctets<Value>)
            return ByteView(in(lease));
        else if constexpr (std::is_same_v<Value, DatabaseTime>)
            return in(lease).us;
        else
            return static_cast<std::int64_t>(in(lease));
    }
    /// Both return false if the member cannot have this value.
    bool set(Lease& lease, std::int64_t number) const {
        if constexpr (std::is_same_v<Value, DatabaseTime>)
            in(lease) = {number};
        else
            in(lease) = static_cast<Value>(number);
        return std::is_same_v<Value, bool> ||
               (get(lease) == number && std::bit_cast<std::uint64_t>(number) <= max);
    }
    bool set(Lease& lease, ByteView octets) const {
        if constexpr (std::is_same_v<Value, Ip>)
            in(lease) = Ip::from_bytes(octets).value_or(Ip());
        else
            in(lease).assign(octets.begin(), octets.end());
        return get(lease).size() == octets.size();
    }
};

/// In the order of the statements' parameters and results. Add a new column just before write_id.
inline constexpr std::tuple kAll = {
    Of<&Lease::address>{"address", 1, kKey | kCompared | kFollowed},
    Of<&Lease::kind>{"kind", 0, kFollowed},
    Of<&Lease::prefix_length>{"prefix_length", 2, kFollowed, 128},
    Of<&Lease::subnet_id>{"subnet_id", 3, kCompared},
    Of<&Lease::pool_id>{"pool_id", 4, kCompared | kNoticed},
    Of<&Lease::iaid>{"iaid", 5, 0},
    Of<&Lease::owner>{"owner", 6, kCompared | kFollowed | kNullIfEmpty, kOwnerMax},
    Of<&Lease::hwaddr>{"hwaddr", 7, kCompared | kNoticed, kHwaddrMax, "hardware address"},
    Of<&Lease::client_id>{"client_id", 8, kCompared | kNoticed, kClientIdMax, "client-id"},
    Of<&Lease::state>{"state", 9, kFollowed, static_cast<std::uint64_t>(LeaseState::Registered)},
    Of<&Lease::valid_lifetime>{"valid_lifetime", 10, kCompared | kNoticed | kFollowed},
    Of<&Lease::preferred_lifetime>{"preferred_lifetime", 11, kCompared},
    Of<&Lease::hostname>{"hostname", 14, kCompared | kNoticed, kHostnameMax},
    Of<&Lease::fqdn_forward>{"fqdn_forward", 15, kCompared},
    Of<&Lease::fqdn_reverse>{"fqdn_reverse", 16, kCompared},
    Of<&Lease::relay_id>{"relay_id", 17, kCompared, kRelayIdMax, "relay-id"},
    Of<&Lease::remote_id>{"remote_id", 18, kCompared, kRelayIdMax, "remote-id"},
    Of<&Lease::user_context>{"user_context", 19, kCompared, kUserContextMax, "user-context"},
    Of<&Lease::write_id>{"write_id", 20, kStamp | kFollowed},
    Of<&Lease::expires_at>{"expires_at", 12, kTimed | kFollowed},
    Of<&Lease::changed_at>{"changed_at", 13, kTimed | kStamp | kFollowed},
};
inline constexpr std::size_t kCount = std::tuple_size_v<decltype(kAll)>;

/// Converts to any member, to count how many initializers a Lease takes.
template <std::size_t>
struct Anything {
    template <class Value>
    operator Value() const;  // NOLINT(google-explicit-constructor)
};
template <std::size_t... kIndex>
constexpr bool has_members(std::index_sequence<kIndex...> /*count*/) {
    return requires { Lease{Anything<kIndex>()...}; };
}
static_assert(!has_members(std::make_index_sequence<kCount + 1>()),
              "a member of Lease has no column");

}  // namespace column

template <class Visit>
constexpr void for_each_column(Visit visit) {
    [&]<std::size_t... kIndex>(std::index_sequence<kIndex...>) {
        (visit(std::get<kIndex>(column::kAll)), ...);
    }(std::make_index_sequence<column::kCount>());
}

/// Compares the columns that have this flag.
inline bool has_same(unsigned flag, const Lease& one, const Lease& other) {
    bool same = true;
    for_each_column([&](const auto& each) {
        same = same && (!each.has(flag) || each.in(one) == each.in(other));
    });
    return same;
}

}  // namespace leasehold
