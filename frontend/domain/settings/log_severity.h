#pragma once
// Kea's log severities. They are apart from log_settings.h, which code that only logs does not
// need.

#include <cstdint>

namespace leasehold {

enum class LogSeverity : std::uint8_t { None, Fatal, Error, Warn, Info, Debug };

}  // namespace leasehold
