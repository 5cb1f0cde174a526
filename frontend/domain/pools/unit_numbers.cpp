#include "domain/pools/unit_numbers.h"

#include <algorithm>
#include <map>
#include <utility>

#include "domain/overlap.h"

namespace leasehold {

void UnitNumbers::merge(std::vector<Stretch>& stretches) {
    std::ranges::stable_sort(stretches, {}, &Stretch::range);
    std::vector<Stretch> apart;
    for (const Stretch& next : stretches) {
        if (apart.empty() || apart.back().range.last < next.range.first) {
            apart.push_back(next);
            continue;
        }
        apart.back().range.last = std::max(apart.back().range.last, next.range.last);
        if (!apart.back().excluded) apart.back().excluded = next.excluded;
    }
    stretches = std::move(apart);
}

auto UnitNumbers::from(const std::vector<Stretch>& stretches, const Ip& address)
    -> std::span<const Stretch> {
    const auto last = [](const Stretch& stretch) -> const Ip& { return stretch.range.last; };
    return {std::ranges::lower_bound(stretches, address, {}, last), stretches.end()};
}

bool UnitNumbers::serve(std::span<const Subnet> subnets) {
    std::map<std::uint8_t, Layer> by_length;
    std::vector<const Pool*> in_order;
    for (const Subnet& subnet : subnets) {
        for (const LeaseKind kind : {LeaseKind::Na, LeaseKind::Pd}) {
            for (const Pool& pool : subnet.pools_of(kind)) {
                if (pool.range.first.is_v4()) continue;
                Layer& layer = by_length[pool.length()];
                layer.all.push_back({pool.range, pool.excluded});
                if (pool.size() <= kCountedMax) {
                    layer.numbered.push_back({pool.range, {}});
                } else if (subnet.fills_in_order) {
                    in_order.push_back(&pool);
                }
            }
        }
    }
    for (const Pool* pool : in_order) {
        const auto size = std::clamp<std::uint64_t>(kInOrderMax / in_order.size(), 1, kCountedMax);
        const Prefix last{pool->at(size - 1), pool->length()};
        by_length[last.length].numbered.push_back({{pool->range.first, last.last()}, {}});
    }
    std::vector<Layer> layers;
    std::uint64_t next = 0;
    for (auto& entry : by_length) {
        Layer& layer = layers.emplace_back(std::move(entry.second));
        layer.length = entry.first;
        merge(layer.all);
        merge(layer.numbered);
        std::vector<Stretch> numbered;
        for (Stretch stretch : layer.numbered) {
            const IpRange& range = stretch.range;
            const std::uint64_t size = range.last.prefixes_from(range.first, layer.length) + 1;
            // There are numbers for 255 pools of the largest size. Further pools count as sparse.
            if (next + size > 0xffffffff) continue;
            stretch.first = static_cast<std::uint32_t>(next);
            numbered.push_back(stretch);
            next += size;
        }
        layer.numbered = std::move(numbered);
    }
    return std::exchange(layers_, layers) != layers;
}

std::optional<std::uint32_t> UnitNumbers::Layer::number_at(const Ip& address) const {
    const auto rest = from(numbered, address);
    if (rest.empty() || address < rest.front().range.first) return std::nullopt;
    const Ip& begin = rest.front().range.first;
    const std::uint64_t index = address.prefixes_from(begin, length);
    if (begin.plus_prefixes(index, length) != address) return std::nullopt;
    return rest.front().first + static_cast<std::uint32_t>(index);
}

UnitNumbers::Run UnitNumbers::of(const Pool& pool) const {
    const Ip& begin = pool.range.first;
    if (begin.is_v4()) return {begin.number(), pool.size()};
    const auto layer = std::ranges::find(layers_, pool.length(), &Layer::length);
    const auto first = layer == layers_.end() ? std::nullopt : layer->number_at(begin);
    if (!first) return {};
    const Ip end = std::min(pool.range.last, from(layer->numbered, begin).front().range.last);
    return {*first, end.prefixes_from(begin, layer->length) + 1};
}

bool UnitNumbers::Layer::is_misfit(const Prefix& lease) const {
    if (lease.length == length) return false;
    const auto rest = from(all, lease.address);
    if (rest.empty()) return false;
    const Stretch& next = rest.front();
    if (lease.address < next.range.first) return lease.contains(next.range.first);
    // RFC 6603: the part that a router leaves out of its prefix may be leased to others.
    if (!next.excluded || lease.length < next.excluded->length) return true;
    return !excluded_around(lease.address, length, *next.excluded).contains(lease.address);
}

bool UnitNumbers::is_misfit(const Prefix& lease) const {
    return std::ranges::any_of(layers_, [&](const Layer& layer) { return layer.is_misfit(lease); });
}

std::vector<UnitNumbers::Run> UnitNumbers::prefixes_taken_by(const Prefix& lease) const {
    std::vector<Run> runs;
    const Ip last = lease.last();
    for (const Layer& layer : layers_) {
        if (layer.length == 128 || !layer.is_misfit(lease)) continue;
        for (const Stretch& stretch : from(layer.numbered, lease.address)) {
            const IpRange& range = stretch.range;
            if (last < range.first) break;
            const auto index = [&](const Ip& address) {
                const Ip inside = std::clamp(address, range.first, range.last);
                return static_cast<std::uint32_t>(inside.prefixes_from(range.first, layer.length));
            };
            const std::uint32_t begin = index(lease.address);
            runs.push_back({stretch.first + begin, std::uint64_t{index(last)} - begin + 1});
        }
    }
    return runs;
}

std::optional<IpRange> UnitNumbers::range_of_leases(LeaseKind kind) const {
    std::optional<IpRange> range;
    for (const Layer& layer : layers_) {
        const bool only_units = kind == LeaseKind::Na && layer.length == 128;
        const std::vector<Stretch>& stretches = only_units ? layer.numbered : layer.all;
        if (stretches.empty()) continue;
        if (!range) range = stretches.front().range;
        range->first = std::min(range->first, stretches.front().range.first);
        range->last = std::max(range->last, stretches.back().range.last);
    }
    // A prefix may begin before the pool that it covers. A frontend learns of one that is shorter
    // than this when a claim fails.
    constexpr std::uint8_t kShortest = 16;
    if (range && kind == LeaseKind::Pd) {
        range->first = network_around(range->first, kShortest).address;
    }
    return range;
}

}  // namespace leasehold
