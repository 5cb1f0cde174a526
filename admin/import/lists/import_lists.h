#pragma once
// The commands `import dnsmasq-leases` and `import windows-leases`.

#include <ostream>

#include "admin/command/options.h"

namespace leasehold {

int import_dnsmasq_leases(const AdminOptions& options, std::ostream& out, std::ostream& error);
int import_windows_leases(const AdminOptions& options, std::ostream& out, std::ostream& error);

}  // namespace leasehold
