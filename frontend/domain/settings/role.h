#pragma once
// The roles of the control API. Each role includes the rights of those before it.

#include <cstdint>
#include <string_view>

namespace leasehold {

enum class Role : std::uint8_t {
    ReadOnly,  ///< sees everything except passwords
    Operator,  ///< changes leases and reservations, and which frontends serve
    Admin,     ///< changes the configuration, and stops the frontend
};
inline constexpr std::string_view kRoleNames[] = {"read-only", "operator", "admin"};

constexpr std::string_view name_of(Role role) { return kRoleNames[static_cast<std::size_t>(role)]; }

}  // namespace leasehold
