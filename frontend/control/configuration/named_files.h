#pragma once
// The files that a configuration names. The sender of a command may be on another host, so a
// configuration that comes by a command may name files only in a few folders.

#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "control/envelope.h"

namespace leasehold {

struct NamedFile {
    enum class Use : std::uint8_t { Read, Output, Database };

    std::string keyword, name;
    Use use = Use::Read;
    std::string directory = {};  ///< of `authentication`, where a relative name is read

    std::string path() const {
        return directory.empty() || name.starts_with('/') ? name : directory + "/" + name;
    }
};

/// `document` is a configuration or a part of one, which need not be valid.
std::vector<NamedFile> named_files(const Json& document);

/// Error: a file outside the folders of Kea and Leasehold, which the configuration in use does not
/// name for the same use, reading or writing. Says which, and under which keyword.
Result<void> check_named_files(const Json& document, const Json& in_use,
                               const std::vector<std::string>& own_folders = {});

/// Replaces the files that check_named_files() refuses and that loading would open, so that
/// config-test can check the rest without revealing anything about them.
void avoid_refused_files(Json& document, const Json& in_use,
                         const std::vector<std::string>& own_folders = {});

}  // namespace leasehold
