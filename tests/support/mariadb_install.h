#pragma once
// The server of MariaDB that tests run, and the data folder that it starts from.

#include <string>

namespace leasehold::test {

/// MariaDB's, or that of MySQL in the folder that LEASEHOLD_MYSQL names (`./dev test mysql`).
std::string mariadb_program();
/// Where its clients are too.
std::string mariadb_folder();
bool is_mysql();
/// The tables of its status: "GLOBAL_STATUS", "SESSION_STATUS".
std::string mariadb_table(const std::string& name);

/// Makes a new data folder that belongs to the user mysql. The installer runs once in a program,
/// and each folder is a copy of its result. Stops the program if it fails.
void install_mariadb(const std::string& data);

}  // namespace leasehold::test
