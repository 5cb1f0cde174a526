#include "admin/convert/output/document.h"

#include <algorithm>

#include "admin/config/document_text.h"
#include "admin/convert/output/draft.h"
#include "admin/convert/spreadsheet.h"
#include "admin/import/subnet_plan.h"
#include "base/text.h"
#include "codec/option_value.h"
#include "config/document/normalise.h"
#include "config/document/value.h"

namespace leasehold::convert {
namespace {

void find_subnets(ConfigNode& node, std::vector<ConfigNode*>& subnets) {
    for (ConfigNode& network : node.items("shared-networks")) find_subnets(network, subnets);
    for (const char* key : {"subnet4", "subnet6"}) {
        for (ConfigNode& subnet : node.items(key)) subnets.push_back(&subnet);
    }
}

/// An index of the file's reservations.
struct Reserved {
    std::map<std::pair<std::size_t, Bytes>, Origin> clients;  ///< by subnet and identifier
    std::map<Ip, Origin> addresses;
    std::set<std::pair<Ip, Bytes>> pairs;

    void add(const ConfigNode& host, std::size_t subnet) {
        Bytes client;
        for (const char* key : {"hw-address", "client-id", "duid"})
            append(client, option_from_hex(host.text_at(key)).value_or(Bytes()));
        clients.emplace(std::pair(subnet, client), host.origin);
        const auto add_address = [&](std::string_view text) {
            const Ip address = Ip::from_text(text).value_or(Ip());
            addresses.emplace(address, host.origin);
            pairs.emplace(address, client);
        };
        add_address(host.text_at("ip-address"));
        for (const ConfigNode& item : host.items("ip-addresses")) add_address(item.text);
    }
};

void add_named(std::vector<ConfigNode>& list, std::span<const ConfigNode> more, Sources& sources) {
    std::map<std::string, std::string, std::less<>> texts;
    for (const ConfigNode& item : list) texts.emplace(item.text_at("name"), json_document(item));
    for (const ConfigNode& item : more) {
        const auto same = texts.find(item.text_at("name"));
        if (same == texts.end()) {
            list.push_back(item);
        } else if (same->second != json_document(item)) {
            sources.gap(item.origin, "a zone or key that an earlier file declares differently",
                        "All updates follow that file.",
                        "Check that every frontend can reach its server.");
        }
    }
}

}  // namespace

ConfigNode read_own_configuration(const SourceFile& file, Sources& sources) {
    const auto no_includes = [](const std::string&) -> Result<std::string> {
        return fail(
            "convert would merge the included files into one: use import reservations instead");
    };
    auto tree = parse_plan_tree(file.text, file.path, no_includes);
    if (!tree) {
        sources.stop_with(tree.error().message);
        return map_node();
    }
    std::string blanked = file.text;
    blank_comments(blanked);
    const bool is_json = trimmed(blanked).starts_with('{');
    // The origins of the tree are its lines.
    for (const std::string_view line : split(file.text, '\n')) {
        if (!sources.ok()) break;
        const Origin origin = sources.add(file.index, sources.last() + 1);
        std::string comment(
            is_json ? "" : line.substr(std::min(comment_start(line, "\"'"), line.size())));
        for (const char& c : is_json ? line : "") {
            if (blanked[static_cast<std::size_t>(&c - file.text.data())] == ' ') comment += c;
        }
        const std::string_view text = trimmed(comment);
        if (!text.empty())
            sources.add_comment(origin,
                                std::string(text.substr(text.starts_with('#') ? 1 : 0)) + "\n");
    }
    normalise(tree->root);
    return std::move(tree->root);
}

void add_dns(ConfigNode& root, const ConfigNode& dns, Sources& sources) {
    for (std::size_t i = 0; i < dns.keys.size(); ++i) {
        ConfigNode& section = map_at(root, "DhcpDdns");
        const ConfigNode& part = dns.children[i];
        if (part.kind == NodeKind::List)
            add_named(list_at(section, dns.keys[i]), part.children, sources);
        if (part.kind == NodeKind::Map)
            add_named(list_at(map_at(section, dns.keys[i]), "ddns-domains"),
                      part.items("ddns-domains"), sources);
    }
}

void add_reservations(ConfigNode& root, const std::vector<SiteHost>& hosts, Sources& sources) {
    if (hosts.empty()) return;
    std::vector<ConfigNode*> subnets;
    for (ConfigNode& section : root.children) find_subnets(section, subnets);
    PrefixIndex index;
    Reserved reserved, global;
    for (ConfigNode& section : root.children) {
        for (const ConfigNode& host : section.items("reservations")) global.add(host, 0);
    }
    for (std::size_t i = 0; i < subnets.size(); ++i) {
        if (const auto prefix = network_of(std::string(subnets[i]->text_at("subnet"))))
            index.add(*prefix, i);
        for (const ConfigNode& host : subnets[i]->items("reservations")) reserved.add(host, i);
    }
    const bool follows_database = std::ranges::any_of(
        root.children, [](const ConfigNode& section) { return section.has("config-control"); });
    for (const SiteHost& host : hosts) {
        const Ip& address = host.addresses.front();
        const auto subnet = index.find(address);
        const std::pair client(subnet.value_or(0), host.identifier.value);
        if (!subnet && follows_database) {
            sources.gap(host.origin, "no subnet of the file contains " + address.text(),
                        "This reservation is missing.",
                        "For a subnet in the configuration database, use import reservations.");
        } else if (!subnet) {
            report_row(host.origin, "no subnet contains " + address.text(), sources);
        } else if (reserved.pairs.contains({address, client.second})) {
            sources.note(host.origin, "This reservation exists already, and stays as it is.");
        } else if (reserved.addresses.contains(address)) {
            report_row(host.origin,
                       address.text() + " is also reserved at " +
                           sources.place(reserved.addresses.at(address)),
                       sources);
        } else if (global.addresses.contains(address) &&
                   !global.pairs.contains({address, client.second})) {
            report_row(host.origin,
                       address.text() + " is reserved globally at " +
                           sources.place(global.addresses.at(address)),
                       sources);
        } else if (reserved.clients.contains(client)) {
            report_row(host.origin,
                       "this client has another reservation at " +
                           sources.place(reserved.clients.at(client)),
                       sources);
        } else {
            reserved.add(list_at(*subnets[*subnet], "reservations")
                             .emplace_back(reservation_of(host, family_of(address))),
                         *subnet);
        }
    }
}

bool check_document(const ConfigNode& root, Sources& sources) {
    const LoadedConfig loaded =
        compile_config({root, sources.origins()}, {sources.around().read_file});
    std::map<std::string, Origin> origins;
    const auto place_of = [](const ConfigProblem& problem) {
        return problem.file + ":" + std::to_string(problem.line);
    };
    for (const auto* problems : {&loaded.errors, &loaded.notes}) {
        for (const ConfigProblem& problem : *problems) origins[place_of(problem)] = 0;
    }
    for (Origin origin = sources.last(); origin > 0 && !origins.empty(); --origin) {
        if (const auto found = origins.find(sources.place(origin)); found != origins.end())
            found->second = origin;
    }
    for (const ConfigProblem& error : loaded.errors) {
        sources.gap(origins[place_of(error)], error.path + ": " + error.message,
                    "Leasehold refuses the result.",
                    "Correct it there, and check it with leasehold -t.");
    }
    for (const ConfigProblem& note : loaded.notes) {
        // The others are about the host that will run the frontend.
        if (note.line != 0 || note.path.find("subnet") != std::string::npos)
            sources.note(origins[place_of(note)], note.path + ": " + note.message);
    }
    return loaded.errors.empty();
}

}  // namespace leasehold::convert
