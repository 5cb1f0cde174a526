// client-classes, and where others name them.

#include <algorithm>
#include <array>
#include <map>

#include "config/document/value.h"
#include "config/keywords/keywords.h"
#include "config/readers.h"

namespace leasehold {
namespace {

// Classes that need no definition, by name and by prefix (Kea's list).
constexpr std::array<std::string_view, 5> kBuiltIn{"ALL", "KNOWN", "UNKNOWN", "BOOTP",
                                                   "STASH_AGENT_OPTIONS"};
constexpr std::array<std::string_view, 2> kSpecial{"DROP", "REJECT"};
constexpr std::array<std::string_view, 6> kPrefixes{"VENDOR_CLASS_", kServerClass, "SPAWN_",
                                                    "AFTER_",        "EXTERNAL_",  "SKIP_DDNS"};

bool is_among(std::span<const std::string_view> names, std::string_view name) {
    return std::ranges::find(names, name) != names.end();
}

bool is_built_in(std::string_view name) {
    return is_among(kBuiltIn, name) ||
           std::ranges::any_of(kPrefixes, [&](std::string_view p) { return name.starts_with(p); });
}

/// Reads one class after the other: a test may only ask about those before it.
class ClassReader {
  public:
    ClassReader(const Section& dhcp, const OptionSchema& schema) : schema_(schema) {
        for (const Section& entry : dhcp.list("client-classes")) {
            const std::string name = entry.text("name").value_or("");
            places_.emplace(name, entry.problems().place(entry.origin("name")));
        }
    }

    void read(const Section& entry) {
        ClientClass made;
        made.name = entry.text("name").value_or("");
        if (made.name.empty()) {
            return entry.error("name", "a client class needs a 'name'");
        }
        if (classes_.contains(made.name)) {
            return entry.error("name", "the class '" + made.name + "' stands at " +
                                           places_[made.name] + " already");
        }
        made.additional = entry.boolean("only-in-additional-list")
                              .value_or(entry.boolean("only-if-required").value_or(false));
        read_test(entry, made);
        check_special(entry, made);
        read_values(entry, made);
        classes_.add(std::move(made));
    }

    NamedList<ClientClass> take() { return std::move(classes_); }

  private:
    void read_test(const Section& entry, ClientClass& made) {
        const std::string test = entry.text("test").value_or("");
        const std::string template_test = entry.text("template-test").value_or("");
        if (!test.empty() && !template_test.empty()) {
            return entry.error("template-test", "a class has 'test' or 'template-test', not both");
        }
        made.is_template = !template_test.empty();
        if (!entry.has("test") && !entry.has("template-test")) return;
        const std::string_view key = made.is_template ? "template-test" : "test";
        made.test = read_expression(
            entry, key, made.is_template ? ExpressionType::Text : ExpressionType::Condition,
            schema_);
        if (!made.test) return;
        for (const ClassReference& reference : made.test->classes()) {
            read_reference(entry, key, reference, made);
        }
    }

    void read_reference(const Section& entry, std::string_view key, const ClassReference& reference,
                        ClientClass& made) {
        const std::string& name = reference.name;
        // Also where the two are defined, to carry options.
        if (name == "KNOWN" || name == "UNKNOWN") {
            made.asks_if_known = true;
        } else if (const ClientClass* other = classes_.find(name)) {
            if (other->asks_if_known) made.asks_if_known = true;
        } else if (!is_built_in(name)) {
            const std::string column = "column " + std::to_string(reference.column) + ": ";
            const auto later = places_.find(name);
            if (later == places_.end())
                return entry.error(key, column + "the class '" + name + "' is not defined");
            entry.error(key,
                        column + "the class '" + name + "' is defined at " + later->second +
                            ", not before this one: a class can only ask about those before it",
                        later->second);
        }
    }

    static void check_special(const Section& entry, const ClientClass& made) {
        const bool built_in = is_among(kBuiltIn, made.name);
        if (built_in && made.test) {
            entry.error(made.is_template ? "template-test" : "test",
                        "the server decides who is in '" + made.name + "', no test does");
        }
        if (made.additional && (built_in || is_among(kSpecial, made.name))) {
            entry.error("", "'" + made.name + "' is never only in an additional list");
        }
    }

