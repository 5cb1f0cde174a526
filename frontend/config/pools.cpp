// pools and pd-pools: what subnets have to give away.

#include <algorithm>
#include <map>

#include "base/text.h"
#include "config/document/value.h"
#include "config/readers.h"
#include "domain/overlap.h"

namespace leasehold {
namespace {

/// Of a pool of addresses. Nothing: it has been told why not, or it cannot be said whether it is
/// inside the subnet (nullptr).
std::optional<IpRange> read_range(const Section& entry, const Prefix* subnet) {
    const auto text = entry.text("pool");
    if (!entry.has("pool")) entry.error("", "a pool needs 'pool'");
    if (!text) return std::nullopt;
    const auto range = pool_range(*text);
    if (!range) {
        entry.error("pool", range.error().message);
    } else if (subnet == nullptr) {
        return std::nullopt;
    } else if (!subnet->contains(range->first) || !subnet->contains(range->last)) {
        entry.error("pool", "'" + *text + "' is not inside the subnet " + subnet->text());
    } else {
        return *range;
    }
    return std::nullopt;
}

/// The prefix that `key` and `key`-len spell together. Nothing: the error has been told.
std::optional<Prefix> read_prefix(const Section& entry, const std::string& key,
                                  std::uint32_t length) {
    const std::string text = entry.text(key).value_or("");
    const auto address = Ip::from_text(trimmed(text));
    if (!address) {
        const bool has_length = text.find('/') != std::string::npos;
        entry.error(key, "expected an IPv6 address, got '" + text + "'" +
                             (has_length ? "; the length goes into '" + key + "-len'" : ""));
    } else if (address->is_v4()) {
        entry.error(key, "expected an IPv6 prefix, got '" + text + "'");
    } else if (length <= kAddressLength6) {  // the keyword's range refuses a longer one
        const Prefix prefix = network_around(*address, static_cast<std::uint8_t>(length));
        if (prefix.address == *address) return prefix;
        if (key == "excluded-prefix") {  // Kea accepts it
            entry.note(key, "'" + text +
                                "' has bits set beyond excluded-prefix-len, and is read as " +
                                prefix.text());
            return prefix;
        }
        entry.error(key, "'" + text + "' has bits set beyond " + key + "-len, which is " +
                             std::to_string(length) + "; did you mean " + prefix.address.text() +
                             "?");
    }
    return std::nullopt;
}

/// What clients leave out of each prefix (RFC 6603).
std::optional<Prefix> read_excluded(const Section& entry, const Prefix& pool,
                                    std::uint32_t delegated_length) {
    const std::string address(trimmed(entry.text("excluded-prefix").value_or("")));
    const std::uint32_t length = entry.integer("excluded-prefix-len").value_or(0);
    // Kea writes "::" and 0 for none.
    if ((address.empty() || address == "::") && length == 0) return std::nullopt;
    if (address.empty() || length == 0) {
        entry.error("", "'excluded-prefix' and 'excluded-prefix-len' go together: give both");
        return std::nullopt;
    }
    const auto excluded = read_prefix(entry, "excluded-prefix", length);
    if (!excluded) return std::nullopt;
    if (length <= delegated_length) {
        entry.error("excluded-prefix-len", "expected more than delegated-len, which is " +
                                               std::to_string(delegated_length) + ", got " +
                                               std::to_string(length));
    } else if (!pool.contains(excluded->address)) {
        entry.error("excluded-prefix", "'" + address + "' is not inside the pool " + pool.text());
    } else {
        return *excluded;
    }
    return std::nullopt;
}

/// The prefixes of one of pd-pools. False: it has been told why there are none.
bool read_delegation(const Section& entry, Pool& pool) {
    for (const std::string_view key : {"prefix", "prefix-len", "delegated-len"}) {
        if (entry.has(key)) continue;
        entry.error("", "a pool of prefixes needs '" + std::string(key) + "'");
    }
    const auto address = entry.text("prefix");
    const auto length = entry.integer("prefix-len"), delegated = entry.integer("delegated-len");
    if (!address || !length || *length > kAddressLength6 || !delegated ||
        *delegated > kAddressLength6) {
        return false;
    }
    const auto prefix = read_prefix(entry, "prefix", *length);
    if (!prefix) return false;
    if (*delegated < *length) {
        entry.error("delegated-len", "expected at least prefix-len, which is " +
                                         std::to_string(*length) + ", got " +
                                         std::to_string(*delegated));
        return false;
    }
    pool.range = {prefix->first(), prefix->last()};
    pool.delegated_length = static_cast<std::uint8_t>(*delegated);
    pool.excluded = read_excluded(entry, *prefix, *delegated);
    return true;
}

std::string units_of(std::uint8_t length) {
    return length == kAddressLength6 ? "addresses" : "prefixes of length " + std::to_string(length);
}

}  // namespace

bool PoolReader::Units::leaves_out(const Units& addresses) const {
    if (!excluded || addresses.length != kAddressLength6) return false;
    const Prefix link = excluded_around(addresses.range.first, length, *excluded);
    return link.contains(addresses.range.first) && link.contains(addresses.range.last);
}

Pool PoolReader::read_settings(const Section& entry) const {
    Pool pool;
    pool.pool_id = entry.integer("pool-id").value_or(0);
    pool.options = read_options(entry, schema_);
    if (configured_identifier(pool.options, entry.family())) {
        entry.note("option-data",
                   "dhcp-server-identifier has no effect in a pool: a client names its server "
                   "before it is known which pool it is served from; set it in the subnet");
    }
    pool.classes = read_guard(entry);
    pool.additional_classes = read_additional_classes(entry);
    return pool;
}

void PoolReader::read(const Section& section, bool known, Subnet& subnet) {
    std::vector<Placed> addresses, prefixes;
    for (const Section& entry : section.list("pools")) {
        Pool pool = read_settings(entry);
        const auto range = read_range(entry, known ? &subnet.prefix : nullptr);
        if (!range) continue;
        pool.range = *range;
        addresses.push_back({std::move(pool), entry});
    }
    for (const Section& entry : section.list("pd-pools")) {
        Pool pool = read_settings(entry);
        if (read_delegation(entry, pool)) prefixes.push_back({std::move(pool), entry});
    }
    subnet.pools = in_order(std::move(addresses), "pool");
    subnet.pd_pools = in_order(std::move(prefixes), "prefix");
    const auto is_guarded = [](const Pool& pool) { return !pool.classes.empty(); };
    subnet.guards_pools = std::ranges::any_of(subnet.pools, is_guarded) ||
                          std::ranges::any_of(subnet.pd_pools, is_guarded);
}

/// Ascending; tells of those that overlap under `key`.
std::vector<Pool> PoolReader::in_order(std::vector<Placed> pools, std::string_view key) {
    std::ranges::stable_sort(pools, {}, [](const Placed& p) { return p.pool.range.first; });
    std::vector<Pool> sorted;
    for (Placed& placed : pools) {
        const Section& entry = placed.entry;
        if (!sorted.empty() && placed.pool.range.first <= sorted.back().range.last) {
            const Section& other = pools[sorted.size() - 1].entry;
            entry.error(key, "overlaps the pool at " + other.problems().place(other.origin(key)));
        }
        units_.push_back({placed.pool.range, placed.pool.length(), placed.pool.excluded, entry});
        sorted.push_back(std::move(placed.pool));
    }
    return sorted;
}

void PoolReader::check_units() {
    std::ranges::stable_sort(units_, {}, &Units::range);
    std::map<std::uint8_t, const Units*> furthest;  // of those before, by length
    for (const Units& units : units_) {
        const std::string_view key = units.entry.has("prefix") ? "prefix" : "pool";
        for (const auto& [length, other] : furthest) {
            if (other->range.last < units.range.first) continue;
            if (other->leaves_out(units) || units.leaves_out(*other)) continue;
            const std::string_view other_key = other->entry.has("prefix") ? "prefix" : "pool";
            ConfigProblems& problems = units.entry.problems();
            const std::string there = problems.place(other->entry.origin(other_key));
            const std::string overlaps = "overlaps the pool at " + there;
            if (length != units.length) {
                units.entry.error(key,
                                  overlaps + ", which gives " + units_of(length) +
                                      " where this one gives " + units_of(units.length) +
                                      ": two clients could have the same addresses",
                                  there);
            } else if (!problems.has_error_at(units.entry.origin(key), units.entry.path(key))) {
                problems.note_once("overlapping pools", units.entry.origin(key),
                                   units.entry.path(key),
                                   overlaps +
                                       ": an address has one client in the whole database, so "
                                       "the clients of both subnets share what the pools have in "
                                       "common");
            }
        }
        const Units*& last = furthest[units.length];
        if (last == nullptr || last->range.last < units.range.last) last = &units;
    }
}

}  // namespace leasehold
