#pragma once
// The commands `user …` and `audit retention`. They need no frontend, so they can add the first
// account, and reset a lost password.

#include <ostream>

#include "admin/command/options.h"

namespace leasehold {

int user_add(const AdminOptions& options, std::ostream& out, std::ostream& error);
int user_password(const AdminOptions& options, std::ostream& out, std::ostream& error);
int user_role(const AdminOptions& options, std::ostream& out, std::ostream& error);
int user_remove(const AdminOptions& options, std::ostream& out, std::ostream& error);
int user_list(const AdminOptions& options, std::ostream& out, std::ostream& error);
int audit_retention(const AdminOptions& options, std::ostream& out, std::ostream& error);

}  // namespace leasehold
