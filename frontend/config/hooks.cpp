#include <algorithm>
#include <set>

#include "config/check.h"
#include "config/ddns.h"
#include "config/limits.h"
#include "config/readers.h"

namespace leasehold {
namespace {

/// True if `.text` of this node had the same value in the releases with schema 10 or older. That
/// holds for the standard options that are texts, and in DHCPv4 also for numbers and addresses.
bool has_kept_its_text(const ExpressionNode& node, Family family) {
    if (node.op != ExpressionOp::Option && node.op != ExpressionOp::Relay6Option) return false;
    const auto code =
        static_cast<std::uint16_t>(node.op == ExpressionOp::Option ? node.first : node.second);
    const OptionDef* def = find_option(family, code);
    if (def == nullptr || !is_defined_by_kea(family, code)) return false;
    using enum OptionType;
    constexpr OptionType kKeptIn4[] = {Boolean, Uint8, Uint16, Uint32, Int32, Ipv4Address};
    return def->type == String ||
           (family == Family::V4 && std::ranges::count(kKeptIn4, def->type) > 0);
}

/// "option[77]", "relay4[1]".
std::string option_term(const ExpressionNode& node, Family family) {
    const std::string first = "[" + std::to_string(node.first) + "]";
    const std::string second = "[" + std::to_string(node.second) + "]";
    if (node.op == ExpressionOp::Option) return "option" + first;
    if (node.op == ExpressionOp::Relay6Option) return "relay6" + first + ".option" + second;
    if (node.op == ExpressionOp::VendorOption) return "vendor" + first + ".option" + second;
    const bool is_of_relay = family == Family::V4 && node.first == option4::kRelayAgentInformation;
    return is_of_relay ? "relay4" + second : "option" + first + ".option" + second;
}

void note_changed_texts(const Section& section, std::string_view key,
                        const Expression& expression) {
    std::set<std::string> terms;
    for (const ExpressionNode& node : expression.nodes()) {
        if (node.form != OptionForm::Text || has_kept_its_text(node, section.family())) continue;
        terms.insert(option_term(node, section.family()) + ".text");
    }
    if (terms.empty()) return;
    std::string message;
    for (const std::string& term : terms) message += (message.empty() ? "" : ", ") + term;
    message += ": the value is that of Kea 3, and may differ from Leasehold's up to schema 10";
    if (key != "identifier-expression") {
        return section.note(key,
                            message + ": after such an upgrade, see docs/operate/upgrading.md");
    }
    section.problems().warn(section.origin(key), section.path(key),
                            message +
                                ", so reservations and leases from such a release may no "
                                "longer match their clients: see docs/operate/upgrading.md");
}

/// flex_id: a host is found by what an expression says of its packet.
void read_flexible_identifier(const Section& parameters, const OptionSchema& schema,
                              Config& config) {
    config.ignores_iaid = parameters.boolean("ignore-iaid").value_or(false);
    if (config.ignores_iaid && config.family == Family::V4) {
        parameters.note("ignore-iaid", "has no effect: only DHCPv6 has IAIDs");
    }
    config.replaces_client_id = parameters.boolean("replace-client-id").value_or(false);
    if (parameters.text("identifier-expression").value_or("").empty()) {
        if (!config.replaces_client_id) return;
        return parameters.note("replace-client-id",
                               "has no effect without 'identifier-expression'");
    }
    config.flex_id =
        read_expression(parameters, "identifier-expression", ExpressionType::Text, schema);
}

/// flex_option, which may ask about the client's classes.
void read_flex_option(const Section& parameters, const OptionSchema& schema, Config& config) {
    config.flexible_options = read_flexible_options(parameters, schema);
    const auto asks_for_classes = [](const FlexibleOption& option) {
        return !option.classes.empty() || !option.expression.classes().empty();
    };
    config.classifies =
        config.classifies || std::ranges::any_of(config.flexible_options, asks_for_classes);
}

/// nullopt: the entry has errors.
std::optional<BindingVariable> read_binding_variable(const Section& entry, const Config& config,
                                                     const OptionSchema& schema) {
    const std::string name = entry.text("name").value_or("");
    const std::string source = entry.text("source").value_or("");
    if (name.empty()) {
        entry.error("name", "expected a 'name' for the variable");
    } else if (std::ranges::count(config.binding_variables, name, &BindingVariable::name) > 0) {
        entry.error("name", "an earlier variable has the same name");
    } else if (source != "query" && source != "response") {
        entry.error("source", "expected 'source' to be query or response");
    } else if (auto value = read_expression(entry, "expression", ExpressionType::Text, schema)) {
        return BindingVariable{name, std::move(*value), source == "response"};
    }
    return std::nullopt;
}

/// Earlier releases ignored these entries, so a mistake in one is only a warning.
void read_binding_variables(const Section& parameters, const OptionSchema& schema, Config& config) {
    for (const Section& entry : parameters.list("binding-variables")) {
        ConfigProblems found(entry.problems().origins());
        auto variable = read_binding_variable({entry.node(), entry.path(), found, entry.family()},
                                              config, schema);
        for (const ConfigProblem& error : found.take_errors()) {
            entry.problems().warn(entry.origin(), error.path,
                                  error.message + ": this variable is not stored");
        }
        if (!variable) continue;
        entry.problems().append(std::move(found));
        config.classifies = config.classifies || !variable->expression.classes().empty();
        config.binding_variables.push_back(std::move(*variable));
    }
}

}  // namespace

std::optional<Expression> read_expression(const Section& section, std::string_view key,
                                          ExpressionType type, const OptionSchema& schema) {
    const Family family = section.family();
    const auto names = [&](std::string_view name) -> std::optional<std::uint16_t> {
        const auto def = schema.find(numbered("dhcp", family), name);
        return def ? std::optional(def->code) : std::nullopt;
    };
    auto expression = Expression::parse(section.text(key).value_or(""), type, family, names);
    if (!expression) {
        section.error(key, expression.error().message);
        return std::nullopt;
    }
    note_changed_texts(section, key, *expression);
    return std::move(*expression);
}

void read_hooks(const Section& dhcp, bool json, const OptionSchema& schema,
                const Environment& environment, Config& config) {
    config.dhcp_ddns = read_dhcp_ddns(dhcp);
    for (const Section& hook : dhcp.list("hooks-libraries")) {
        const auto file = hook.text("library");
        if (!file) {
            if (!hook.has("library")) hook.error("", "a hook library needs 'library'");
            continue;
        }
        const HookLibrary* library = find_hook_library(*file, dhcp.family());
        if (library == nullptr) {
            hook.error("library", "'" + *file +
                                      "' is not a library that Kea ships, and others cannot be "
                                      "loaded: remove this entry");
            continue;
        }
        if (library->status == KeywordStatus::NotYet) {
            hook.error("library", "'" + *file + "' is not built yet, and " +
                                      std::string(library->says) + ": remove this entry");
        } else if (library->status == KeywordStatus::NoEffect) {
            hook.note("library", "'" + *file + "' is accepted: " + std::string(library->says));
        }
        if (library->name == "bootp") config.bootp = config.family == Family::V4;
        if (library->name == "lease_query") read_lease_query_hook(hook, config);
        if (library->name == "ddns_tuning") read_ddns_tuning(hook, schema, config);
        const auto parameters = hook.map("parameters");
        if (!parameters) continue;
        // read_event_libraries() and read_radius() check theirs.
        if (library->name == "run_script" || library->name == "legal_log" ||
            library->name == "radius")
            continue;
        const bool ha = library->name == "ha";
        check_hook_keywords(parameters->node(), ha ? Scope::HaParameters : Scope::HookParameters,
                            parameters->path(), library->status == KeywordStatus::NotYet, json,
                            hook.problems());
        if (ha) read_high_availability(dhcp, *parameters, environment, config);
        if (library->name == "flex_id") read_flexible_identifier(*parameters, schema, config);
    }
}

void finish_hooks(const Section& dhcp, bool json, const ReadFile& read_file, Config& config) {
    const OptionSchema& schema = config.option_schema;
    read_limits(dhcp, config);
    finish_ddns_tuning(dhcp, config);
    std::optional<Section> ping_check;
    for (const Section& hook : dhcp.list("hooks-libraries")) {
        const HookLibrary* library =
            find_hook_library(hook.text("library").value_or(""), dhcp.family());
        if (library == nullptr || library->status != KeywordStatus::Built) continue;
        if (library->name == "ping_check") ping_check = hook;
        if (library->name == "radius") read_radius(dhcp, hook, json, read_file, config);
        const auto parameters = hook.map("parameters");
        if (parameters && library->name == "flex_option") {
            read_flex_option(*parameters, schema, config);
        }
        if (parameters && library->name == "lease_cmds") {
            read_binding_variables(*parameters, schema, config);
        }
    }
    if (config.family == Family::V4) read_ping_check(dhcp, ping_check, json, config);
}

}  // namespace leasehold
