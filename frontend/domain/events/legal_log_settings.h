#pragma once
// The parameters of the library legal_log. Its delivery and backlog are in SubscriberSettings.

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "domain/expression.h"
#include "domain/settings/database_settings.h"

namespace leasehold {

struct LegalLogSettings {
    enum class Type : std::uint8_t {
        File,
        Syslog,
        Database,
        Unusable,  ///< `problem` says why; the entries wait in the backlog
    };
    enum class TimeUnit : std::uint8_t { Second, Day, Month, Year };
    static constexpr const char* kStandardTimestamp = "%Y-%m-%d %H:%M:%S %Z";

    Type type = Type::File;
    /// A mistake in the parameters, which impairs the frontend's health. Empty if there is none.
    std::string problem = {};

    /// request-parser-format and response-parser-format. Either replaces the standard entry.
    std::optional<Expression> request_format = std::nullopt, response_format = std::nullopt;
    std::string timestamp_format = kStandardTimestamp;
    bool marks_continuation = false;
    std::set<std::uint32_t> unlogged_subnets = {};  ///< those with `legal-logging: false`

    // Type::File
    std::string folder = {};  ///< the full name
    std::string base_name = "kea-legal";
    TimeUnit unit = TimeUnit::Day;
    std::uint32_t count = 1;  ///< a file covers so many units; 0: it is never rotated
    std::string prerotate = {}, postrotate = {};  ///< full names; empty: none

    // Type::Syslog
    unsigned facility = 16;  ///< as in RFC 5424 §6.2.1; 16 is local0
    std::string syslog_socket = "/dev/log";

    DatabaseConfig database = {};  ///< Type::Database: one with Kea's table `logs`
};

}  // namespace leasehold
