#include "config/document/normalise.h"

#include <array>
#include <charconv>

#include "config/document/value.h"
#include "config/keywords/keywords.h"

namespace leasehold {
namespace {

/// The JSON spelling of a plain scalar that is a number or a boolean.
std::optional<std::string> json_spelling(const ConfigNode& node) {
    if (const auto whole = integer_of(node)) return std::to_string(*whole);
    if (const auto flag = boolean_of(node)) return *flag ? "true" : "false";
    const auto real = real_of(node);
    if (!real) return std::nullopt;
    std::array<char, 32> digits{};
    return std::string(digits.data(),
                       std::to_chars(digits.data(), digits.data() + digits.size(), *real).ptr);
}

bool wants_text(const Keyword* keyword) {
    return keyword != nullptr &&
           (keyword->type == ValueType::Text || keyword->type == ValueType::Word ||
            keyword->type == ValueType::TextList);
}

/// The keywords in a hook library's parameters depend on the library.
Scope parameters_of(const ConfigNode& hook) {
    if (is_gss_tsig_library(hook.text_at("library"))) return Scope::GssParameters;
    const HookLibrary* library = find_hook_library(hook.text_at("library"));
    return library != nullptr && library->name == "ha" ? Scope::HaParameters
                                                       : Scope::HookParameters;
}

/// `scope` has the keywords of the node if it is a map, or of its items if it is a list.
void normalise(ConfigNode& node, bool is_text, Scope scope) {
    // The tree is kept for as long as the configuration is in use.
    node.children.shrink_to_fit();
    node.keys.shrink_to_fit();
    if (node.kind == NodeKind::Plain) {
        const auto spelling = is_text ? std::nullopt : json_spelling(node);
        if (spelling) node.text = *spelling;
        if (!spelling) node.kind = NodeKind::Quoted;
    } else if (node.kind == NodeKind::List) {
        for (ConfigNode& item : node.children) normalise(item, is_text, scope);
    }
    for (std::size_t i = 0; i < node.keys.size(); ++i) {
        const Keyword* keyword = find_keyword(scope, node.keys[i]);
        Scope inside = keyword == nullptr ? Scope::Free : keyword->inside;
        if (scope == Scope::Hook && node.keys[i] == "parameters") inside = parameters_of(node);
        normalise(node.children[i], wants_text(keyword), inside);
    }
}

}  // namespace

void normalise(ConfigNode& root) { normalise(root, /*is_text=*/false, Scope::File); }

}  // namespace leasehold
