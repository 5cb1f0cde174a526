#include "admin/convert/dhcpd/classes.h"

#include <ranges>

#include "admin/convert/dhcpd/expressions.h"

namespace leasehold::convert {
namespace {

struct DhcpdClass {
    Origin origin = 0;
    std::string name;
    DhcpdScope scope;
    std::string condition = {};              ///< match if
    std::optional<DhcpdData> selector = {};  ///< match, or spawn with
    bool spawns = false;
    std::int64_t lease_limit = 0;
    std::vector<std::string> subclasses = {};  ///< their tests
    Settings of_subclasses = {};
};

void read_class_settings(const Statement& declaration, DhcpdScope& scope, DhcpdContext& context,
                         const std::function<bool(const Statement&)>& is_handled) {
    read_parameters(declaration.block, scope, context, is_handled);
    for (const auto& [keyword, value] : scope.naming) {
        context.sources.gap(declaration.origin, shown(keyword) + " in a class",
                            "Its clients are named like others.",
                            "Set it for their pools or hosts, and convert again.");
    }
}

bool read_membership(const Statement& statement, DhcpdClass& into, DhcpdContext& context) {
    if (!is_one_of(statement.keyword(), "match spawn lease")) return false;
    Words words(statement, context.sources);
    // dhcpd classifies a client before it looks for its host declaration.
    ExpressionReader expression(words, context.options, kNever);
    if (words.take("limit")) {
        into.lease_limit = words.number();
    } else if (words.take("if")) {
        into.condition = expression.test();
    } else {
        into.spawns = words.take("with");
        into.selector = expression.operand();
    }
    if (!words.finish("No client is in the class " + shown(into.name) + "."))
        into.condition = kNever;
    return true;
}

void read_subclass(const Statement& declaration, Words& words, DhcpdClass* parent,
                   DhcpdContext& context) {
    if (parent == nullptr || !parent->selector)
        words.fail("expected an earlier class with 'match' or 'spawn with'");
    const bool has_parent = parent != nullptr && words.ok();
    const std::string test =
        has_parent ? ExpressionReader(words, context.options).equality(*parent->selector) : "";
    if (!words.finish("These clients are not in the class.") || !has_parent) return;
    context.sources.spend(test.size() / 16, declaration.origin);
    parent->subclasses.push_back(test);
    DhcpdScope scope{&parent->scope};
    read_class_settings(declaration, scope, context, {});
    overlay(parent->of_subclasses, scope.settings,
            with({test}, parent->condition.empty() ? kAlways : parent->condition));
}

std::string add_class(const DhcpdClass& read, SiteClasses& classes) {
    std::string test = read.condition;
    SiteClass* added = nullptr;
    if (read.selector && !read.spawns && test.empty()) {
        added = &classes.add_any(read.name, read.subclasses, read.origin);
    } else {
        if (read.selector) {
            const std::string selected =
                read.spawns
                    ? all_of({read.selector->exists, negated(equals(read.selector->text, {}))})
                    : reference_to(
                          classes.add_any(read.name + "-list", read.subclasses, read.origin));
            test = all_of({test.empty() ? kAlways : test, selected});
        }
        added = &classes.add(read.name, test, read.origin);
    }
    std::string reference = reference_to(*added);
    if (read.lease_limit == 0 || read.condition == kNever) return reference;
    if (read.selector) {
        // Each subclass has the limit for itself.
        added = &classes.add(read.name + "-limit", "", read.origin);
        added->keywords.set("template-test", text_node("ifelse(" + reference + ", " +
                                                       read.selector->text + ", '')"));
    }
    map_at(map_at(added->keywords, "user-context"), "limits")
        .set("address-limit", plain_node(std::to_string(read.lease_limit), read.origin));
    return reference;
}

}  // namespace

std::map<std::string, std::string> read_classes(const std::vector<const Statement*>& declarations,
                                                const DhcpdScope& global, DhcpdContext& context) {
    std::map<std::string, DhcpdClass> by_name;
    std::vector<const DhcpdClass*> in_order;
    for (const Statement* declaration : declarations) {
        if (!context.sources.ok()) break;
        Words words(*declaration, context.sources);
        const std::string name = words.text();
        if (declaration->keyword() == "subclass") {
            read_subclass(*declaration, words, by_name.contains(name) ? &by_name.at(name) : nullptr,
                          context);
        } else if (words.finish("The class is missing.")) {
            // A second declaration adds to the first.
            const auto [entry, is_new] =
                by_name.emplace(name, DhcpdClass{declaration->origin, name, {&global}});
            DhcpdClass& read = entry->second;
            if (is_new) in_order.push_back(&read);
            read_class_settings(*declaration, read.scope, context, [&](const Statement& statement) {
                return read_membership(statement, read, context);
            });
        }
    }
    std::map<std::string, std::string> tests;
    for (const DhcpdClass* read : in_order) {
        tests[read->name] = add_class(*read, context.site.classes);
        if (read->lease_limit != 0) context.site.library("limits");
    }
    // The first class takes precedence.
    for (const auto* read : std::views::reverse(in_order)) {
        overlay(context.site.overrides, read->scope.settings, {tests[read->name]});
        overlay(context.site.overrides, read->of_subclasses);
    }
    return tests;
}

}  // namespace leasehold::convert