    /// A class that sets only limits leaves the rest at 0, to be inherited for each client.
    static std::optional<Lifetimes> read_class_lifetimes(const Section& entry,
                                                         const std::string& key) {
        const bool has_min = entry.has("min-" + key), has_max = entry.has("max-" + key);
        if (!entry.has(key) && !has_min && !has_max) return std::nullopt;
        const Lifetimes times = read_lifetimes(Chain({&entry}), key);
        if (entry.has(key)) return times;
        return Lifetimes{0, has_min ? times.min : 0, has_max ? times.max : 0};
    }

    void read_values(const Section& entry, ClientClass& made) const {
        const OptionSchema schema = read_option_defs(entry, &schema_);
        made.options = read_options(entry, schema);
        made.configured_identifier = configured_identifier(made.options, entry.family());
        const Chain own({&entry});
        made.lifetimes = read_class_lifetimes(entry, "valid-lifetime");
        made.preferred = read_class_lifetimes(entry, "preferred-lifetime");
        Subnet fields;
        read_boot_fields(own, fields);
        read_switches(own, fields);
        if (entry.has("offer-lifetime")) made.offer_lifetime = fields.offer_lifetime;
        made.next_server = fields.next_server;
        made.server_hostname = std::move(fields.server_hostname);
        made.boot_file_name = std::move(fields.boot_file_name);
    }

    const OptionSchema& schema_;
    std::map<std::string, std::string> places_;
    NamedList<ClientClass> classes_;
};

/// The list under `key`, or the single name or list under its old spelling.
ClassNames read_names(const Section& section, std::string_view key, std::string_view old_key) {
    ClassNames names;
    for (const Section::Item& item : section.texts(key)) names.push_back(item.text);
    if (!section.has(old_key)) return names;
    if (section.has(key)) {
        section.error(old_key, "is the old spelling of '" + std::string(key) +
                                   "', which stands here too: one of them is enough");
    }
    if (const auto one = section.text(old_key); one && !one->empty()) names.push_back(*one);
    for (const Section::Item& item : section.texts(old_key)) names.push_back(item.text);
    return names;
}

/// Names a peer, and no class that is defined: its HA_ class is meant.
bool is_bare_peer(const Config& config, std::string_view name) {
    return config.client_class(name) == nullptr &&
           std::ranges::any_of(config.high_availability, [&](const HaRelationship& relationship) {
               return relationship.peer(name) != nullptr;
           });
}

/// Everywhere that a list of classes may stand.
class ListChecker {
  public:
    ListChecker(const Section& dhcp, const Config& config) : config_(config) {
        for (const Section& hook : dhcp.list("hooks-libraries")) {
            const HookLibrary* library = find_hook_library(hook.text("library").value_or(""));
            has_radius_ = has_radius_ || (library != nullptr && library->name == "radius");
        }
        for (const HaRelationship& relationship : config.high_availability) {
            for (std::size_t i = 0; i < relationship.scope_count(); ++i) {
                if (i < relationship.peers.size()) {
                    servers_.push_back(server_class(relationship.peers[i]));
                }
            }
        }
    }

    /// `guards`: the section is a subnet, a shared network or a pool.
    void check(const Section& section, bool guards) {
        for (const std::string_view key :
             {"client-classes", "evaluate-additional-classes", "require-client-classes"}) {
            for (const Section::Item& item : section.texts(key)) {
                check_name(section, item, guards && key == "client-classes");
            }
        }
        if (const auto name = section.text("client-class")) {
            check_name(section,
                       {*name, section.origin("client-class"), section.path("client-class")},
                       guards);
        }
        for (const std::string_view key : {"subnet4", "subnet6", "pools", "pd-pools"}) {
            for (const Section& inner : section.list(key)) check(inner, /*guards=*/true);
        }
        for (const std::string_view key : {"option-data", "reservations", "sub-options"}) {
            for (const Section& inner : section.list(key)) check(inner, /*guards=*/false);
        }
    }

