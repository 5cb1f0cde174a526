#pragma once
// The log lines that count as events of the cluster, each with a title in plain words. Every role
// may read them, so the table omits lines that could quote a configuration or a command.

#include <string_view>

namespace leasehold {

/// The result is empty if the line is no event.
std::string_view event_title(std::string_view id);

}  // namespace leasehold
