#include "control/configuration/named_files.h"

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace leasehold {
namespace {

/// Those that a frontend writes or listens in; a name without a folder is in one of them.
constexpr std::string_view kWritten[] = {
    "/run/kea/",           "/run/leasehold/", "/var/run/kea/",       "/var/lib/kea/",
    "/var/lib/leasehold/", "/var/log/kea/",   "/var/log/leasehold/",
};
/// Those that it reads certificates and passwords from.
constexpr std::string_view kRead[] = {"/etc/kea/", "/etc/leasehold/", "/etc/ssl/"};

constexpr std::string_view kWritingKeywords[] = {"output", "name", "socket-name"};
constexpr std::string_view kReadingKeywords[] = {"trust-anchor", "directory"};

bool is_in(auto& folders, std::string_view path) {
    return std::ranges::any_of(folders,
                               [&](std::string_view folder) { return path.starts_with(folder); });
}

/// `in_directory`: a `directory` says where relative names are read. Without one they are read in
/// the working folder, which is / for a service.
bool is_strange(const std::string& name, bool writes, bool in_directory) {
    if (name.empty()) return false;
    const std::string path = name + "/";
    if (path.starts_with("../") || path.find("/../") != std::string::npos) return true;
    if (!path.starts_with('/')) return !writes && !in_directory;
    return !is_in(kWritten, path) && (writes || !is_in(kRead, path));
}

/// A file's name and whether it is written, with the keyword that names it.
using StrangeFiles = std::map<std::pair<std::string, bool>, std::string>;

void find_strange_files(const Json& json, bool in_directory, StrangeFiles& found) {
    const auto directory = json.find("directory");
    const bool has_directory = directory != json.end() && directory->is_string() &&
                               !directory->get_ref<const std::string&>().empty();
    for (const auto& [keyword, value] : json.items()) {
        if (value.is_structured() && keyword != "user-context") {
            find_strange_files(value, in_directory || (has_directory && keyword == "clients"),
                               found);
        }
        if (!value.is_string()) continue;
        const bool writes = std::ranges::count(kWritingKeywords, keyword) > 0;
        const bool reads =
            keyword.ends_with("-file") || std::ranges::count(kReadingKeywords, keyword) > 0;
        const auto& name = value.get_ref<const std::string&>();
        if ((writes || reads) && is_strange(name, writes, in_directory))
            found[{name, writes}] = keyword;
    }
}

}  // namespace

Result<void> check_named_files(const Json& document, const Json& in_use) {
    StrangeFiles wanted, known;
    find_strange_files(document, false, wanted);
    find_strange_files(in_use, false, known);
    std::erase_if(wanted, [&](const auto& one) { return known.contains(one.first); });
    if (wanted.empty()) return {};
    const auto& [file, keyword] = *wanted.begin();
    return fail("'" + keyword + "': a command may not name the file '" + file.first +
                "': " + (file.first.starts_with('/') ? "move it to" : "give its full path in") +
                " the folders of Kea or Leasehold, or name it in the configuration's file and send "
                "config-reload");
}

}  // namespace leasehold
