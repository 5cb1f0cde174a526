#include "dns/wire/name_change.h"

#include <array>
#include <ctime>
#include <nlohmann/json.hpp>

namespace leasehold {
namespace {

/// "20260131235959", in UTC.
std::string kea_timestamp(WallTime when) {
    const std::time_t since = when.us / seconds(1).us;
    std::tm parts{};
    gmtime_r(&since, &parts);
    std::array<char, 32> text{};
    return {text.data(), std::strftime(text.data(), text.size(), "%Y%m%d%H%M%S", &parts)};
}

}  // namespace

Bytes encode_name_change(const NameChange& change, WallTime now) {
    const bool resolves_conflicts = change.mode == ConflictMode::CheckWithDhcid ||
                                    change.mode == ConflictMode::CheckExistsWithDhcid;
    nlohmann::ordered_json members = {
        {"change-type", change.adds ? 0 : 1},
        {"forward-change", change.forward},
        {"reverse-change", change.reverse},
        {"fqdn", change.name + "."},
        {"ip-address", change.address.text()},
        {"dhcid", to_hex(change.dhcid)},
        // Kea requires this member, but only logs it.
        {"lease-expires-on", kea_timestamp(now + seconds(change.ttl))},
        // Despite its name, this is the TTL of the records.
        {"lease-length", change.ttl},
        {"conflict-resolution-mode", kConflictModeNames[static_cast<std::size_t>(change.mode)]},
        // Kea 2.2 knows only this one.
        {"use-conflict-resolution", resolves_conflicts}};
    if (!change.reverse_zone.empty()) members["reverse-zone"] = change.reverse_zone + ".";
    const std::string json = members.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
    Writer out;
    out.u16(static_cast<std::uint16_t>(json.size()));
    out.bytes(as_bytes(json));
    return out.take();
}

}  // namespace leasehold
