#pragma once
// Files of leases that were given to the wrong import, or that no import reads.

#include <string>
#include <string_view>

#include "admin/import/input_file.h"

namespace leasehold {

/// Says which server wrote the file, which line shows that, and what to do. Empty if the file is
/// of an unknown kind, or of the kind that `import` (such as "kea-csv") reads.
std::string foreign_leases(const InputFile& file, std::string_view import);

}  // namespace leasehold
