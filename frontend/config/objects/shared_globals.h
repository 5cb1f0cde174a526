#pragma once
// The global settings that the database may hold: those that clients notice. All others stay in
// each frontend's file, so that no revision can name a program, path, socket or password.

#include <string_view>

#include "codec/family.h"

namespace leasehold {

/// `name` is a keyword of Dhcp4 or Dhcp6, or "map.keyword" for one inside a map, as in Kea.
bool is_shared_global(Family family, std::string_view name);
/// True for a map whose keywords are separate globals, such as `compatibility`.
bool has_shared_globals(Family family, std::string_view map);

}  // namespace leasehold
