#pragma once
// Something that is wrong with a frontend now. Its services report a list of troubles, from which
// its health, its gossip, its log and the metric leasehold_troubles follow.

#include <cstdint>
#include <string>
#include <string_view>

namespace leasehold {

/// Numbers on the wire: only append.
enum class HealthLevel : std::uint8_t {
    Ok,
    Impaired,     ///< answers some clients, or might not answer the next, or a service lags
    Down,         ///< answers nobody
    Unreachable,  ///< its state is unknown to this frontend
};

/// Numbers on the wire: only append, here and in kTroubleParts.
enum class TroublePart : std::uint8_t {
    Other,  ///< a part of a later release
    Service,
    Database,
    Sockets,
    Packets,
    Failover,
    Split,
    Revision,
    ConfigDatabase,
    HostsDatabase,
    Hook,
    Scripts,
    Events,
    Outbox,
    Dns,
    Pools,
    Accounts,
    Audit,
    Devices,
    Kerberos,
    Radius,
    ClockJump,
    Subnets,
    Restore,
    Backup,
    SharedAddress,
};

inline constexpr std::string_view kTroubleParts[] = {
    "other",         "service",  "database", "sockets",         "packets",
    "failover",      "split",    "revision", "config-database", "hosts-database",
    "hook",          "scripts",  "events",   "outbox",          "dns",
    "pools",         "accounts", "audit",    "devices",         "kerberos",
    "radius",        "clock",    "subnets",  "restore",         "backup",
    "shared-address"};

inline std::string_view name_of(TroublePart part) {
    return kTroubleParts[static_cast<std::size_t>(part)];
}

inline std::string_view name_of(HealthLevel level) {
    constexpr std::string_view kLevels[] = {"OK", "Impaired", "Down", "Unreachable"};
    return kLevels[static_cast<std::size_t>(level)];
}

struct Trouble {
    TroublePart part = TroublePart::Other;
    HealthLevel level = HealthLevel::Impaired;
    /// In Leasehold's own words, because gossip carries it without encryption.
    std::string text;
    /// What a database, a receiver or a program has said. It may repeat a secret, so gossip omits
    /// it.
    std::string detail = {};
    bool operator==(const Trouble&) const = default;

    std::string full_text() const { return detail.empty() ? text : text + ": " + detail; }
};

}  // namespace leasehold
