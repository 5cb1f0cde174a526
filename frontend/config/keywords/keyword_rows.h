#pragma once
// The parts of the keyword table, one per file; config/keywords/keywords.h is what everybody else
// uses.

#include <span>

#include "config/keywords/keywords.h"

namespace leasehold {

/// For KeywordDefault::shown_in.
constexpr Scopes kShown = Scopes::all(), kShownGlobally = Scope::Dhcp4 | Scope::Dhcp6;

std::span<const Keyword> keyword_rows4();
std::span<const Keyword> keyword_rows6();
/// Databases, sockets, loggers, D2: what both families share.
std::span<const Keyword> keyword_rows_common();
std::span<const Keyword> keyword_rows_hooks();
std::span<const Keyword> keyword_rows_radius();

}  // namespace leasehold
