#include "store/devices/device_store.h"

#include <algorithm>

#include "base/hash.h"
#include "store/cells.h"
#include "store/devices/device_statements.h"
#include "store/lease_table/lease_row.h"

namespace leasehold {

namespace {

constexpr std::size_t kDevicesWrittenAtOnce = 250;

template <class Number>
Scalar whole(Number value) {
    return static_cast<std::int64_t>(value);
}

template <class Values, class ScalarOf>
Argument list_from(const Values& values, const ScalarOf& scalar_for) {
    Argument list = Argument::list({});
    for (const auto& value : values) list.values.emplace_back(scalar_for(value));
    return list;
}

Argument key_list(std::span<const Bytes> keys) {
    return list_from(keys, [](const Bytes& key) { return ByteView(key); });
}

/// The text that sorts last in this order.
Bytes blank_of(const DeviceOrder& order) { return order.descending ? Bytes{0} : Bytes(8, 0xff); }

Device read_device(const Row& row) {
    const auto number = [&](std::size_t column) { return number_of(row.at(column)); };
    return {.key = bytes_of(row.at(0)),
            .kind = static_cast<LeaseKind>(number(1)),
            .subnet_id = static_cast<std::uint32_t>(number(2)),
            .state = static_cast<DeviceState>(number(3)),
            .is_reserved = number(4) != 0,
            .was_used = number(5) != 0,
            .since = {number(6)},
            .prefix_length = static_cast<std::uint8_t>(number(7)),
            .identifier = {std::min(static_cast<IdentifierType>(number(8)), IdentifierType::FlexId),
                           bytes_of(row.at(9))},
            .hwaddr = bytes_of(row.at(10)),
            .circuit_id = bytes_of(row.at(11)),
            .search_text = string_of(row.at(12)),
            .hostname = string_of(row.at(13)),
            .maker = string_of(row.at(14)),
            .device_kind = string_of(row.at(15)),
            .vendor_class = string_of(row.at(16)),
            .comment = string_of(row.at(17))};
}

void add_device(ColumnLists& columns, const Device& row) {
    columns.add({ByteView(row.key), whole(row.kind), whole(row.subnet_id), whole(row.state),
                 whole(row.is_reserved), whole(row.was_used), row.since.us,
                 whole(row.prefix_length), whole(row.identifier.type),
                 ByteView(row.identifier.value), ByteView(row.hwaddr), ByteView(row.circuit_id),
                 as_bytes(row.search_text), as_bytes(row.hostname), as_bytes(row.maker),
                 as_bytes(row.device_kind), as_bytes(row.vendor_class), as_bytes(row.comment)});
}

std::vector<Argument> filter_arguments(const DeviceFilter& filter, std::size_t limit) {
    const auto subnets = [&](Family family) {
        const auto ids = filter.subnet_ids.find(family);
        return ids == filter.subnet_ids.end() ? Argument::list({})
                                              : list_from(ids->second, whole<std::uint32_t>);
    };
    const auto one = Argument::scalar;
    return {one(ByteView(filter.keys.after)),
            one(ByteView(filter.keys.before)),
            list_from(filter.states, whole<DeviceState>),
            one(filter.kind ? whole(*filter.kind) : whole(0)),
            one(whole(filter.only_reserved)),
            one(filter.unused_at.value_or(DatabaseTime{}).us),
            one(whole(filter.subnet_ids.empty())),
            subnets(Family::V4),
            subnets(Family::V6),
            one(as_bytes(filter.text)),
            one(as_bytes(filter.other_text)),
            one(whole(limit))};
}

}  // namespace

std::int64_t sighted_client_hash(ByteView client) {
    return static_cast<std::int64_t>(hash64(client, HashSeed::Known) >> 1U);
}

DevicePlace DeviceOrder::place_of(const Device& device) const {
    ByteView text;
    if (by == DeviceSort::Name) text = as_bytes(device.hostname);
    if (by == DeviceSort::HwAddress) text = device.hwaddr;
    if (by == DeviceSort::Maker) text = as_bytes(device.maker);
    if (by == DeviceSort::Kind) text = as_bytes(device.device_kind);
    return {by == DeviceSort::Since ? device.since.us : 0,
            text.empty() ? blank_of(*this) : to_bytes(text), device.key};
}

Result<Answer> DeviceStore::scan(const Statement& statement, std::vector<Argument> arguments) {
    if (database_.session().dialect() != Dialect::Postgres)
        return database_.run(statement, arguments);
    const BoundStatement steps[] = {{&statements::kPlanSearch, {}},
                                    {&statement, std::move(arguments)}};
    return database_.call([&] { return database_.session().run_together(steps); });
}

Result<std::vector<Device>> DeviceStore::search(DeviceFilter filter, const DevicePaging& paging) {
    const bool goes_down = paging.order.descending != paging.backwards;
    const bool by_key = paging.order.by == DeviceSort::Address;
    const DevicePlace& from = paging.from;
    if (by_key && !from.key.empty()) {
        if (goes_down) filter.keys.before = std::min(filter.keys.before, from.key);
        if (!goes_down) filter.keys.after = std::max(filter.keys.after, from.key);
    }
    std::vector<Argument> arguments = filter_arguments(filter, paging.limit);
    const Statement* statement = goes_down ? &statements::kDevicesDown : &statements::kDevicesUp;
    const Bytes blank = blank_of(paging.order);
    if (!by_key) {
        statement = goes_down ? &statements::kDevicesSortedDown : &statements::kDevicesSortedUp;
        std::ranges::move(scalars_of({whole(paging.order.by), ByteView(blank), from.number,
                                      ByteView(from.text), ByteView(from.key)}),
                          std::back_inserter(arguments));
    }
    const auto keys = scan(*statement, std::move(arguments)).transform(each_row([](const Row& row) {
        return bytes_of(row.at(0));
    }));
    if (!keys) return std::unexpected(keys.error());
    std::map<Bytes, std::size_t> ranks;
    for (const Bytes& key : *keys) ranks.emplace(key, ranks.size());
    auto rows = rows_at(*keys);
    if (rows) std::ranges::sort(*rows, {}, [&](const Device& row) { return ranks.at(row.key); });
    return rows;
}

Result<std::size_t> DeviceStore::count(const DeviceFilter& filter, std::size_t limit) {
    return scan(statements::kDevicesCount, filter_arguments(filter, limit))
        .transform([](const Answer& answer) {
            return static_cast<std::size_t>(number_of(answer.rows.at(0).at(0)));
        });
}

Result<DeviceProgress> DeviceStore::progress() {
    return database_.run(statements::kDeviceProgress, {}).transform([](const Answer& answer) {
        DeviceProgress progress;
        for (const Row& row : answer.rows) {
            progress.now = {number_of(row.at(0))};
            for (const Family family : {Family::V4, Family::V6}) {
                if (number_of(row.at(1)) == family_column(family)) progress.complete.insert(family);
            }
        }
        return progress;
    });
}

Result<void> DeviceStore::set_complete_until(Family family, DatabaseTime until) {
    return database_.write(
        {{&statements::kDeviceProgressWrite, scalars_of({family_column(family), until.us})}});
}

Result<DeviceNews> DeviceStore::news(DatabaseTime since, const DeviceKeyRange& sighted,
                                     std::size_t limit) {
    const auto arguments =
        scalars_of({since.us, ByteView(sighted.after), ByteView(sighted.before), whole(limit)});
    return database_.run(statements::kDeviceNews, arguments).transform([](const Answer& answer) {
        DeviceNews news;
        for (const Row& row : answer.rows) {
            const std::int64_t part = number_of(row.at(0)), number = number_of(row.at(1));
            const Bytes& key = bytes_of(row.at(2));
            if (part == 0) news.now = {number};
            if (part == 1) news.changed_leases.push_back(Ip::from_bytes(key).value_or(Ip()));
            if (part == 2) news.sightings.push_back({key, number, string_of(row.at(3))});
        }
        return news;
    });
}

Result<std::vector<Lease>> DeviceStore::leases_at(const std::set<Ip>& addresses) {
    if (addresses.empty()) return {};
    const std::vector arguments{list_from(addresses, std::mem_fn(&Ip::bytes))};
    return database_.run(statements::kDeviceLeases, arguments).transform([](Answer answer) {
        std::vector<Lease> leases;
        for (Row& row : answer.rows) {
            if (auto lease = read_lease(std::move(row), 0)) leases.push_back(std::move(*lease));
        }
        return leases;
    });
}

Result<std::vector<Device>> DeviceStore::rows_at(std::span<const Bytes> keys) {
    if (keys.empty()) return {};
    return database_.run(statements::kDevicesAt, std::vector{key_list(keys)})
        .transform(each_row(read_device));
}

Result<std::vector<Device>> DeviceStore::rows_in(const DeviceKeyRange& range, std::size_t limit) {
    const auto arguments =
        scalars_of({ByteView(range.after), ByteView(range.before), whole(limit)});
    return database_.run(statements::kDevicesBetween, arguments).transform(each_row(read_device));
}

Result<void> DeviceStore::write(std::span<const Device> rows, std::span<const Bytes> deleted) {
    while (!rows.empty()) {
        ColumnLists columns;
        for (const Device& row : rows.first(std::min(rows.size(), kDevicesWrittenAtOnce)))
            add_device(columns, row);
        rows = rows.subspan(columns.size());
        auto done = database_.write({{&statements::kDevicesWrite, std::move(columns.lists)}});
        if (!done) return done;
    }
    if (deleted.empty()) return {};
    return database_.write({{&statements::kDevicesDelete, {key_list(deleted)}}});
}

Result<void> DeviceStore::add_sightings(std::span<const DeviceSighting> sightings) {
    if (sightings.empty()) return {};
    ColumnLists columns;
    for (const auto& [key, client_hash, vendor_class] : sightings)
        columns.add({ByteView(key), client_hash, as_bytes(vendor_class)});
    return database_.write({{&statements::kSightingsAdd, std::move(columns.lists)}});
}

Result<void> DeviceStore::delete_sightings(std::span<const DeviceSighting> sightings) {
    if (sightings.empty()) return {};
    const auto key_in = [](const DeviceSighting& one) { return ByteView(one.key); };
    return database_.write({{&statements::kSightingsDelete, {list_from(sightings, key_in)}}});
}

}  // namespace leasehold
