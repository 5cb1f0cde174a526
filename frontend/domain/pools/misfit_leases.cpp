#include "domain/pools/misfit_leases.h"

#include "domain/overlap.h"

namespace leasehold {

bool MisfitLeases::add(const Prefix& lease) {
    if (lengths_.size() >= kMax || !lengths_.emplace(lease.address, lease.length).second) {
        return false;
    }
    ++counts_[lease.length];
    return true;
}

void MisfitLeases::remove(const Ip& address) {
    const auto found = lengths_.find(address);
    if (found == lengths_.end()) return;
    if (--counts_[found->second] == 0) counts_.erase(found->second);
    lengths_.erase(found);
}

std::optional<Prefix> MisfitLeases::at(const Ip& address) const {
    const auto found = lengths_.find(address);
    if (found == lengths_.end()) return std::nullopt;
    return Prefix{address, found->second};
}

std::optional<Ip> MisfitLeases::next_unit_behind(const Prefix& unit,
                                                 std::span<const ExcludedLink> links) const {
    for (const auto& [length, count] : counts_) {
        if (length >= unit.length) break;
        const Prefix larger = network_around(unit.address, length);
        if (at(larger.address) != larger) continue;
        const ExcludedLink* open = unit.length == 128 ? link_near(links, unit.address) : nullptr;
        if (open != nullptr && open->delegated == larger) {
            if (open->link.contains(unit.address)) continue;
            if (unit.address < open->link.address) return open->link.address;
        }
        return larger.address.plus_prefixes(1, length);
    }
    for (auto inner = lengths_.lower_bound(unit.address);
         inner != lengths_.end() && unit.contains(inner->first); ++inner) {
        if (inner->second > unit.length) return unit.address.plus_prefixes(1, unit.length);
    }
    return std::nullopt;
}

std::vector<Ip> MisfitLeases::overlapping(const IpRange& range, std::size_t max) const {
    std::vector<Ip> found;
    for (const auto& [length, count] : counts_) {
        const Prefix larger = network_around(range.first, length);
        if (larger.address < range.first && at(larger.address) == larger && found.size() < max) {
            found.push_back(larger.address);
        }
    }
    for (auto inner = lengths_.lower_bound(range.first);
         inner != lengths_.end() && inner->first <= range.last && found.size() < max; ++inner) {
        found.push_back(inner->first);
    }
    return found;
}

}  // namespace leasehold