    bool found() const { return found_; }

  private:
    void check_name(const Section& section, const Section::Item& item, bool is_guard) {
        const std::string& name = item.text;
        found_ = true;
        if (config_.client_class(name) != nullptr) return;
        if (name.starts_with(kServerClass)) {
            if (std::ranges::find(servers_, name) != servers_.end()) return;
            return section.problems().note(item.origin, item.path,
                                           "'" + name +
                                               "' is the class of no server that clients are "
                                               "divided among: nobody is in it");
        }
        if (is_built_in(name) || is_among(kSpecial, name)) return;
        if (is_guard && is_bare_peer(config_, name)) {
            return section.problems().note(item.origin, item.path,
                                           "'" + name + "' is a peer, no class: taken for HA_" +
                                               name + ", the class of its clients");
        }
        // The hook's own client-classes are checked before it is asked.
        const bool by_hook = config_.hook != nullptr && !section.path().ends_with("packet-hook");
        // Framed-Pool names a class, which Kea's users do not define.
        if (is_guard && has_radius_) return;
        section.problems().note(item.origin, item.path,
                                "the class '" + name + "' is not defined: nobody is in it" +
                                    (by_hook ? ", unless packet-hook assigns it" : ""));
    }

    const Config& config_;
    ClassNames servers_;
    bool found_ = false, has_radius_ = false;
};

void name_server_classes(const Config& config, ClassNames& guard) {
    for (std::string& name : guard) {
        if (is_bare_peer(config, name)) name.insert(0, kServerClass);
    }
}

void read_additional_lifetimes(const Section& dhcp, Config& config) {
    config.additional_class_lifetimes = dhcp.boolean("additional-class-lifetimes").value_or(false);
    if (config.additional_class_lifetimes) return;
    for (const Section& entry : dhcp.list("client-classes")) {
        const ClientClass* found = config.client_class(entry.text("name").value_or(""));
        if (found == nullptr || !found->additional || !(found->lifetimes || found->preferred))
            continue;
        entry.note("name",
                   "evaluate-additional-classes does not apply this class's lifetimes; to apply "
                   "them, set 'additional-class-lifetimes: true'");
    }
}

}  // namespace

NamedList<ClientClass> read_client_classes(const Section& dhcp, const OptionSchema& schema) {
    ClassReader reader(dhcp, schema);
    for (const Section& entry : dhcp.list("client-classes")) reader.read(entry);
    return reader.take();
}

ClassNames read_guard(const Section& section) {
    return read_names(section, "client-classes", "client-class");
}

ClassNames read_additional_classes(const Section& section) {
    return read_names(section, "evaluate-additional-classes", "require-client-classes");
}

void finish_classes(const Section& dhcp, Config& config) {
    for (Subnet& subnet : config.subnets) {
        name_server_classes(config, subnet.classes);
        name_server_classes(config, subnet.network_classes);
        for (Pool& pool : subnet.pools) name_server_classes(config, pool.classes);
        for (Pool& pool : subnet.pd_pools) name_server_classes(config, pool.classes);
    }
    read_additional_lifetimes(dhcp, config);
    ListChecker lists(dhcp, config);
    for (const std::string_view key :
         {"subnet4", "subnet6", "shared-networks", "option-data", "reservations"}) {
        const bool guards = key.starts_with("subnet") || key == "shared-networks";
        for (const Section& inner : dhcp.list(key)) lists.check(inner, guards);
    }
    for (const Section& entry : dhcp.list("client-classes")) {
        for (const Section& option : entry.list("option-data")) lists.check(option, false);
    }
    for (const Section& hook : dhcp.list("hooks-libraries")) {
        const auto parameters = hook.map("parameters");
        if (!parameters) continue;
        for (const Section& option : parameters->list("options")) lists.check(option, false);
    }
    if (const auto hook = dhcp.map("packet-hook")) lists.check(*hook, false);
    // A reservation in a database, or the hook, may put a client into DROP.
    config.classifies = lists.found() || !config.client_classes.empty() ||
                        config.asks_hosts_databases || config.hook != nullptr;
}

}  // namespace leasehold
