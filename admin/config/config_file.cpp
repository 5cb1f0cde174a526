#include "admin/config/config_file.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fstream>
#include <iostream>
#include <map>
#include <system_error>

#include "admin/config/object_list.h"
#include "base/text.h"
#include "config/check.h"
#include "config/document/normalise.h"
#include "config/document/secrets.h"
#include "config/document/section.h"
#include "config/document/value.h"
#include "config/objects/merge.h"
#include "config/objects/pieces.h"
#include "config/objects/shared_globals.h"
#include "domain/subnet_ids.h"

namespace leasehold {
namespace {

constexpr std::string_view kListsOfObjects[] = {"option-def",      "option-data",  "client-classes",
                                                "shared-networks", "reservations", "subnet4",
                                                "subnet6"};

/// The database has no limit, and a list takes up to three times the space of a configuration.
constexpr std::size_t kObjectListSizeMax = std::size_t{2} << 30U;

bool is_large_object_list(std::string_view text) {
    return text.size() > kSourceSizeMax && text.size() <= kObjectListSizeMax &&
           begins_object_list(text);
}

/// Stops soon after the size that read_source() then refuses.
Result<std::string> read_bounded(std::istream& in, const std::string& name) {
    std::string text;
    std::array<char, 1U << 16U> block{};
    while (in && (text.size() <= kSourceSizeMax || is_large_object_list(text))) {
        in.read(block.data(), block.size());
        text.append(block.data(), static_cast<std::size_t>(in.gcount()));
    }
    if (in || in.eof()) return text;
    return fail("cannot read " + name + ": " + std::generic_category().message(errno));
}

Result<std::string> read_bounded_file(const std::string& path) {
    std::ifstream file(path, std::ios::binary);
    return read_bounded(file, "the file " + path);
}

std::unexpected<Error> first_errors(ConfigProblems& problems) {
    constexpr std::size_t kListedMax = 10;
    const std::vector<ConfigProblem> errors = problems.take_errors();
    const std::span listed(errors.data(), std::min(errors.size(), kListedMax));
    std::string text = join(listed, "\n", &ConfigProblem::text);
    if (errors.size() > kListedMax) {
        text += "\nand " + counted(errors.size() - kListedMax, "more error");
    }
    return fail(text);
}

/// Replaces an answer of config-get with the configuration in it. Over HTTP the answer is a list,
/// with one entry for each service.
void unwrap_answers(ConfigNode& root, ConfigProblems& problems) {
    const auto is_answer = [](const ConfigNode& node) { return node.has("result"); };
    std::vector<ConfigNode> answers;
    if (is_answer(root)) {
        answers.push_back(std::exchange(root, {}));
    } else if (root.kind == NodeKind::List && std::ranges::any_of(root.children, is_answer)) {
        answers = std::move(root.children);
    }
    if (!answers.empty()) root = {NodeKind::Map};
    for (ConfigNode& answer : answers) {
        ConfigNode* arguments = answer.find("arguments");
        if (answer.text_at("result") != "0" || arguments == nullptr) {
            problems.error(answer.origin, "",
                           "expected a successful answer of config-get, got '" +
                               std::string(answer.text_at("text")) + "'");
            continue;
        }
        for (std::size_t i = 0; i < arguments->keys.size(); ++i) {
            root.set(arguments->keys[i], std::move(arguments->children[i]));
        }
    }
    if (root.has("hash")) root.erase("hash");
}

/// Removes the keywords of Dhcp4 or Dhcp6 that the database cannot hold, and lists them. Unknown
/// keywords stay, so that the check reports them.
void remove_local(ConfigNode& dhcp, Family family, std::vector<std::string>& local) {
    const std::string section = numbered("Dhcp", family) + "/";
    for (const std::string& key : std::vector(dhcp.keys)) {
        const Keyword* keyword =
            find_keyword(family == Family::V4 ? Scope::Dhcp4 : Scope::Dhcp6, key);
        if (keyword == nullptr || is_shared_global(family, key) ||
            std::ranges::count(kListsOfObjects, key) > 0) {
            continue;
        }
        if (!has_shared_globals(family, key)) {
            local.push_back(section + key);
            dhcp.erase(key);
            continue;
        }
        ConfigNode& map = *dhcp.find(key);
        const std::string dotted = key + ".", path = section + key + "/";
        for (const std::string& inner : std::vector(map.keys)) {
            if (find_keyword(keyword->inside, inner) == nullptr) continue;
            if (is_shared_global(family, dotted + inner)) continue;
            local.push_back(path + inner);
            map.erase(inner);
        }
    }
}

/// A copy of the tree with only what the database can hold.
ConfigNode shared_part(ConfigNode root, WantedObjects& wanted) {
    for (const std::string& key : std::vector(root.keys)) {
        if (key == "Dhcp4" || key == "Dhcp6") {
            const Family family = key == "Dhcp4" ? Family::V4 : Family::V6;
            wanted.families.insert(family);
            remove_local(*root.find(key), family, wanted.local_settings);
        } else if (find_keyword(Scope::File, key) != nullptr) {
            wanted.local_settings.push_back(key);
            root.erase(key);
        }
    }
    return root;
}

/// split() would keep only the first of two objects with one name.
void check_unique_names(ConfigNode dhcp, Family family, ConfigProblems& problems) {
    std::map<ObjectKey, Origin> seen;
    for (const Piece& piece : take_apart(dhcp, family)) {
        const auto [first, is_new] = seen.emplace(piece.key, piece.node.origin);
        if (is_new) continue;
        problems.error(piece.node.origin, "",
                       piece.key.text() + " is already defined at " +
                           problems.place(first->second) + ": remove or rename one of the two");
    }
}

void warn_about_subnet_ids(const ConfigNode& dhcp, Family family,
                           std::vector<std::string>& warnings) {
    SubnetIds ids;
    std::size_t unnumbered = 0;
    const auto ids_in = [&](const ConfigNode& parent) {
        std::vector<std::uint32_t> found;
        found.reserve(parent.items(numbered("subnet", family)).size());
        for (const ConfigNode& subnet : parent.items(numbered("subnet", family))) {
            const auto id = subnet.has("id") ? integer_of(*subnet.find("id")).value_or(0) : 0;
            if (id == 0) ++unnumbered;
            found.push_back(ids.of(static_cast<std::uint32_t>(id)));
        }
        return found;
    };
    for (const ConfigNode& network : dhcp.items("shared-networks")) {
        if (std::ranges::is_sorted(ids_in(network))) continue;
        const ObjectKey key{family, ObjectKind::Network, std::string(network.text_at("name"))};
        warnings.push_back(key.text() +
                           ": its subnets are not in the order of their ids. Frontends will try "
                           "them by id, as Kea does with its database");
    }
    ids_in(dhcp);
    if (unnumbered == 0) return;
    warnings.push_back(numbered("Dhcp", family) + " has " + counted(unnumbered, "subnet") +
                       " without an id. They are numbered by position: give them ids before you "
                       "insert or remove a subnet");
}

WantedObjects read_shared_part(const ConfigNode& root, bool json, ConfigProblems& problems) {
    WantedObjects wanted;
    ConfigNode shared = shared_part(root, wanted);
    if (wanted.families.empty()) {
        problems.error(root.origin, "", "expected a configuration with 'Dhcp4' or 'Dhcp6'");
        return wanted;
    }
    check_keywords(shared, json, problems);
    if (!problems.ok()) return wanted;
    normalise(shared);
    for (const Family family : wanted.families) {
        const ConfigNode& dhcp = *shared.find(numbered("Dhcp", family));
        check_unique_names(dhcp, family, problems);
        warn_about_subnet_ids(dhcp, family, wanted.warnings);
    }
    wanted.objects = split(std::move(shared));
    return wanted;
}

}  // namespace

Result<ConfigFile> parse_config_file(std::string_view text, const std::string& name,
                                     const ReadFile& read_file) {
    ConfigProblems problems(name);
    // An export has no comments or included files, so it does not need read_source().
    const auto source = is_large_object_list(text)
                            ? SourceText{std::string(text), text.starts_with('{')}
                            : read_source(text, name, read_file, problems);
    if (!source) return first_errors(problems);
    problems.hide(find_secrets(source->text));
    auto root = read_tree(*source, problems);
    if (root) unwrap_answers(*root, problems);
    if (!root || !problems.ok()) return first_errors(problems);
    const bool is_list = is_object_list(*root);
    WantedObjects shared = is_list ? read_object_list(std::move(*root), problems)
                                   : read_shared_part(*root, source->json, problems);
    if (!problems.ok()) return first_errors(problems);
    ConfigTree whole{is_list ? ConfigNode{NodeKind::Map} : std::move(*root), problems.origins()};
    normalise(whole.root);
    return ConfigFile{std::move(shared), std::move(whole)};
}

Result<ConfigFile> read_config_file(const std::string& path) {
    const bool is_piped = path == "-";
    const auto text =
        is_piped ? read_bounded(std::cin, "the standard input") : read_bounded_file(path);
    if (!text) return std::unexpected(text.error());
    return parse_config_file(*text, is_piped ? "stdin" : path, read_bounded_file);
}

}  // namespace leasehold
