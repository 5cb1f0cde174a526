#include "server/database/lease_checker.h"

#include <algorithm>
#include <set>
#include <vector>

#include "base/text.h"
#include "domain/clients/network.h"
#include "domain/overlap.h"

namespace leasehold {
namespace {

/// The page size, which is also the most leases that one statement moves.
constexpr std::size_t kCheckedRows = 1000;
/// Pages in one step. Clients wait for a fix, but nobody waits for a warning.
constexpr int kPagesToWarn = 4, kPagesToFix = 50;

/// The ranges to search for a family's leases. IPv6 uses the global and local unicast ranges, so
/// that the database need not scan millions of IPv4 leases in the same table.
std::vector<LeaseFilter> places_of_leases(Family family) {
    if (family == Family::V4) return {LeaseFilter{LeaseKind::V4, {}, {}}};
    std::vector<LeaseFilter> filters;
    for (const char* text : {"2000::/3", "fc00::/6"}) {
        const Prefix space = *Prefix::from_text(text);
        filters.push_back({LeaseKind::Na, {}, IpRange{space.first(), space.last()}});
        filters.back().with_prefixes = true;
    }
    return filters;
}

bool fixes_leases(const Config& config) {
    return config.lease_checks == LeaseChecks::Fix ||
           config.lease_checks == LeaseChecks::FixOrDelete;
}

bool asks_to_delete(const Config& config) {
    return config.lease_checks == LeaseChecks::Delete ||
           config.lease_checks == LeaseChecks::FixOrDelete;
}

/// Would a pass under one configuration find the same as under the other?
bool check_alike(const Config& one, const Config& other) {
    const auto same = [](const Subnet& left, const Subnet& right) {
        return left.id == right.id && left.prefix == right.prefix &&
               left.network == right.network &&
               std::ranges::equal(left.pd_pools, right.pd_pools, {}, &Pool::range, &Pool::range);
    };
    return one.lease_checks == other.lease_checks &&
           std::ranges::equal(one.subnets, other.subnets, same);
}

/// Returns the move that lets the client find its lease in this subnet, if one is needed.
std::optional<LeaseMove> move_into(const Subnet& subnet, const Lease& row, const Config& config) {
    LeaseMove move{row.address, row.write_id, subnet.id, row.owner};
    if (row.owner.size() >= kOwnerKeyHeader) {
        // The key may name a subnet that has left the shared network, or has another id now.
        const std::vector<std::uint32_t> ids = ids_of_network(subnet, config);
        if (std::ranges::count(ids, subnet_in_owner_key(row.owner)) == 0) {
            move.owner = owner_key_in_subnet(row.owner, std::ranges::min(ids));
        }
    }
    if (move.subnet_id == row.subnet_id && move.owner == row.owner) return std::nullopt;
    return move;
}

/// A lease in the right subnet may still have an owner key that names another subnet of its former
/// shared network, and its client would not find it. Returns the move that corrects only the key.
/// The new key names the lease's own subnet, so it works in any frontend's configuration.
std::optional<LeaseMove> correct_key(const Subnet& subnet, const Lease& row, const Config& config) {
    if (subnet.id != row.subnet_id) return std::nullopt;
    auto move = move_into(subnet, row, config);
    if (move) move->owner = owner_key_in_subnet(row.owner, subnet.id);
    return move;
}

/// True if a subnet may have left its shared network.
bool networks_differ(const Config& one, const Config& other) {
    return !std::ranges::equal(one.shared_networks, other.shared_networks, {},
                               &SharedNetwork::subnet_ids, &SharedNetwork::subnet_ids);
}

std::string describe_misplaced(const Lease& row, const Subnet* right) {
    return (row.kind == LeaseKind::Pd ? space_of(row).text() : row.address.text()) +
           " has subnet id " + std::to_string(row.subnet_id) + ", but belongs to " +
           (right == nullptr ? "no subnet" : "subnet " + std::to_string(right->id));
}

}  // namespace

Result<void> LeaseChecker::step(LeaseStore& store) {
    if (auto current = configs_.current(); current != config_) {
        const bool is_due = config_ == nullptr || pass_ || !check_alike(*config_, *current);
        const bool is_urgent = (pass_ && pass_->is_urgent) || fixes_leases(*current) ||
                               asks_to_delete(*current) ||
                               (config_ != nullptr && networks_differ(*config_, *current));
        pass_.reset();
        config_ = std::move(current);
        const bool is_wanted = is_urgent || config_->lease_checks != LeaseChecks::None;
        if (is_due && is_wanted) pass_.emplace(*config_).is_urgent = is_urgent;
    }
    if (!pass_) return {};
    const std::vector<LeaseFilter> places = places_of_leases(config_->family);
    const int pages_max = pass_->is_urgent || pass_->moved > 0 ? kPagesToFix : kPagesToWarn;
    for (int pages = 0; pass_ && pages < pages_max; ++pages) {
        const auto page = store.list(places[pass_->place], {pass_->after, kCheckedRows});
        if (!page) return std::unexpected(page.error());
        // After a reload the page may have leases of subnets that this pass does not know.
        if (configs_.current() != config_) break;
        if (auto checked = check_page(store, page->rows); !checked) return checked;
        if (!page->last && !page->rows.empty()) {
            pass_->after = page->rows.back().address;
        } else if (++pass_->place == places.size()) {
            report();
            pass_.reset();
        }
    }
    return {};
}

Result<void> LeaseChecker::check_page(LeaseStore& store, std::span<const Lease> rows) {
    std::vector<LeaseMove> moves;
    std::set<Bytes> new_owners;
    std::vector<const Lease*> deleted;
    for (const Lease& row : rows) {
        const Subnet* right = pass_->finder.subnet_of(row);
        if (right != nullptr) {
            const bool fixes = fixes_leases(*config_);
            auto wanted =
                fixes ? move_into(*right, row, *config_) : correct_key(*right, row, *config_);
            if (wanted && (wanted->owner.empty() || new_owners.insert(wanted->owner).second)) {
                moves.push_back(std::move(*wanted));
            }
            if (fixes) continue;
        }
        const bool is_over =
            row.state == LeaseState::Released || row.state == LeaseState::ExpiredReclaimed;
        if (is_over || (right != nullptr && right->id == row.subnet_id)) continue;
        if (may_delete(row, right)) {
            deleted.push_back(&row);
        } else if (pass_->left++ == 0) {
            pass_->example = describe_misplaced(row, right);
        }
    }
    return move(store, moves).and_then([&] { return remove(store, deleted); });
}

bool LeaseChecker::may_delete(const Lease& row, const Subnet* right) const {
    // A hosts database may have reserved a prefix in the pool of another subnet.
    const bool may_be_reserved =
        row.kind == LeaseKind::Pd && right != nullptr && config_->asks_hosts_databases;
    // A declined address keeps its whole probation.
    return asks_to_delete(*config_) && config_->has_own_database && !may_be_reserved &&
           row.state != LeaseState::Declined;
}

Result<void> LeaseChecker::move(LeaseStore& store, std::span<const LeaseMove> moves) {
    if (moves.empty()) return {};
    return store.move_leases(moves).transform([&](std::size_t moved) { pass_->moved += moved; });
}

Result<void> LeaseChecker::remove(LeaseStore& store, std::span<const Lease* const> rows) {
    while (!rows.empty()) {
        std::vector<Writes> batch(std::min(rows.size(), kBatchMax));
        for (std::size_t i = 0; i < batch.size(); ++i) {
            batch[i].changes.push_back({rows[i]->address, rows[i]->write_id, LeaseState::Released,
                                        /*keep_owner=*/false, 0});
        }
        const auto outcomes = store.commit(batch);
        if (!outcomes) return std::unexpected(outcomes.error());
        for (std::size_t i = 0; i < batch.size(); ++i) {
            if ((*outcomes)[i].kind != Outcome::Kind::Applied) continue;
            log_.info(LogTopic::Leases, "DHCPSRV_LEASE_SANITY_FAIL_DISCARD",
                      "lease " + describe_misplaced(*rows[i], pass_->finder.subnet_of(*rows[i])) +
                          ": it is deleted (lease-checks)");
        }
        rows = rows.subspan(batch.size());
    }
    return {};
}

void LeaseChecker::report() const {
    if (pass_->moved > 0) {
        log_.info(
            LogTopic::Leases, "DHCPSRV_LEASE_SANITY_FIXED",
            "moved " + counted(pass_->moved, "lease") + " to the right subnet (lease-checks)");
    }
    if (pass_->left == 0 || config_->lease_checks == LeaseChecks::None) return;
    std::string text =
        "found " + counted(pass_->left, "lease") + " in a wrong subnet: " + pass_->example;
    if (!fixes_leases(*config_)) text += ". If a subnet's id has changed, set lease-checks to fix";
    if (asks_to_delete(*config_) && !config_->has_own_database) {
        text += ". lease-checks deletes nothing from a database that other frontends may share";
    }
    log_.warn(LogTopic::Leases, "DHCPSRV_LEASE_SANITY_FAIL", text);
}

}  // namespace leasehold
