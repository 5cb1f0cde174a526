#include "control/configuration/named_files.h"

#include <algorithm>
#include <optional>
#include <set>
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

constexpr std::string_view kDatabases[] = {"lease-database", "hosts-database", "hosts-databases"};

bool is_in(auto& folders, std::string_view path) {
    return std::ranges::any_of(folders,
                               [&](std::string_view folder) { return path.starts_with(folder); });
}

/// Without a `directory`, a relative name is read in the working folder, which is / for a service.
bool is_outside(const NamedFile& file, const std::vector<std::string>& own_folders) {
    const bool writes = file.use != NamedFile::Use::Read;
    const std::string path = file.name + "/";
    if (path.starts_with("../") || path.find("/../") != std::string::npos) return true;
    if (!path.starts_with('/')) return !writes && file.directory.empty();
    if (writes && is_in(own_folders, path)) return false;
    return !is_in(kWritten, path) && (writes || !is_in(kRead, path));
}

/// `parent`: the keyword of the map that has this one.
std::optional<NamedFile::Use> use_of(std::string_view keyword, std::string_view parent) {
    if (keyword == "output" || keyword == "socket-name") return NamedFile::Use::Output;
    if (keyword == "name" && std::ranges::count(kDatabases, parent) > 0) {
        return NamedFile::Use::Database;
    }
    if (keyword.ends_with("-file") || keyword == "trust-anchor" || keyword == "directory") {
        return NamedFile::Use::Read;
    }
    return std::nullopt;
}

/// Calls visit(map, file) for each file. `visit` may change that map.
template <class Document, class Visit>
void visit_files(Document& json, std::string_view parent, const std::string& directory,
                 const Visit& visit) {
    const auto own = json.find("directory");
    const bool has_directory = own != json.end() && own->is_string();
    std::vector<NamedFile> files;
    for (auto item = json.begin(); json.is_structured() && item != json.end(); ++item) {
        if (json.is_array()) {
            visit_files(*item, parent, directory, visit);
            continue;
        }
        const std::string& keyword = item.key();
        if (item->is_structured() && keyword != "user-context") {
            const bool inside = has_directory && keyword == "clients";
            visit_files(*item, keyword, inside ? own->template get<std::string>() : directory,
                        visit);
        }
        const auto use = item->is_string() ? use_of(keyword, parent) : std::nullopt;
        if (!use || *item == "") continue;
        files.push_back({keyword, item->template get<std::string>(), *use, directory});
    }
    for (const NamedFile& file : files) visit(json, file);
}

/// A command may name files in the folders above, and the files of the configuration in use.
class AllowedFiles {
  public:
    AllowedFiles(const Json& in_use, std::vector<std::string> own_folders)
        : own_folders_(std::move(own_folders)) {
        for (const NamedFile& file : named_files(in_use)) known_.insert(key_of(file));
    }

    bool has(const NamedFile& file) const {
        if (file.path() != file.name && !has({"directory", file.directory})) return false;
        return !is_outside(file, own_folders_) || known_.contains(key_of(file));
    }

  private:
    static std::pair<std::string, bool> key_of(const NamedFile& file) {
        return {file.path(), file.use == NamedFile::Use::Read};
    }

    std::vector<std::string> own_folders_;
    std::set<std::pair<std::string, bool>> known_;
};

void avoid_file(Json& map, const NamedFile& file) {
    constexpr auto kStandIn = "not-opened";
    const std::string& keyword = file.keyword;
    const bool of_password = keyword.ends_with("password-file");
    if (!of_password && !keyword.ends_with("user-file")) {
        map[keyword] = kStandIn;
        return;
    }
    map.erase(keyword);
    map[keyword.substr(0, keyword.rfind('-'))] = kStandIn;
    // A password file may name the user too.
    const std::string user = keyword.starts_with("basic-auth-") ? "basic-auth-user" : "user";
    if (of_password && !map.contains(user + "-file")) map.emplace(user, kStandIn);
}

}  // namespace

std::vector<NamedFile> named_files(const Json& document) {
    std::vector<NamedFile> files;
    visit_files(document, "", "",
                [&](const Json&, const NamedFile& file) { files.push_back(file); });
    return files;
}

Result<void> check_named_files(const Json& document, const Json& in_use,
                               const std::vector<std::string>& own_folders) {
    const AllowedFiles allowed(in_use, own_folders);
    for (const NamedFile& file : named_files(document)) {
        if (allowed.has(file)) continue;
        return fail(
            "'" + file.keyword + "': a command may not name the file '" + file.path() +
            "': " + (file.path().starts_with('/') ? "move it to" : "give its full path in") +
            " the folders of Kea or Leasehold, or name it in the configuration's file and "
            "send config-reload");
    }
    return {};
}

void avoid_refused_files(Json& document, const Json& in_use,
                         const std::vector<std::string>& own_folders) {
    const AllowedFiles allowed(in_use, own_folders);
    visit_files(document, "", "", [&](Json& map, const NamedFile& file) {
        if (file.use != NamedFile::Use::Output && !allowed.has(file)) avoid_file(map, file);
    });
}

}  // namespace leasehold
