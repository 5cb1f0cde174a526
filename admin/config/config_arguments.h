#pragma once
// Turns the arguments that the `config` commands share into stores, files and numbers.

#include <memory>
#include <optional>
#include <ostream>
#include <string>

#include "admin/command/options.h"
#include "admin/config/config_file.h"
#include "store/revisions/history.h"

namespace leasehold {

/// Fails unless the database has this release's schema.
Result<std::unique_ptr<ConfigStore>> open_config_store(const AdminOptions& options);

/// nullopt: the word is not a number.
std::optional<std::uint64_t> revision_number(const std::string& word);
/// The revision that the only operand names; nullopt: there is no operand.
Result<std::optional<std::uint64_t>> revision_operand(const AdminOptions& options);

/// --tag, or "all".
Result<std::string> chosen_tag(const AdminOptions& options);
/// False if -4 or -6 excludes the family.
bool is_chosen(const AdminOptions& options, Family family);
/// Removes the objects of a family that -4 or -6 excludes.
ConfigObjects of_chosen_families(const AdminOptions& options, ConfigObjects objects);

/// The file of --config. Without that option it is empty.
Result<ConfigFile> read_frontend_file(const AdminOptions& options);

/// True if --from-type names Kea's database.
bool reads_from_kea(const AdminOptions& options);
Result<WantedObjects> read_from_kea(const AdminOptions& options, const ConfigFile& frontend_file);

void print_warning(std::ostream& error, const std::string& text);
/// Prints the error, if there is one.
int exit_code_of(const Result<void>& result, std::ostream& out, std::ostream& error);

}  // namespace leasehold
