#pragma once
// leasehold-admin after-restore: a database restored from a backup lacks what was acknowledged
// after the backup was made. For as long as such a lease can last, nobody is given an address or
// prefix that another client may still use. restore_plan.h decides what to write.

#include <ostream>

#include "admin/command/options.h"

namespace leasehold {

int after_restore(const AdminOptions& options, std::ostream& out, std::ostream& error);

}  // namespace leasehold
