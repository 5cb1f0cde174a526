#include "control/configuration/named_files.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "control/configuration/named_programs.h"
#include "domain/dns/gss_settings.h"

namespace leasehold {
namespace {

/// The folders for logs, sockets and databases. A name without a folder ends up in one of them.
constexpr std::string_view kWritten[] = {
    "/run/kea/",           "/run/leasehold/", "/var/run/kea/",       "/var/lib/kea/",
    "/var/lib/leasehold/", "/var/log/kea/",   "/var/log/leasehold/",
};
/// The folders for certificates and password files.
constexpr std::string_view kRead[] = {"/etc/kea/", "/etc/leasehold/", "/etc/ssl/"};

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

std::optional<NamedFile::Use> use_of(const MapPlace& place, std::string_view keyword) {
    if (const Keyword* row = file_keyword(place, keyword)) {
        if (row->has(kRunsProgram)) return NamedFile::Use::Program;
        if (row->has(kOpensDatabase)) return NamedFile::Use::Database;
        return row->has(kWritesFile) ? NamedFile::Use::Output : NamedFile::Use::Read;
    }
    // A library's parameters may have keywords without a row.
    if (keyword.ends_with("-file")) return NamedFile::Use::Read;
    return std::nullopt;
}

/// The part of visit_files() for one entry of DhcpDdns/hooks-libraries.
template <class Node, class Visit>
void visit_kerberos(Node& hook, const Visit& visit) {
    const auto use = fixed_use_of_kerberos(hook);
    if (!use) return;
    const ConfigNode& parameters = *hook.find("parameters");
    std::vector<NamedFile> files{{"parameters", "", NamedFile::Use::Kerberos, "", *use}};
    for (const char* keyword : {"client-keytab", "credentials-cache"}) {
        const std::string path = kerberos_file_of(std::string(parameters.text_at(keyword)));
        if (!path.empty()) files.push_back({keyword, path});
    }
    for (const NamedFile& file : files) visit(hook, file);
}

/// Calls visit(map, file) for each file. `visit` may change that map.
template <class Node, class Visit>
void visit_files(Node& node, const MapPlace& place, const std::string& directory,
                 const Visit& visit) {
    if (node.kind == NodeKind::List) {
        for (Node& item : node.children) visit_files(item, place, directory, visit);
    }
    std::vector<NamedFile> files;
    for (std::size_t i = 0; i < node.keys.size(); ++i) {
        const std::string& keyword = node.keys[i];
        Node& value = node.children[i];
        if (place.keyword == "DhcpDdns" && keyword == "hooks-libraries") {
            for (Node& hook : value.children) visit_kerberos(hook, visit);
        }
        // The logs, sockets and other libraries in this section are for kea-dhcp-ddns.
        if (place.keyword == "DhcpDdns" && keyword != "tsig-keys") continue;
        if (!value.children.empty() && keyword != "user-context") {
            const bool inside = keyword == "clients" && node.has("directory");
            visit_files(value, place_within(node, place, keyword),
                        inside ? std::string(node.text_at("directory")) : directory, visit);
        }
        if (value.kind != NodeKind::Quoted || value.text.empty()) continue;
        const auto use = use_of(place, keyword);
        if (!use) continue;
        files.push_back(
            {keyword, value.text, *use, directory, fixed_use_of(node, place, keyword).value_or(""),
             place.keyword == "event-subscribers" || place.keyword == "openid-connect"});
    }
    for (const NamedFile& file : files) visit(node, file);
}

std::pair<std::string, bool> path_and_access(const NamedFile& file) {
    return {file.path(), file.use == NamedFile::Use::Read};
}

void avoid_file(ConfigNode& map, const NamedFile& file) {
    const ConfigNode stand_in{NodeKind::Quoted, map.origin, "not-opened"};
    const std::string& keyword = file.keyword;
    if (file.use == NamedFile::Use::Kerberos) return map.erase(keyword);
    // A new keytab or cache has already gone with the library's parameters.
    if (!map.has(keyword)) return;
    if (keyword == "config-file" || (keyword == "trust-anchor" && file.is_of_http_client)) {
        return map.erase(keyword);
    }
    if (file.use == NamedFile::Use::Program) {
        map.set(keyword, {NodeKind::Quoted, map.origin, "/bin/false"});
        return;
    }
    if (keyword == "secret-file" || keyword == "client-secret-file") {
        map.erase(keyword);
        map.set(keyword.substr(0, keyword.rfind('-')),
                {NodeKind::Quoted, map.origin, std::string(32, 'A')});  // valid base64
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

std::string refusal_of_fixed(const NamedFile& file) {
    if (file.use == NamedFile::Use::Kerberos) return std::string(kKerberosByCommand);
    return (file.use == NamedFile::Use::Program
                ? "a command may not add or change a program, its arguments or its socket ('"
                : "a command may not send the secret of a file to a new destination ('") +
           file.name + "'): write this into the configuration's file, and send config-reload";
}

}  // namespace

std::vector<NamedFile> named_files(const ConfigNode& root) {
    std::vector<NamedFile> files;
    visit_files(root, {}, "",
                [&](const ConfigNode&, const NamedFile& file) { files.push_back(file); });
    return files;
}

AllowedFiles::AllowedFiles(const std::vector<NamedFile>& in_use,
                           std::vector<std::string> own_folders)
    : own_folders_(std::move(own_folders)) {
    for (const NamedFile& file : in_use) {
        if (!file.fixed_use.empty()) fixed_uses_.insert(file.fixed_use);
        if (file.use == NamedFile::Use::Program || file.use == NamedFile::Use::Kerberos) continue;
        in_use_.insert(path_and_access(file));
    }
}

bool AllowedFiles::allows(const NamedFile& file) const {
    if (!file.fixed_use.empty()) return fixed_uses_.contains(file.fixed_use);
    if (file.path() != file.name && !allows({"directory", file.directory})) return false;
    return !is_outside(file, own_folders_) || in_use_.contains(path_and_access(file));
}

Result<void> AllowedFiles::check(const ConfigNode& root) const {
    // A second entry with the same program would run it twice.
    std::multiset<std::string> unused = fixed_uses_;
    for (const NamedFile& file : named_files(root)) {
        const std::string where = "'" + file.keyword + "': ";
        if (file.fixed_use.empty()) {
            if (!allows(file)) return fail(where + refusal_of(file.path()));
        } else if (!unused.extract(file.fixed_use)) {
            return fail(where + refusal_of_fixed(file));
        }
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
    visit_files(root, {}, "", [&](ConfigNode& map, const NamedFile& file) {
        if (file.use != NamedFile::Use::Output && !allows(file)) avoid_file(map, file);
    });
}

}  // namespace leasehold
