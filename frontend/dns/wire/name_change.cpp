#include "dns/wire/name_change.h"

#include <array>
#include <ctime>

#include "base/text.h"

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
    const auto flag = [](bool value) { return value ? "true" : "false"; };
    const bool resolves_conflicts = change.mode == ConflictMode::CheckWithDhcid ||
                                    change.mode == ConflictMode::CheckExistsWithDhcid;
    const std::pair<std::string_view, std::string> members[] = {
        {"change-type", change.adds ? "0" : "1"},
        {"forward-change", flag(change.forward)},
        {"reverse-change", flag(change.reverse)},
        {"fqdn", json_text(change.name + ".")},
        {"ip-address", json_text(change.address.text())},
        {"dhcid", json_text(to_hex(change.dhcid))},
        // Kea requires this member, but only logs it.
        {"lease-expires-on", json_text(kea_timestamp(now + seconds(change.ttl)))},
        // Despite its name, this is the TTL of the records.
        {"lease-length", std::to_string(change.ttl)},
        {"conflict-resolution-mode",
         json_text(kConflictModeNames[static_cast<std::size_t>(change.mode)])},
        // Kea 2.2 knows only this one.
        {"use-conflict-resolution", flag(resolves_conflicts)}};
    std::string json;
    for (const auto& [name, value] : members) {
        json += (json.empty() ? "{" : ",") + json_text(name) + ":" + value;
    }
    json += '}';
    Writer out;
    out.u16(static_cast<std::uint16_t>(json.size()));
    out.bytes(as_bytes(json));
    return out.take();
}

}  // namespace leasehold
