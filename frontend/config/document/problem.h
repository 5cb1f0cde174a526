#pragma once
// What reading a configuration gives back of it, and what it needs: problems, and somebody who
// reads files.

#include <functional>
#include <string>

#include "base/result.h"

namespace leasehold {

struct ConfigProblem {
    std::string file;
    int line = 0;      ///< from 1; 0: the file as a whole
    std::string path;  ///< Dhcp4/subnet4[0]/pools[1]/pool
    std::string message;
    bool is_warning = false;       ///< a note that the log shows with the severity WARN
    bool is_of_object = false;     ///< `file` is an ObjectKey::text()
    std::string other_place = {};  ///< the second place of a conflict, which the message names
    bool operator==(const ConfigProblem&) const = default;
    /// "kea-dhcp4.conf:12: Dhcp4/subnet4[0]/pools[1]/pool: …"
    std::string text() const;
};

/// How included files and password files are read; the tests have their own.
using ReadFile = std::function<Result<std::string>(const std::string& path)>;
/// Decides whether a file may be read. The error says why not.
using FileCheck = std::function<Result<void>(const std::string& path)>;

}  // namespace leasehold
