#pragma once
// The ddns-* settings of one scope: which names the server puts into DNS, and how.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/ip.h"

namespace leasehold {

/// ddns-conflict-resolution-mode. The numbers are stored in the database: only append.
enum class ConflictMode : std::uint8_t {
    CheckWithDhcid,        ///< RFC 4703: a client may change only a name that has its own DHCID
    NoCheckWithDhcid,      ///< the latest client takes the name, whatever is there
    CheckExistsWithDhcid,  ///< a client may take a name with any DHCID, unless a live lease has it
    NoCheckWithoutDhcid,   ///< it may take any name that no live lease has; no DHCID records
};
inline constexpr std::string_view kConflictModeNames[] = {
    "check-with-dhcid", "no-check-with-dhcid", "check-exists-with-dhcid", "no-check-without-dhcid"};

/// ddns-replace-client-name: when the server generates a name instead of using the client's.
enum class ReplaceName : std::uint8_t { Never, Always, WhenPresent, WhenNotPresent };

/// The default of ddns-ttl-min, in seconds (RFC 4702 §5).
inline constexpr std::uint32_t kDdnsTtlMin = 600;

struct DdnsRules {
    /// Both dhcp-ddns/enable-updates and ddns-send-updates are true.
    bool send_updates = false;
    bool override_no_update = false;
    bool override_client_update = false;
    ReplaceName replace_name = ReplaceName::Never;
    std::string generated_prefix = "myhost";
    bool update_on_renew = false;
    bool publishes_reservations = false;  ///< ddns-publish-reservations
    ConflictMode conflict_mode = ConflictMode::CheckWithDhcid;
    std::optional<std::uint32_t> ttl = {}, ttl_min = {}, ttl_max = {};
    std::optional<double> ttl_percent = {};
    /// ddns-reverse-zone, in lower case and without a dot at its end. Empty: the usual one.
    std::string reverse_zone = {};

    /// The TTL of the records of a lease with this lifetime, in seconds.
    std::uint32_t ttl_for(std::uint32_t valid_lifetime) const;
    bool operator==(const DdnsRules&) const = default;
};

/// dhcp-ddns. Without a section DhcpDdns, the keeper hands its requests to the kea-dhcp-ddns at
/// this address.
struct DhcpDdnsClient {
    bool enable_updates = false;
    Ip server_address = Ip::v4(0x7f000001);
    std::uint16_t server_port = 53001;
    std::optional<Ip> sender_address = {};  ///< nullopt: the system chooses
    std::uint16_t sender_port = 0;
    bool operator==(const DhcpDdnsClient&) const = default;
};

}  // namespace leasehold
