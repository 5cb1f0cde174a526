#pragma once
// The programs that a configuration names, and the other files whose use a command may keep but not
// change: the socket of packet-hook, and secrets that are sent to another host.

#include <optional>
#include <string>
#include <string_view>

#include "config/document/tree.h"
#include "config/keywords/keywords.h"
#include "domain/configs.h"

namespace leasehold {

/// Where a map stands in a configuration.
struct MapPlace {
    std::string_view section = {};  ///< such as Dhcp4
    std::string_view keyword = {};  ///< of the map, or of the list that contains it
    std::string_view library = {};  ///< within an entry of hooks-libraries, such as "legal_log"
};

/// The place of the value under `keyword` in `map`.
MapPlace place_within(const ConfigNode& map, const MapPlace& place, std::string_view keyword);

/// The row by which `keyword` names a file or a program here, or nullptr. The tree may be unchecked
/// or only a part, so files that are read or written count in any map.
const Keyword* file_keyword(const MapPlace& place, std::string_view keyword);

/// For a program or a secret that leaves the host: a text with everything in `map` that decides how
/// it is used, such as the arguments or the URL. Nothing for all other files.
std::optional<std::string> fixed_use_of(const ConfigNode& map, const MapPlace& place,
                                        std::string_view keyword);

/// For an entry of DhcpDdns/hooks-libraries that sets up GSS-TSIG: a text with everything that
/// decides whose Kerberos tickets are sent, and where. Nothing for other libraries.
std::optional<std::string> fixed_use_of_kerberos(const ConfigNode& hook);
/// True if `wanted` would send Kerberos tickets that `running` does not.
bool has_new_gss_peers(const Configs& wanted, const Configs& running);
inline constexpr std::string_view kKerberosByCommand =
    "a command may not add or change the credentials, principals or servers of GSS-TSIG: write "
    "this into the configuration's file, and send config-reload";

}  // namespace leasehold
