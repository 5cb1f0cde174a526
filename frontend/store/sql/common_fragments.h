#pragma once
// The fragments that any statement may use (statement.h).

#include "store/sql/statement.h"

namespace leasehold {

std::span<const statements::Fragment> common_fragments();

/// The fragments that list columns. Any other name stops the process.
std::string computed_fragment(std::string_view name, std::string_view argument);

}  // namespace leasehold
