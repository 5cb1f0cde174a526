#pragma once
// The id of a log line, by which people and tools find it. Ids are Kea's where it has one. An id
// without a row in log_rows.h does not compile.

#include <string_view>

#include "codec/family.h"
#include "server/observer/log_rows.h"

namespace leasehold {

class LogId {
  public:
    constexpr LogId() = default;
    consteval LogId(const char* id) : text_(id) {
        for (const LogRow& row : kLogRows) {
            if (row.id == text_) return;
        }
        add_this_id_to_log_rows();
    }
    /// For tests, and for ids from lower floors, which a test checks. `id` must outlive the result.
    static constexpr LogId unchecked(std::string_view id) {
        LogId result;
        result.text_ = id;
        return result;
    }

    constexpr std::string_view text() const { return text_; }

  private:
    /// Not constexpr, so the compiler stops at the call and prints this name.
    static void add_this_id_to_log_rows() {}

    std::string_view text_;
};

/// The id of DHCPv4's line, or what DHCPv6 has in its place.
LogId log_id(Family family, LogId id);

}  // namespace leasehold
