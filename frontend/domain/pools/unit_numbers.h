#pragma once
// Numbers the units of pools (their addresses, or their prefixes), so that one kind of bitmap
// serves both families. An IPv4 address is its own number. IPv6 pools of up to kCountedMax units
// are numbered when they are served, and pools that overlap share their numbers. Larger pools are
// sparse: they have no numbers and cost no memory, and a frontend tries their units at random.
// If a sparse pool is filled in order, its first units are numbered.

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "domain/config.h"

namespace leasehold {

class UnitNumbers {
  public:
    static constexpr std::uint64_t kCountedMax = std::uint64_t{1} << 24U;
    /// Numbers that all sparse pools which are filled in order share, in equal parts.
    static constexpr std::uint64_t kInOrderMax = 2 * kCountedMax;

    /// Consecutive numbers.
    struct Run {
        std::uint32_t first = 0;
        std::uint64_t size = 0;
    };

    /// Serves the pools of these subnets from now on. Returns true if they have changed.
    bool serve(std::span<const Subnet> subnets);
    /// The numbers of the pool's units, from its first unit on. A sparse pool has none, or fewer
    /// than it has units.
    Run of(const Pool& pool) const;
    /// Calls `use` with the number of each unit that begins at the address.
    template <class Use>
    void for_each_at(const Ip& address, Use use) const {
        if (address.is_v4()) return use(address.number());
        for (const Layer& layer : layers_) {
            if (const auto number = layer.number_at(address)) use(*number);
        }
    }

    /// Does the lease overlap a unit of some pool without being that unit?
    bool is_misfit(const Prefix& lease) const;
    /// The numbers of the prefixes that such a lease overlaps.
    std::vector<Run> prefixes_taken_by(const Prefix& lease) const;
    /// The range in which IPv6 leases of this kind may begin if they take a numbered unit or are
    /// misfits; nullopt if there can be none.
    std::optional<IpRange> range_of_leases(LeaseKind kind) const;

  private:
    /// One pool, or several that overlap.
    struct Stretch {
        IpRange range;
        std::optional<Prefix> excluded;  ///< as in Pool
        std::uint32_t first = 0;         ///< its first number, if it is numbered
        bool operator==(const Stretch&) const = default;
    };
    /// The pools whose units have one length. Both lists ascend, without overlaps.
    struct Layer {
        std::uint8_t length = 128;
        std::vector<Stretch> all, numbered;

        std::optional<std::uint32_t> number_at(const Ip& address) const;
        bool is_misfit(const Prefix& lease) const;
        bool operator==(const Layer&) const = default;
    };

    static void merge(std::vector<Stretch>& stretches);
    /// The first stretch that ends at or after the address, and those that follow it.
    static std::span<const Stretch> from(const std::vector<Stretch>& stretches, const Ip& address);

    std::vector<Layer> layers_;
};

}  // namespace leasehold
