#pragma once
// loggers: which lines the frontend logs, and where.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "domain/settings/log_severity.h"

namespace leasehold {

/// One of output-options, with Kea's defaults.
struct LogOutputConfig {
    std::string output;                 ///< stdout, stderr, syslog, syslog:FACILITY or a file name
    std::string pattern = {};           ///< Kea's pattern; empty: the default
    std::uint32_t size_max = 10240000;  ///< maxsize: a larger file is rotated; 0: never rotate
    std::uint32_t versions_max = 1;     ///< maxver: how many rotated files are kept
    bool flush = true;                  ///< write every line at once
    bool operator==(const LogOutputConfig&) const = default;
};

/// A logger without a severity or outputs inherits those of the root logger, such as kea-dhcp4.
struct LoggerConfig {
    std::string name;  ///< kea-dhcp4, kea-dhcp4.leases …
    std::optional<LogSeverity> severity;
    unsigned debug_level = 0;
    std::vector<LogOutputConfig> outputs;
    bool operator==(const LoggerConfig&) const = default;
};

}  // namespace leasehold
