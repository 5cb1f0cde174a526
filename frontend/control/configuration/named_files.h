#pragma once
// The files that a configuration names. The sender of a command may be on another host, so a
// configuration that comes by a command may name files only in a few folders. It may keep or remove
// the programs in use, but not add or change one (named_programs.h).

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "config/document/tree.h"

namespace leasehold {

struct NamedFile {
    enum class Use : std::uint8_t { Read, Output, Database, Program, Kerberos };

    std::string keyword, name;
    Use use = Use::Read;
    std::string directory = {};      ///< from `authentication`: the folder for a relative name
    std::string fixed_use = {};      ///< see fixed_use_of(); empty for most files
    bool is_of_http_client = false;  ///< a webhook, or single sign-on

    std::string path() const {
        return directory.empty() || name.starts_with('/') ? name : directory + "/" + name;
    }
};

/// `root` is a configuration or a part of one, which need not be valid.
std::vector<NamedFile> named_files(const ConfigNode& root);

/// The files that a configuration from a command may name: those in the folders of Kea and
/// Leasehold, and those that the configuration in use already reads or writes in the same way.
class AllowedFiles {
  public:
    /// `own_folders`: further folders to write in, each with a "/" at its end.
    AllowedFiles(const std::vector<NamedFile>& in_use, std::vector<std::string> own_folders);

    /// The error names the first file that is not allowed, and its keyword.
    Result<void> check(const ConfigNode& root) const;
    /// The same check for ConfigTree::may_read.
    FileCheck for_loader() const;
    /// Replaces the refused files that loading would open, so that config-test can check the rest
    /// without revealing anything about them.
    void avoid_refused(ConfigNode& root) const;

  private:
    bool allows(const NamedFile& file) const;

    std::vector<std::string> own_folders_;
    std::set<std::pair<std::string, bool>> in_use_;  ///< a path, and whether it is only read
    std::multiset<std::string> fixed_uses_;
};

}  // namespace leasehold
