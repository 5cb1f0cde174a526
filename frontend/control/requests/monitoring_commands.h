#pragma once
// The commands that any host may send to a socket that has neither users nor a `role`. They change
// nothing, and show no lease, client or configuration. A new command is refused there by default.
// So is cluster-status, which quotes the errors of receivers and programs.

#include <algorithm>
#include <string_view>

namespace leasehold {

inline bool is_for_monitors(std::string_view command) {
    static constexpr std::string_view kNames[] = {
        "ha-heartbeat",  "list-commands",     "stat-lease4-get",          "stat-lease6-get",
        "statistic-get", "statistic-get-all", "statistic-global-get-all", "status-get",
        "version-get"};
    return std::ranges::contains(kNames, command);
}

inline constexpr auto kOnlyForMonitors =
    "this socket asks other hosts for no password, so it shows only status and statistics: give a "
    "control socket at this port an 'authentication' or a 'role', or a peer's url a "
    "'basic-auth-user'";

}  // namespace leasehold
