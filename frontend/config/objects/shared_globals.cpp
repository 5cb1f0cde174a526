#include "config/objects/shared_globals.h"

#include <algorithm>

#include "config/keywords/keywords.h"

namespace leasehold {
namespace {

/// Every keyword that subnets inherit is shared. So are these. A new keyword stays in the file
/// unless it is listed.
constexpr std::string_view kOtherGlobals[] = {"allow-address-registration",
                                              "decline-probation-period",
                                              "early-global-reservations-lookup",
                                              "echo-client-id",
                                              "host-reservation-identifiers",
                                              "ip-reservations-unique",
                                              "mac-sources",
                                              "max-declines-per-hour",
                                              "max-leases-per-client",
                                              "relay-supplied-options",
                                              "reservations-lookup-first",
                                              "serve-during-outage",
                                              "stash-agent-options"};
/// Keywords of subnets and of the server that are objects of other kinds.
constexpr std::string_view kObjectLists[] = {"option-data", "reservations", "client-classes"};

constexpr std::string_view kSharedMaps[] = {
    "compatibility", "dhcp-ddns", "expired-leases-processing", "sanity-checks", "server-id"};
/// The keywords of dhcp-ddns that name a file or a socket.
constexpr std::string_view kDdnsOfFile[] = {"config-file", "sender-ip", "sender-port", "server-ip",
                                            "server-port"};

const Keyword* global_keyword(Family family, std::string_view name) {
    return find_keyword(family == Family::V4 ? Scope::Dhcp4 : Scope::Dhcp6, name);
}

}  // namespace

bool has_shared_globals(Family family, std::string_view map) {
    return std::ranges::count(kSharedMaps, map) > 0 && global_keyword(family, map) != nullptr;
}

bool is_shared_global(Family family, std::string_view name) {
    if (const std::size_t dot = name.find('.'); dot != std::string_view::npos) {
        const std::string_view map = name.substr(0, dot), key = name.substr(dot + 1);
        return has_shared_globals(family, map) && std::ranges::count(kDdnsOfFile, key) == 0 &&
               find_keyword(global_keyword(family, map)->inside, key) != nullptr;
    }
    if (name == "user-context" || name == "comment") return true;
    if (global_keyword(family, name) == nullptr || std::ranges::count(kObjectLists, name) > 0) {
        return false;
    }
    return std::ranges::count(kOtherGlobals, name) > 0 ||
           find_keyword(family == Family::V4 ? Scope::Subnet4 : Scope::Subnet6, name) != nullptr;
}

}  // namespace leasehold
