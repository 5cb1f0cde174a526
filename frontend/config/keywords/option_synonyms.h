#pragma once
// The names that other servers give to common options. The option with the nearest spelling is
// often the wrong one: `dns-servers` does not mean `nis-servers`.

#include <string>
#include <string_view>

#include "codec/family.h"

namespace leasehold {

/// Suggests a replacement for an unknown option's name. Empty if the name is no known synonym.
std::string advice_on_option_name(Family family, std::string_view name);

}  // namespace leasehold
