#include "hardships/starvation_watch.h"

#include <algorithm>

#include "domain/overlap.h"

namespace leasehold::sim {
namespace {

void mark_taken(const Pool& pool, const Lease& row, DatabaseTime now,
                std::vector<DatabaseTime>& taken_at) {
    if (row.expires_at + kSkewMargin <= now || !pool.range.contains(row.address)) return;
    const auto first = row.address.prefixes_from(pool.range.first, pool.length());
    const int shorter_by = std::max(0, pool.length() - row.prefix_length);
    const auto end = std::min<std::uint64_t>(first + (1U << shorter_by), taken_at.size());
    for (auto index = first; index < end; ++index) taken_at[index] = now;
}

}  // namespace

void StarvationWatch::excuse() {
    taken_at_.clear();
    waiting_since_.clear();
}

std::optional<Prefix> StarvationWatch::long_free(const Config& config, LeaseKind kind,
                                                 std::span<const Lease> rows, DatabaseTime now) {
    std::optional<Prefix> found;
    for (const Subnet& subnet : config.subnets) {
        for (const Pool& pool : subnet.pools_of(kind)) {
            auto& taken_at =
                taken_at_.try_emplace(pool.range.first, pool.size(), now).first->second;
            for (const Lease& row : rows) {
                if (row.kind == kind) mark_taken(pool, row, now, taken_at);
            }
            for (std::size_t i = 0; i < taken_at.size() && !found; ++i) {
                if (now < taken_at[i] + kWaitMax || subnet.reserved.contains(pool.at(i))) continue;
                found = Prefix{pool.at(i), pool.length()};
            }
        }
    }
    return found;
}

std::optional<std::string> StarvationWatch::look(std::span<Client* const> clients,
                                                 std::span<const Lease> rows,
                                                 const Configs& configs, DatabaseTime now) {
    for (const LeaseKind kind : {LeaseKind::V4, LeaseKind::Na, LeaseKind::Pd}) {
        const auto free =
            long_free(kind == LeaseKind::V4 ? *configs.v4 : *configs.v6, kind, rows, now);
        for (const Client* client : clients) {
            const std::pair key(client->hwaddr(), kind);
            if (!client->lacks(kind)) {
                waiting_since_.erase(key);
                continue;
            }
            const DatabaseTime since = waiting_since_.try_emplace(key, now).first->second;
            if (!free || now < since + kWaitMax) continue;
            return "P8: " + client->name() + " has asked in vain for " +
                   std::to_string(kWaitMax.us / 1'000'000) + " s, while " + free->text() +
                   " was free";
        }
    }
    return std::nullopt;
}

}  // namespace leasehold::sim
