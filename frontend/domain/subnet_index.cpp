#include "domain/subnet_index.h"

#include <algorithm>
#include <array>

#include "base/hash.h"
#include "domain/config.h"

namespace leasehold {
namespace {

constexpr std::size_t kUnindexedSubnetsMax = 8;

std::uint64_t key_of_name(ByteView name) { return hash64(name, HashSeed::Name); }

/// All addresses of a prefix have the same key.
std::uint64_t key_of_prefix(const Ip& address, std::uint8_t length) {
    std::array<std::uint8_t, 17> bytes{};
    std::ranges::copy(address.bytes(), bytes.begin());
    const std::size_t whole = length / 8U;
    bytes[whole] &= static_cast<std::uint8_t>(0xff00U >> (length % 8U));
    return hash64(ByteView(bytes).first(whole + 1), HashSeed::Known) + length;
}

}  // namespace

SubnetIndex::SubnetIndex(std::span<const Subnet> subnets) {
    if (subnets.size() <= kUnindexedSubnetsMax) return;
    for (std::uint32_t position = 0; position < subnets.size(); ++position) {
        const Subnet& subnet = subnets[position];
        const std::uint8_t length = subnet.prefix.length;
        entries_.emplace_back(key_of_prefix(subnet.prefix.address, length), position);
        if (std::ranges::count(lengths_, length) == 0) lengths_.push_back(length);
        const auto add = [&](ByteView name) {
            if (!name.empty()) entries_.emplace_back(key_of_name(name), position);
        };
        for (const Ip& relay : subnet.relay_addresses) add(relay.bytes());
        add(as_bytes(subnet.interface));
        add(subnet.interface_id);
    }
    std::ranges::sort(entries_);
}

void SubnetIndex::find(std::uint64_t key, std::vector<std::uint32_t>& positions) const {
    auto entry = std::ranges::lower_bound(entries_, std::pair(key, std::uint32_t{0}));
    for (; entry != entries_.end() && entry->first == key; ++entry) {
        positions.push_back(entry->second);
    }
}

std::vector<std::uint32_t> SubnetIndex::holding(const Ip& address) const {
    std::vector<std::uint32_t> positions;
    for (const std::uint8_t length : lengths_) find(key_of_prefix(address, length), positions);
    std::ranges::sort(positions);
    return positions;
}

std::vector<std::uint32_t> SubnetIndex::named(ByteView name) const {
    std::vector<std::uint32_t> positions;
    find(key_of_name(name), positions);
    return positions;
}

}  // namespace leasehold
