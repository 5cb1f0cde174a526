#include "control/configuration/named_files.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

namespace leasehold {
namespace {

/// The folders for logs, sockets and databases. A name without a folder ends up in one of them.
constexpr std::string_view kWritten[] = {
    "/run/kea/",           "/run/leasehold/", "/var/run/kea/",       "/var/lib/kea/",
    "/var/lib/leasehold/", "/var/log/kea/",   "/var/log/leasehold/",
};
/// The folders for certificates and password files.
constexpr std::string_view kRead[] = {"/etc/kea/", "/etc/leasehold/", "/etc/ssl/"};

constexpr std::string_view kDatabases[] = {"lease-database", "hosts-database", "hosts-databases",
                                           "config-databases"};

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

/// `parent` is the keyword of the map that contains `keyword`.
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
template <class Node, class Visit>
void visit_files(Node& node, std::string_view parent, const std::string& directory,
                 const Visit& visit) {
    if (node.kind == NodeKind::List) {
        for (Node& item : node.children) visit_files(item, parent, directory, visit);
    }
    std::vector<NamedFile> files;
    for (std::size_t i = 0; i < node.keys.size(); ++i) {
        const std::string& keyword = node.keys[i];
        Node& value = node.children[i];
        // The logs, sockets and libraries in this section are for kea-dhcp-ddns.
        if (parent == "DhcpDdns" && keyword != "tsig-keys") continue;
        if (!value.children.empty() && keyword != "user-context") {
            const bool inside = keyword == "clients" && node.has("directory");
            visit_files(value, keyword, inside ? std::string(node.text_at("directory")) : directory,
                        visit);
        }
        const auto use = value.kind == NodeKind::Quoted ? use_of(keyword, parent) : std::nullopt;
        if (use && !value.text.empty()) files.push_back({keyword, value.text, *use, directory});
    }
    for (const NamedFile& file : files) visit(node, file);
}

std::pair<std::string, bool> path_and_access(const NamedFile& file) {
    return {file.path(), file.use == NamedFile::Use::Read};
}

void avoid_file(ConfigNode& map, const NamedFile& file) {
    const ConfigNode stand_in{NodeKind::Quoted, map.origin, "not-opened"};
    const std::string& keyword = file.keyword;
    if (keyword == "config-file") return map.erase(keyword);
    if (keyword == "secret-file") {
        map.erase(keyword);
        map.set("secret", {NodeKind::Quoted, map.origin, "AAAA"});  // any valid base64
        return;
    }
    const bool of_password = keyword.ends_with("password-file");
    if (!of_password && !keyword.ends_with("user-file")) {
        map.set(keyword, stand_in);
        return;
    }
    map.erase(keyword);
    map.set(keyword.substr(0, keyword.rfind('-')), stand_in);
    // A password file may name the user too.
    const std::string user = keyword.starts_with("basic-auth-") ? "basic-auth-user" : "user";
    if (of_password && !map.has(user + "-file") && !map.has(user)) map.set(user, stand_in);
}

std::string refusal_of(const std::string& path) {
    return "a command may not name the file '" + path +
           "': " + (path.starts_with('/') ? "move it to" : "give its full path in") +
           " the folders of Kea or Leasehold, or name it in the configuration's file and "
           "send config-reload";
}

}  // namespace

std::vector<NamedFile> named_files(const ConfigNode& root) {
    std::vector<NamedFile> files;
    visit_files(root, "", "",
                [&](const ConfigNode&, const NamedFile& file) { files.push_back(file); });
    return files;
}

AllowedFiles::AllowedFiles(const std::vector<NamedFile>& in_use,
                           std::vector<std::string> own_folders)
    : own_folders_(std::move(own_folders)) {
    for (const NamedFile& file : in_use) in_use_.insert(path_and_access(file));
}

bool AllowedFiles::allows(const NamedFile& file) const {
    if (file.path() != file.name && !allows({"directory", file.directory})) return false;
    return !is_outside(file, own_folders_) || in_use_.contains(path_and_access(file));
}

Result<void> AllowedFiles::check(const ConfigNode& root) const {
    for (const NamedFile& file : named_files(root)) {
        if (!allows(file)) return fail("'" + file.keyword + "': " + refusal_of(file.path()));
    }
    return {};
}

FileCheck AllowedFiles::for_loader() const {
    return [files = *this](const std::string& path) -> Result<void> {
        if (files.allows({"config-file", path})) return {};
        return fail(refusal_of(path));
    };
}

void AllowedFiles::avoid_refused(ConfigNode& root) const {
    visit_files(root, "", "", [&](ConfigNode& map, const NamedFile& file) {
        if (file.use != NamedFile::Use::Output && !allows(file)) avoid_file(map, file);
    });
}

}  // namespace leasehold
