#include "domain/pool.h"

#include <limits>

namespace leasehold {

std::uint8_t Pool::length() const {
    if (delegated_length != 0) return delegated_length;
    return range.first.is_v4() ? 32 : 128;
}

std::uint64_t Pool::size() const {
    if (delegated_length == 0) return range.size();
    const std::uint64_t last = range.last.prefixes_from(range.first, delegated_length);
    return last == std::numeric_limits<std::uint64_t>::max() ? last : last + 1;
}

std::optional<std::uint64_t> Pool::index_of(const Ip& address) const {
    if (!range.contains(address)) return std::nullopt;
    if (delegated_length == 0) return address.distance_from(range.first);
    const std::uint64_t index = address.prefixes_from(range.first, delegated_length);
    return at(index) == address ? std::optional(index) : std::nullopt;
}

}  // namespace leasehold
