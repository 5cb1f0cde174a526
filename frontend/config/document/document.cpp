#include "config/document/document.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <numeric>

#include "config/document/section.h"
#include "config/document/value.h"
#include "config/keywords/keywords.h"

namespace leasehold {
namespace {

/// Plain words are texts where the keyword wants one ("name: 12" of YAML), else what they look
/// like.
std::string scalar(const ConfigNode& node, bool text_wanted) {
    if (node.kind == NodeKind::Null) return "null";
    if (node.kind == NodeKind::Plain && !text_wanted) {
        if (const auto whole = integer_of(node)) return std::to_string(*whole);
        if (const auto real = real_of(node)) {
            // Written anew: YAML and C++ read ".5" and "1.", which JSON does not know.
            std::array<char, 32> digits{};
            const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), *real).ptr;
            return {digits.data(), end};
        }
        if (const auto flag = boolean_of(node)) return *flag ? "true" : "false";
    }
    return json_quoted(node.text);
}

/// The keywords of a hook library's parameters depend on the library.
Scope parameters_of(const ConfigNode& hook) {
    const ConfigNode* file = hook.find("library");
    const HookLibrary* library = file == nullptr ? nullptr : find_hook_library(file->text);
    return library != nullptr && library->name == "ha" ? Scope::HaParameters
                                                       : Scope::HookParameters;
}

std::string map(const ConfigNode& node, Scope scope);

std::string value(const ConfigNode& node, const Keyword* keyword, Scope inside) {
    if (node.kind == NodeKind::Map) return map(node, inside);
    const bool text_wanted = keyword != nullptr && (keyword->type == ValueType::Text ||
                                                    keyword->type == ValueType::Word ||
                                                    keyword->type == ValueType::TextList);
    if (node.kind != NodeKind::List) return scalar(node, text_wanted);
    std::string items;
    for (const ConfigNode& item : node.children) {
        items += (items.empty() ? "" : ",") + value(item, keyword, inside);
    }
    return "[" + items + "]";
}

std::string map(const ConfigNode& node, Scope scope) {
    std::vector<std::size_t> order(node.keys.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::sort(order, {}, [&](std::size_t i) -> const std::string& { return node.keys[i]; });
    std::string entries;
    for (const std::size_t i : order) {
        const Keyword* keyword = find_keyword(scope, node.keys[i]);
        Scope inside = keyword == nullptr ? Scope::Free : keyword->inside;
        if (scope == Scope::Hook && node.keys[i] == "parameters") inside = parameters_of(node);
        entries += (entries.empty() ? "" : ",") + json_quoted(node.keys[i]) + ":" +
                   value(node.children[i], keyword, inside);
    }
    return "{" + entries + "}";
}

}  // namespace

std::string json_quoted(std::string_view text) {
    constexpr char kDigits[] = "0123456789abcdef";
    std::string quoted = "\"";
    for (const char c : text) {
        const auto octet = static_cast<unsigned char>(c);
        if (c == '"' || c == '\\') {
            quoted += {'\\', c};
        } else if (octet < 0x20) {
            quoted += "\\u00";
            quoted += {kDigits[octet >> 4U], kDigits[octet & 15U]};
        } else {
            quoted += c;
        }
    }
    return quoted + "\"";
}

std::string json_document(const ConfigNode& root, Family family) {
    const std::string name = numbered("Dhcp", family);
    const ConfigNode* dhcp = root.find(name);
    const Scope scope = family == Family::V4 ? Scope::Dhcp4 : Scope::Dhcp6;
    return "{" + json_quoted(name) + ":" + (dhcp == nullptr ? "{}" : map(*dhcp, scope)) + "}";
}

std::string json_agent(const ConfigNode& root) {
    const ConfigNode* agent = root.find("Control-agent");
    return agent == nullptr ? "{}"
                            : R"({"Control-agent":)" + map(*agent, Scope::ControlAgent) + "}";
}

}  // namespace leasehold
