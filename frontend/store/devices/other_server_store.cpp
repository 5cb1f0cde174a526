#include "store/devices/other_server_store.h"

#include "store/cells.h"
#include "store/devices/device_statements.h"

namespace leasehold {

Result<std::vector<OtherServer>> OtherServerStore::read(std::size_t limit) {
    const auto arguments = scalars_of({static_cast<std::int64_t>(limit)});
    return database_.run(statements::kOtherServers, arguments)
        .transform(each_row([](const Row& row) {
            return OtherServer{.family = number_of(row.at(1)) == 4 ? Family::V4 : Family::V6,
                               .identifier = bytes_of(row.at(2)),
                               .subnet_id = static_cast<std::uint32_t>(number_of(row.at(3))),
                               .client = string_of(row.at(6)),
                               .address = Ip::from_bytes(bytes_of(row.at(7))).value_or(Ip()),
                               .first_seen = {number_of(row.at(4))},
                               .last_seen = {number_of(row.at(5))},
                               .read_at = {number_of(row.at(0))}};
        }));
}

Result<void> OtherServerStore::add(std::span<const OtherServer> servers) {
    if (servers.empty()) return {};
    std::vector<BoundStatement> steps;
    for (const OtherServer& one : servers) {
        steps.push_back(
            {&statements::kOtherServerAdd,
             scalars_of({family_column(one.family), ByteView(one.identifier),
                         std::int64_t{one.subnet_id}, as_bytes(one.client), one.address.bytes()})});
    }
    return database_.write(steps);
}

Result<bool> OtherServerStore::remove(Family family, ByteView identifier) {
    return database_
        .run(statements::kOtherServerDelete, scalars_of({family_column(family), identifier}))
        .transform([](const Answer& answer) { return answer.affected > 0; });
}

Result<void> OtherServerStore::forget_until(DatabaseTime last_seen) {
    return database_.write({{&statements::kOtherServersForget, scalars_of({last_seen.us})}});
}

}  // namespace leasehold
