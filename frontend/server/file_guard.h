#pragma once
// Keeps a frontend from writing over files of another kind: its databases and their journals, its
// keys, certificates and password files, its configuration and what that includes. Two names are
// one file if a link or an inode joins them. Changes nothing; for any thread.
//
// A live SQLite file must not even be opened: closing any descriptor of it releases the locks of
// this process, and the next program that opens the database may then delete its journal.

#include <string>

#include "base/result.h"
#include "config/document/tree.h"
#include "domain/configs.h"

namespace leasehold {

/// Error: a log, socket or database of `configs` is a file that they use for something else.
/// `config_file`: where a reload reads, here and below.
Result<void> check_own_files(const Configs& configs, const std::string& config_file);

/// Comes before a command's configuration is loaded. Error: loading would open a file of a running
/// database.
Result<void> check_files_to_read(const ConfigNode& root, const Configs& running);
/// Reads files while it is loaded, except those of a running database. check_files_to_read() cannot
/// see the files that a dhcp-ddns/config-file includes or names.
ReadFile reader_for_command(const Configs& running);
/// Comes after it is loaded. Error: as check_own_files(), also for the files of `running`; or a new
/// log would write to, or rotate over, a file that is no log.
Result<void> check_files_to_write(const Configs& wanted, const Configs& running,
                                  const std::string& config_file);

/// Error: `path`, or its backup with a ~, is in use or holds something else than a configuration.
Result<void> check_configuration_target(const std::string& path, const Configs& running,
                                        const std::string& config_file);

}  // namespace leasehold
