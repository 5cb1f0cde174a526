// device-list: a page of the table `device`, filtered and sorted by the database.

#include <algorithm>

#include "base/text.h"
#include "control/reports/report_parts.h"
#include "control/reports/search_text.h"
#include "control/subnet_rights.h"
#include "store/devices/device_store.h"

namespace leasehold {

namespace {

constexpr std::uint32_t kDevicesListedMax = 1000;
constexpr std::size_t kDevicesCountedMax = 10'000;

// In the order of DeviceSort and of DeviceState.
constexpr std::string_view kSortWords[] = {"address", "name", "hw-address",
                                           "maker",   "kind", "since"};
constexpr std::string_view kStateWords[] = {"",         "leased",   "ended",
                                            "declined", "reserved", "blocked"};

/// `next` and `previous` have this in hexadecimal: sort[1] number[8] size[1] key[size] text
std::string place_text(const DeviceOrder& order, const Device& device) {
    const DevicePlace place = order.place_of(device);
    Writer out;
    out.u8(static_cast<std::uint8_t>(order.by));
    out.u64(static_cast<std::uint64_t>(place.number));
    out.u8(static_cast<std::uint8_t>(place.key.size()));
    out.bytes(place.key);
    out.bytes(place.text);
    return to_hex(out.view());
}

DevicePaging paging_in(Arguments& arguments) {
    const auto* sort = std::ranges::find(kSortWords, arguments.text("sort", "address"));
    if (sort == std::end(kSortWords))
        arguments.complain("'sort' must be one of " + join(kSortWords, ", "));
    DevicePaging paging{
        .order = {static_cast<DeviceSort>(sort - kSortWords), arguments.flag("descending", false)},
        .backwards = arguments.has("before"),
        .limit = limit_in(arguments, 100, kDevicesListedMax)};
    if (!paging.backwards && !arguments.has("after")) return paging;
    if (paging.backwards && arguments.has("after"))
        arguments.complain("give 'after' or 'before', not both");
    const Bytes place =
        from_hex(arguments.text(paging.backwards ? "before" : "after")).value_or(Bytes());
    Reader in(place);
    const bool has_same_sort = in.u8() == sort - kSortWords;
    paging.from = {static_cast<std::int64_t>(in.u64()), {}, to_bytes(in.bytes(in.u8()))};
    paging.from.text = to_bytes(in.rest());
    if (!in.ok() || !has_same_sort || paging.from.text.size() > kDeviceValueMax)
        arguments.complain(
            "'after' and 'before' take the 'next' and 'previous' of a page with the same 'sort'");
    return paging;
}

/// The spelling that Device::search_text has for an address, or for part of an identifier.
std::string stored_spelling(std::string text) {
    if (const auto address = searched_address(text)) {
        if (address->is_v4() || searched_octets(text).empty()) return address->text();
    }
    if (text.size() > 2 && text.starts_with('\'') && text.ends_with('\''))
        return text.substr(1, text.size() - 2);
    if (text.starts_with("0x")) text.erase(0, 2);
    const std::vector<std::string_view> dotted = split(text, '.');
    // 10.1.2 is part of an address, but 001a.2b is Cisco's spelling of a hardware address.
    if (dotted.size() > 1 && dotted.size() <= 4 &&
        std::ranges::all_of(dotted, [](auto part) { return part.size() < 4; }))
        return "";
    constexpr std::size_t kWholeAddress = 6;
    if (const Bytes octets = searched_octets(text); octets.size() >= kWholeAddress)
        return to_hex(octets);
    if (text.find_first_not_of("0123456789abcdef:-. ") != std::string::npos) return "";
    std::erase_if(text, [](char c) { return c < '0' || c == ':'; });
    return text.size() < 4 ? "" : text;
}

DeviceKeyRange keys_around(const IpRange& range) {
    DeviceKeyRange keys{device_key(range.first), device_key(range.last)};
    // The key just below the first, and one above all keys of the last address.
    const auto lower = std::ranges::find_if(keys.after.rbegin(), keys.after.rend(),
                                            [](auto octet) { return octet != 0; });
    --*lower;
    std::fill(keys.after.rbegin(), lower, 0xff);
    for (Bytes* key : {&keys.after, &keys.before}) key->resize(key->size() + 9, 0xff);
    return keys;
}

void read_text(Arguments& arguments, DeviceFilter& filter) {
    const std::string typed(trimmed(arguments.text("text", "")));
    if (typed.size() > kDeviceCommentMax)
        return arguments.complain("'text' may have " + counted(kDeviceCommentMax, "byte") +
                                  " at most");
    const std::string text = folded_for_search(without_typography(typed));
    if (const auto prefix = Prefix::from_text(text)) {
        filter.keys = keys_around({prefix->first(), prefix->last()});
        return;
    }
    filter.text = text;
    if (std::string other = stored_spelling(text); other != text)
        filter.other_text = std::move(other);
}

void read_state(Arguments& arguments, DeviceFilter& filter) {
    const std::string state = arguments.text("state", "");
    const auto* word = std::ranges::find(kStateWords, state);
    if (state == "reserved") {
        filter.only_reserved = true;
    } else if (state == "unused") {
        filter.unused_at.emplace();
    } else if (word == std::end(kStateWords)) {
        arguments.complain("'state' must be leased, ended, declined, reserved, unused or blocked");
    } else if (!state.empty()) {
        filter.states = {static_cast<DeviceState>(word - kStateWords)};
    }
}

DeviceFilter filter_in(Arguments& arguments, const CommandContext& context) {
    DeviceFilter filter;
    read_text(arguments, filter);
    read_state(arguments, filter);
    if (arguments.has("type") || arguments.has("subnet-id")) filter.kind = lease_type_in(arguments);
    if (filter.kind && arguments.has("subnet-id")) {
        const Family family = family_of_kind(*filter.kind);
        const std::uint32_t id = arguments.number("subnet-id");
        const auto& config = context.served.of(family);
        std::vector<std::uint32_t>& ids = filter.subnet_ids[family];
        if (!context.caller.is_limited() || (config && may_use_id(context.caller, *config, id)))
            ids.push_back(id);
    } else if (context.caller.is_limited()) {
        for (const Family family : context.served.families()) {
            const Config& config = *context.served.of(family);
            std::vector<std::uint32_t>& ids = filter.subnet_ids[family];
            for (const Subnet& subnet : config.subnets) {
                if (may_use(context.caller, config, subnet)) ids.push_back(subnet.id);
            }
        }
    }
    return filter;
}

Json device_json(const Device& row) {
    const std::size_t state =
        std::min(static_cast<std::size_t>(row.state), std::size(kStateWords) - 1);
    Json json{{"key", to_hex(row.key)},
              {"type", type_name(row.kind)},
              {"subnet-id", row.subnet_id},
              {"state", kStateWords[state]},
              {"reserved", row.is_reserved},
              {"since", row.since.us / seconds(1).us},
              {"private", is_private_hwaddr(row.hwaddr)}};
    const auto add = [&](std::string_view key, const std::string& value) {
        if (!value.empty()) json[std::string(key)] = value;
    };
    if (const auto address = address_in_key(row.key)) add("ip-address", address->text());
    if (row.kind == LeaseKind::Pd) json["prefix-len"] = row.prefix_length;
    add(name_of(row.identifier.type), to_hex(row.identifier.value, ':'));
    add("hw-address", to_hex(row.hwaddr, ':'));
    add("circuit-id", to_hex(row.circuit_id, ':'));
    add("hostname", row.hostname);
    add("maker", row.maker);
    add("kind", row.device_kind);
    add("vendor-class", row.vendor_class);
    add("comment", row.comment);
    if (!is_key_of_lease(row.key))
        json.update({{"identifier-type", name_of(row.identifier.type)}, {"used", row.was_used}});
    return json;
}

/// The ends come from the lease table, because the list does not follow renewals.
Result<Json> devices_json(DeviceStore& store, const std::vector<Device>& rows) {
    std::set<Ip> addresses;
    for (const Device& row : rows) addresses.insert(address_in_key(row.key).value_or(Ip()));
    return store.leases_at(addresses).transform([&](const std::vector<Lease>& leases) {
        std::map<Bytes, DatabaseTime> ends;
        std::set<Bytes> released;
        for (const Lease& lease : leases) {
            ends[device_key(lease.address)] = lease.expires_at;
            if (lease.state == LeaseState::Released) released.insert(device_key(lease.address));
        }
        Json all = Json::array();
        for (const Device& row : rows) {
            Json& json = all.emplace_back(device_json(row));
            if (!is_key_of_lease(row.key)) continue;
            const auto [end, is_gone] = ends.try_emplace(row.key, row.since);
            if (is_gone) json["state"] = "ended";
            if (released.contains(row.key)) json.update({{"state", "ended"}, {"released", true}});
            if (end->second != DatabaseTime::never())
                json["expire"] = end->second.us / seconds(1).us;
        }
        return all;
    });
}

/// Reads on while a limited caller may not see some rows, such as old leases under a reused id.
Result<std::vector<Device>> visible_devices(const CommandContext& context,
                                            const DeviceFilter& filter, DevicePaging paging) {
    constexpr int kReadsMax = 20;
    const std::size_t wanted = paging.limit;
    std::vector<Device> visible;
    for (int reads = 0; reads < kReadsMax; ++reads) {
        auto rows = context.store().stores.devices->search(filter, paging);
        if (!rows) return rows;
        for (const Device& row : *rows) {
            const auto address = address_in_key(row.key);
            const bool is_foreign = address && !may_see(context.caller, context.served, row.kind,
                                                        row.subnet_id, *address);
            if (!is_foreign && row.state != DeviceState::Hidden && visible.size() < wanted)
                visible.push_back(row);
        }
        if (visible.size() == wanted || rows->size() < paging.limit) return visible;
        paging.from = paging.order.place_of(rows->back());
        paging.limit = kDevicesListedMax;
    }
    return fail(
        "too many leases of other subnets have the id of yours: give its prefix as the 'text'");
}

Result<Json> device_page(const CommandContext& context, const DeviceFilter& filter,
                         DevicePaging paging) {
    DeviceStore& store = *context.store().stores.devices;
    ++paging.limit;
    auto rows = visible_devices(context, filter, paging);
    if (!rows) return std::unexpected(rows.error());
    const bool has_more = rows->size() == paging.limit, has_begun = !paging.from.key.empty();
    if (has_more) rows->pop_back();
    if (paging.backwards) std::ranges::reverse(*rows);
    auto listed = devices_json(store, *rows);
    if (!listed) return listed;
    Json json{{"devices", std::move(*listed)}};
    if (!rows->empty()) {
        if (paging.backwards ? has_more : has_begun)
            json["previous"] = place_text(paging.order, rows->front());
        if (paging.backwards ? has_begun : has_more)
            json["next"] = place_text(paging.order, rows->back());
    }
    if (!has_more && !has_begun) {
        json["count"] = rows->size();
    } else if (!context.caller.is_limited()) {
        // For a limited caller, the database would also count rows that it may not see.
        const auto count = store.count(filter, kDevicesCountedMax + 1);
        if (count) json["count"] = *count;
    }
    return json;
}

CommandAnswer device_list(const CommandContext& context) {
    Arguments arguments(context.arguments);
    DeviceFilter filter = filter_in(arguments, context);
    const DevicePaging paging = paging_in(arguments);
    if (const auto& wrong = arguments.wrong()) return *wrong;
    DeviceStore* const store = context.store().stores.devices;
    if (store == nullptr)
        return failed("a lease-database in memory keeps no list of devices: use device-search");
    const auto progress = store->progress();
    if (!progress) return failed(progress.error().message);
    if (filter.unused_at) filter.unused_at = progress->now;
    auto json = device_page(context, filter, paging);
    if (!json) return failed(json.error().message);
    (*json)["complete"] = std::ranges::includes(progress->complete, context.served.families());
    (*json)["time"] = progress->now.us / seconds(1).us;
    const std::size_t count = json->at("devices").size();
    return found_some(count, "device", std::move(*json));
}

constexpr CommandRow kDeviceList[] = {
    {"device-list", "lists all leases and reservations, filtered and sorted, a page at a time",
     device_list, CommandFamily::Any, Role::ReadOnly, RunsOn::StoreThread,
     takes("after before descending limit sort state subnet-id text type"), kSearches},
};

}  // namespace

std::span<const CommandRow> device_list_rows() { return kDeviceList; }

}  // namespace leasehold
