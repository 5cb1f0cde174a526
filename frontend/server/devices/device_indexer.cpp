#include "server/devices/device_indexer.h"

#include <algorithm>

#include "control/stores/lease_search.h"
#include "domain/clients/restore_hold.h"

namespace leasehold {

namespace {

/// The list counts as complete for this long after an indexer has said so.
constexpr Duration kProgressLasts = seconds(180);
/// A new holder of the duty follows the changes of this time again.
constexpr Duration kTakeOverMax = seconds(30);
/// A lease whose commit takes longer than this is left to the walk.
constexpr Duration kFollowOverlap = seconds(1);

template <class Key, class Value>
const Value* entry_or_null(const std::map<Key, const Value*>& map, const Key& key) {
    const auto found = map.find(key);
    return found == map.end() ? nullptr : found->second;
}

}  // namespace

Result<bool> DeviceIndexer::read_hosts(std::span<HostTable> tables) {
    return reserved_.read_page(tables, pending_);
}

void DeviceIndexer::fall_behind() { rounds_needed_ = walked_.empty() ? 1 : 2; }

Result<void> DeviceIndexer::resume() {
    return store_.progress().transform([&](const DeviceProgress& progress) {
        followed_until_ = progress.now - kTakeOverMax;
        if (progress.complete.contains(family_)) {
            complete_until_ = progress.now;
        } else {
            fall_behind();
        }
    });
}

Result<void> DeviceIndexer::write_progress() {
    const bool is_complete =
        !is_behind() && reserved_.is_complete() && pending_.size() < kDeviceChangesAtOnce;
    const DatabaseTime until = is_complete ? now_ + kProgressLasts : DatabaseTime{};
    if (std::abs((until - complete_until_).us) < kProgressLasts.us / 2) return {};
    return store_.set_complete_until(family_, until).transform([&] { complete_until_ = until; });
}

Result<bool> DeviceIndexer::follow() {
    const auto news = (followed_until_.us == 0 ? resume() : Result<void>()).and_then([&] {
        return store_.news(followed_until_ - kFollowOverlap, device_keys_of(family_),
                           kDeviceChangesAtOnce);
    });
    if (!news) return std::unexpected(news.error());
    now_ = news->now;
    const bool keeps_up = news->changed_leases.size() < kDeviceChangesAtOnce;
    has_more_sightings_ = news->sightings.size() == kDeviceChangesAtOnce;
    std::set<Bytes> keys;
    while (!pending_.empty() && keys.size() < kDeviceChangesAtOnce)
        keys.insert(pending_.extract(pending_.begin()));
    std::set<Bytes> reservations = keys;
    for (const Ip& address : news->changed_leases) {
        if (address.is_v4() == (family_ == Family::V4)) keys.insert(device_key(address));
    }
    for (const DeviceSighting& sighting : news->sightings) keys.insert(sighting.key);
    if (!keeps_up) fall_behind();
    const auto done = refresh(std::move(keys), news->sightings);
    if (!done) {
        pending_.merge(reservations);
        return std::unexpected(done.error());
    }
    followed_until_ = now_;
    return write_progress().transform([&] { return keeps_up; });
}

Result<void> DeviceIndexer::refresh(std::set<Bytes> keys,
                                    std::span<const DeviceSighting> sightings) {
    // A lease and the reservations of its address depend on each other.
    std::set<Ip> addresses;
    for (const Bytes& key : keys) {
        if (const auto address = address_in_key(key)) addresses.insert(*address);
    }
    for (const Ip& address : addresses) {
        keys.insert(device_key(address));
        keys.merge(reserved_.keys_at(address));
    }
    auto leases = store_.leases_at(addresses);
    if (!leases) return std::unexpected(leases.error());
    auto rows = store_.rows_at(std::vector(keys.begin(), keys.end()));
    if (!rows) return std::unexpected(rows.error());
    return compare({std::move(keys), std::move(*leases), std::move(*rows), sightings})
        .and_then([&](std::size_t) { return store_.delete_sightings(sightings); });
}

Result<bool> DeviceIndexer::walk() {
    DeviceKeyRange range = device_keys_of(family_);
    if (!walked_.empty()) range.after = walked_;
    Reading reading{reserved_.keys_in(range, kDeviceWalkRows)};
    // The step ends where the first of the three pages ends.
    Bytes last = reading.keys.size() == kDeviceWalkRows ? *reading.keys.rbegin() : range.before;
    const Prefix everything =
        Prefix::from_text(family_ == Family::V4 ? "0.0.0.0/0" : "::/0").value();
    if (const auto first = walked_.empty() ? everything.first() : address_in_key(walked_)) {
        LeaseFilter filter{kinds_of(family_).front(), std::nullopt,
                           IpRange{*first, everything.last()}};
        filter.with_prefixes = family_ == Family::V6;
        auto page = leases_.list(filter, {std::nullopt, kDeviceWalkRows});
        if (!page) return std::unexpected(page.error());
        reading.leases = std::move(page->rows);
        if (!page->last && reading.leases.size() > 1)
            last = std::min(last, device_key(reading.leases.back().address));
    }
    auto rows = store_.rows_in(range, kDeviceWalkRows);
    if (!rows) return std::unexpected(rows.error());
    reading.rows = std::move(*rows);
    if (reading.rows.size() == kDeviceWalkRows) last = std::min(last, reading.rows.back().key);
    for (const Lease& lease : reading.leases) reading.keys.insert(device_key(lease.address));
    for (const Device& row : reading.rows) reading.keys.insert(row.key);
    std::erase_if(reading.keys, [&](const Bytes& key) { return key <= range.after || key > last; });

    const auto added = compare(reading);
    if (!added) return std::unexpected(added.error());
    // Imported leases may carry old times, so only the walk finds them.
    if (!is_behind() && *added > kDeviceWalkRows / 10) fall_behind();
    const bool ends_round = last == range.before;
    walked_ = ends_round ? Bytes() : last;
    if (ends_round && is_behind()) --rounds_needed_;
    return write_progress().transform([&] { return ends_round; });
}

std::optional<Device> DeviceIndexer::wanted_row(const Bytes& key, DeviceSources from) {
    if (!is_key_of_lease(key)) {
        from.reservation = reserved_.find(key);
        if (from.reservation == nullptr) {
            used_until_.erase(key);
            // It may be in a hosts database that is away, and its row alone knows its last use.
            return reserved_.is_complete() || from.old == nullptr ? std::nullopt
                                                                  : std::optional(*from.old);
        }
        if (const auto used = used_until_.find(key); used != used_until_.end())
            from.used_until = used->second;
        return row_of_reservation(key, family_, from);
    }
    if (from.lease == nullptr) return std::nullopt;
    if (from.lease->owner.empty()) return row_of_lease(from);
    for (const Bytes& reserved : reserved_.keys_for(*from.lease)) {
        const ReservedDevice* host = reserved_.find(reserved);
        // A caller who is limited to the subnet must not see a global reservation's texts.
        if (from.reservation == nullptr && host->subnet_id == from.lease->subnet_id)
            from.reservation = host;
        const DatabaseTime end = end_of_use(*from.lease, now_);
        if (!host->addresses.empty() || end <= used_until_[reserved]) continue;
        used_until_[reserved] = end;
        pending_.insert(reserved);
    }
    return row_of_lease(from);
}

Result<std::size_t> DeviceIndexer::compare(const Reading& reading) {
    std::map<std::optional<Ip>, const Lease*> leases;
    std::map<Bytes, const Device*> rows;
    std::map<Bytes, const DeviceSighting*> sightings;
    for (const Lease& lease : reading.leases) {
        if (is_lease(lease) && !is_restore_hold(lease)) leases[lease.address] = &lease;
    }
    for (const Device& row : reading.rows) rows[row.key] = &row;
    for (const DeviceSighting& sighting : reading.sightings) sightings[sighting.key] = &sighting;

    std::vector<Device> written;
    std::vector<Bytes> deleted;
    std::size_t added = 0;
    for (const Bytes& key : reading.keys) {
        const Device* old = entry_or_null(rows, key);
        const DeviceSources from{.now = now_,
                                 .lease = entry_or_null(leases, address_in_key(key)),
                                 .old = old,
                                 .sighting = entry_or_null(sightings, key)};
        auto row = wanted_row(key, from);
        if (!row) {
            if (old != nullptr) deleted.push_back(key);
            continue;
        }
        complete_row(*row, makers_, from);
        if (old == nullptr) ++added;
        if (old == nullptr || *old != *row) written.push_back(std::move(*row));
    }
    return store_.write(written, deleted).transform([&] { return added; });
}

}  // namespace leasehold
