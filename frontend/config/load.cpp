#include "config/load.h"

#include <algorithm>

#include "base/signs.h"
#include "config/check.h"
#include "config/dns_section.h"
#include "config/document/secrets.h"
#include "config/document/tool_view.h"
#include "config/keywords/keywords.h"
#include "config/sections.h"
#include "config/written.h"

namespace leasehold {
namespace {

/// Removes the sections of Kea's other programs from the tree, unread.
void skip_other_sections(Family family, ConfigNode& root, ConfigProblems& problems) {
    const std::string ours = numbered("Dhcp", family);
    const ConfigNode* const dhcp = root.find(ours);
    const ConfigNode* const client = dhcp == nullptr ? nullptr : dhcp->find("dhcp-ddns");
    const bool has_ddns_file = client != nullptr && !client->text_at("config-file").empty();
    for (std::size_t i = root.keys.size(); i-- > 0;) {
        const std::string key = root.keys[i];
        const Keyword* keyword = find_keyword(Scope::File, key);
        if (keyword == nullptr || keyword->name == ours) continue;
        const std::string reason =
            key == "DhcpDdns" && !has_ddns_file
                ? "kea-dhcp-ddns reads it, and any DNS updates go to that program. To have this "
                  "frontend update DNS itself, name this file in dhcp-ddns/config-file"
                : numbered("kea-dhcp", family) + " serves " + ours + " alone";
        problems.note(root.key_origins[i], key, "skipped: " + reason);
        root.erase(key);
    }
}

/// False: the tree has nothing to compile. `wanted` is the section that the errors ask for.
bool check_tree(const ConfigNode& root, bool json, const std::string& wanted,
                ConfigProblems& problems) {
    if (root.kind != NodeKind::Map) {
        problems.error(root.origin, "",
                       std::string(root.empty() ? "the file is empty: " : "") +
                           "expected a map with the keyword '" + wanted + "'");
        return false;
    }
    check_keywords(root, json, problems);
    if (!root.has("Dhcp4") && !root.has("Dhcp6")) {
        const bool of_agent = root.has("Control-agent");
        problems.error(root.origin, "",
                       "'" + wanted + "' is missing" +
                           (of_agent ? ": move 'Control-agent' into the file that has it" : ""));
    }
    return true;
}

/// Reports the first key or value that no database could store. The readers of JSON and YAML make
/// the same check while they read.
bool check_texts(const ConfigNode& node, ConfigProblems& problems) {
    const auto is_storable = [&](const std::string& text) {
        const std::string why = unstorable_text(text);
        if (!why.empty()) problems.error(node.origin, "", why);
        return why.empty();
    };
    return is_storable(node.text) && std::ranges::all_of(node.keys, is_storable) &&
           std::ranges::all_of(node.children,
                               [&](const auto& child) { return check_texts(child, problems); });
}

/// `json`: the tree obeys JSON's rules, under which a text must be quoted. `may_read` is
/// ConfigTree::may_read.
Configs compile(ConfigNode root, bool json, const LoadContext& context, ConfigProblems& problems,
                const FileCheck& may_read = {}) {
    const Family wanted =
        context.others == OtherSections::SkipBesideDhcp6 ? Family::V6 : Family::V4;
    if (context.others != OtherSections::Check) skip_other_sections(wanted, root, problems);
    undo_tool_view(root, problems);
    if (!check_tree(root, json, numbered("Dhcp", wanted), problems)) return {};
    const Section file(root, "", problems);
    DnsSection dns = read_dns_section(file, json, context.read_file, may_read);
    Configs configs = compile_sections(file, json, context, std::move(dns.settings));
    if (!problems.ok()) return {};
    complete_sections(root);
    configs.written = std::make_shared<const WrittenConfig>(
        ConfigTree{std::move(root), problems.origins(), may_read}, std::move(dns.files));
    return configs;
}

LoadedConfig with_problems(Configs configs, ConfigProblems& problems) {
    return {std::move(configs), problems.take_errors(), problems.take_notes()};
}

}  // namespace

LoadedConfig load_config(const std::string& file, const LoadContext& context) {
    const auto text = context.read_file(file);
    if (!text) return {{}, {{file, 0, "", text.error().message}}};
    return parse_config(*text, file, context);
}

LoadedConfig parse_config(std::string_view text, const std::string& file,
                          const LoadContext& context) {
    ConfigProblems problems(file);
    const auto source = read_source(text, file, context.read_file, problems);
    if (!source) return with_problems({}, problems);
    problems.hide(find_secrets(source->text));
    auto root = read_tree(*source, problems);
    if (!root) return with_problems({}, problems);
    return with_problems(compile(std::move(*root), source->json, context, problems), problems);
}

LoadedConfig compile_config(ConfigTree tree, const LoadContext& context) {
    ConfigProblems problems(std::move(tree.origins));
    const std::vector<std::string> secrets = find_secrets_in_tree(tree.root);
    problems.hide({secrets.begin(), secrets.end()});
    if (!check_texts(tree.root, problems)) return with_problems({}, problems);
    return with_problems(
        compile(std::move(tree.root), /*json=*/true, context, problems, tree.may_read), problems);
}

}  // namespace leasehold
