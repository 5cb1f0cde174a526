#pragma once
// Reads a file for `leasehold-admin config`: a configuration in YAML or Kea's JSON, an answer of
// config-get, or an export with all tags. It checks only the keywords that the database can hold,
// and opens none of the files that the others name, so the file need not load on this host.

#include <string>
#include <string_view>

#include "admin/config/wanted.h"
#include "config/document/tree.h"

namespace leasehold {

struct ConfigFile {
    WantedObjects shared;
    ConfigTree whole;  ///< normalised, as check_change() takes a frontend's file
};

/// `name` is for messages and includes. The error lists the first problems, each with its line.
Result<ConfigFile> parse_config_file(std::string_view text, const std::string& name,
                                     const ReadFile& read_file);
/// "-" reads the standard input.
Result<ConfigFile> read_config_file(const std::string& path);

}  // namespace leasehold
