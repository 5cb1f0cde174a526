#pragma once
// clock confirm: an operator's word that the database's clock is right after a jump
// (docs/operate/failures.md).

#include <ostream>

#include "admin/command/options.h"

namespace leasehold {

int clock_confirm(const AdminOptions& options, std::ostream& out, std::ostream& error);

}  // namespace leasehold
