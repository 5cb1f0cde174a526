#include "server/devices/reserved_devices.h"

#include <charconv>

#include "config/document/tree_json.h"
#include "config/objects/merge.h"
#include "config/written.h"
#include "control/host_json.h"
#include "domain/clients/lease_identifiers.h"

namespace leasehold {

void ReservedDevices::Source::replace(ByKey next, std::set<Bytes>& changed) {
    for (const auto& [key, device] : next) {
        const auto old = by_key.extract(key);
        if (old.empty() || old.mapped() != device) changed.insert(key);
    }
    for (const auto& [key, device] : by_key) changed.insert(key);
    by_client.clear();
    by_key = std::move(next);
    for (const auto& [key, device] : by_key)
        by_client.emplace(std::pair(device.subnet_id, device.identifier), &key);
}

void ReservedDevices::add(ReservedDevice device, ByKey& all) const {
    if (device.addresses.empty())
        all.try_emplace(device_key(family_, std::nullopt, device.subnet_id, device.identifier),
                        device);
    for (const Prefix& one : std::exchange(device.addresses, {})) {
        if (one.address.is_v4() != (family_ == Family::V4)) continue;
        device.addresses = {one};
        all.try_emplace(device_key(family_, one.address, device.subnet_id, device.identifier),
                        device);
    }
}

void ReservedDevices::follow(const Configs& configs, std::set<Bytes>& changed) {
    if (written_.lock() == configs.written && merged_from_.lock() == configs.merged_from) return;
    const Config& config = *configs.of(family_);
    ByKey all;
    const auto& nodes = configs.written->section(family_).reservations;
    for (std::size_t place = 0; place < nodes.size(); ++place) {
        ReservedDevice device = reserved_device(json_of(*nodes[place]));
        device.subnet_id = config.reservations.written(place).subnet_id;
        add(std::move(device), all);
    }
    if (configs.merged_from && config.follows_database) {
        for (const auto& [key, object] :
             objects_of(configs.merged_from->state->objects, family_, ObjectKind::Reservation)) {
            std::uint32_t id = 0;
            std::from_chars(key.name.data(), key.name.data() + key.name.size(), id);
            if (object->serves(config.server_tag) && config.subnet(id) != nullptr) continue;
            ReservedDevice device = reserved_device(stored_json(object->body));
            device.subnet_id = id;
            add(std::move(device), all);
        }
    }
    configured_.replace(std::move(all), changed);
    written_ = configs.written;
    merged_from_ = configs.merged_from;
}

Result<bool> ReservedDevices::read_page(std::span<HostTable> tables, std::set<Bytes>& changed) {
    constexpr std::size_t kPageSize = 250;  // a reservation may have 256 KiB
    if (table_ < tables.size()) {
        const auto page = tables[table_].page(family_, {.limit = kPageSize}, page_);
        if (!page) return std::unexpected(page.error());
        for (const HostRows& rows : page->hosts)
            add(reserved_device(host_to_json(rows, family_)), being_read_);
        page_ = page->hosts.size() < kPageSize ? 0 : page->next;
        if (page_ != 0 || ++table_ < tables.size()) return false;
    }
    table_ = 0;
    stored_.replace(std::exchange(being_read_, {}), changed);
    is_complete_ = true;
    return true;
}

const ReservedDevice* ReservedDevices::find(const Bytes& key) const {
    for (const Source* source : {&configured_, &stored_}) {
        if (const auto found = source->by_key.find(key); found != source->by_key.end())
            return &found->second;
    }
    return nullptr;
}

std::set<Bytes> ReservedDevices::keys_in(const DeviceKeyRange& range, std::size_t limit) const {
    std::set<Bytes> keys;
    for (const Source* source : {&configured_, &stored_}) {
        auto next = source->by_key.upper_bound(range.after);
        for (std::size_t i = 0;
             i < limit && next != source->by_key.end() && next->first < range.before; ++i, ++next)
            keys.insert(next->first);
    }
    while (keys.size() > limit) keys.erase(std::prev(keys.end()));
    return keys;
}

std::set<Bytes> ReservedDevices::keys_at(const Ip& address) const {
    // Without ip-reservations-unique there may be any number.
    constexpr std::size_t kSharersMax = 16;
    return keys_in({device_key(address), device_key(address.plus(1))}, kSharersMax);
}

std::vector<Bytes> ReservedDevices::keys_for(const Lease& lease) const {
    std::vector<Bytes> keys;
    for (const Bytes& key : keys_at(lease.address)) {
        if (may_identify(find(key)->identifier, lease)) keys.push_back(key);
    }
    for (const Source* source : {&configured_, &stored_}) {
        if (source->by_client.empty()) continue;
        for (const HostIdentifier& identifier : identifiers_of_lease(lease)) {
            for (const std::uint32_t id : {lease.subnet_id, kGlobalReservations}) {
                const auto found = source->by_client.find({id, identifier});
                if (found != source->by_client.end()) keys.push_back(*found->second);
            }
        }
    }
    return keys;
}

}  // namespace leasehold
