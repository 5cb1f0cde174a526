#include "tests/support/mariadb_install.h"

#include <cctype>
#include <cstdlib>

#include "tests/support/private_process.h"
#include "tests/support/scratch_folder.h"

namespace leasehold::test {
namespace {

/// Temporary files go to `beside`, because a server that starts removes those in a shared folder.
std::vector<std::string> install_command(const std::string& data, const std::string& beside) {
    if (is_mysql()) {
        return {mariadb_program(), "--no-defaults", "--initialize-insecure", "--datadir=" + data,
                "--tmpdir=" + beside};
    }
    return {"/usr/bin/mariadb-install-db",
            "--no-defaults",
            "--datadir=" + data,
            "--tmpdir=" + beside,
            "--auth-root-authentication-method=normal",
            "--skip-test-db"};
}

}  // namespace

std::string mariadb_folder() {
    const char* const mysql = std::getenv("LEASEHOLD_MYSQL");
    return mysql == nullptr ? "/usr/sbin" : std::string(mysql) + "/bin";
}

std::string mariadb_program() { return mariadb_folder() + (is_mysql() ? "/mysqld" : "/mariadbd"); }

bool is_mysql() { return std::getenv("LEASEHOLD_MYSQL") != nullptr; }

std::string mariadb_table(const std::string& name) {
    if (!is_mysql()) return "information_schema." + name;
    std::string lower = name;
    for (char& c : lower) c = static_cast<char>(std::tolower(c));
    return "performance_schema." + lower;
}

void install_mariadb(const std::string& data) {
    static const ScratchFolder kFolder;
    const std::string log = kFolder.path() + "/log";
    static const std::string kOriginal = [&] {
        std::string original = kFolder.path() + "/data";
        give_to("mysql", kFolder.path());
        run_as("mysql", install_command(original, kFolder.path()), log);
        return original;
    }();
    run_as("mysql", {"/usr/bin/cp", "--archive", "--sparse=always", kOriginal, data}, log);
}

}  // namespace leasehold::test
