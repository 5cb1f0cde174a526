#include "config/check.h"

#include <algorithm>

#include "base/signs.h"
#include "base/text.h"
#include "config/document/secrets.h"
#include "config/document/value.h"

namespace leasehold {
namespace {

std::string joined(const std::string& path, std::string_view key) {
    return path.empty() ? std::string(key) : path + "/" + std::string(key);
}

std::string joined(const std::string& path, std::size_t index) {
    return path + "[" + std::to_string(index) + "]";
}

// Where a keyword that nobody knows does no harm.
constexpr Scopes kLenient = Scope::HookParameters | Scope::LeaseQueryAdvanced;

// Who may send commands: a blank too many keeps people out.
constexpr Scopes kOfCallers =
    Scope::Authentication | Scope::AuthenticationClient | Scope::SignOn | Scope::SignOnGroup;

constexpr Scopes kHighAvailability = Scope::HaRelationship | Scope::HaThreads |
                                     Scope::HaStateMachine | Scope::HaState | Scope::HaPeer;

class Checker {
  public:
    Checker(bool json, ConfigProblems& problems) : json_(json), problems_(problems) {}

    /// `quiet`: something around it was refused, or has no effect, and said so.
    void check_map(const ConfigNode& map, Scope scope, const std::string& path, bool quiet,
                   bool is_beside_secret = false) {
        if (scope == Scope::Free) return;
        std::optional<bool> has_secret;  // computed at the first unknown keyword
        for (std::size_t i = 0; i < map.keys.size(); ++i) {
            const std::string at = joined(path, map.keys[i]);
            const Keyword* keyword = find_keyword(scope, map.keys[i]);
            if (keyword == nullptr) {
                if (!has_secret) has_secret = is_beside_secret || may_hold_secret(map, scope);
                const bool hides = *has_secret && map.children[i].key_column > 0;
                unknown(map.keys[i], map.children[i], map.key_origins[i], scope, hides ? path : at,
                        hides);
            } else if (is_misshapen_for_hook(map.children[i], *keyword)) {
                problems_.warn(map.key_origins[i], at,
                               "expected a list of maps: anything else there is ignored");
            } else if (!is_left_empty(map.children[i], *keyword, scope)) {
                check_value(map.children[i], *keyword, scope, map.key_origins[i], at, quiet);
            }
        }
    }

  private:
    /// Earlier releases ignored this keyword, so a file with a wrong value must still load.
    static bool is_misshapen_for_hook(const ConfigNode& value, const Keyword& keyword) {
        const auto is_map = [](const ConfigNode& item) { return item.kind == NodeKind::Map; };
        return keyword.name == "binding-variables" &&
               (value.kind != NodeKind::List || !std::ranges::all_of(value.children, is_map));
    }

    /// Tools with typed structures send "" or null for what they were not shown, and Kea takes it.
    bool is_left_empty(const ConfigNode& value, const Keyword& keyword, Scope scope) const {
        if (scope == Scope::Hook && keyword.name == "parameters")
            return value.kind == NodeKind::Null;
        return scope == Scope::DdnsClient && keyword.name == "replace-client-name" &&
               is_text(value, json_) && value.text.empty();
    }

    /// What `key` was probably to be; `value` stands behind it.
    static std::string hint_for(const std::string& key, const ConfigNode& value, Scope scope) {
        if (const std::string sign = odd_sign(key); !sign.empty()) return "; it has " + sign;
        const std::size_t colon = key.find(':');
        if (colon != std::string::npos && is_any_keyword(key.substr(0, colon))) {
            return "; expected a blank behind '" + key.substr(0, colon + 1) + "'";
        }
        const std::string_view nearest = nearest_keyword(scope, key);
        if (!nearest.empty()) return "; did you mean '" + std::string(nearest) + "'?";
        // {name: routers, data: 192.0.2.1, 192.0.2.2}
        const bool part = value.kind == NodeKind::Null && key.find('.') != std::string::npos;
        return part ? "; between '{' and '}' text with a ',' needs quotes" : "";
    }

    /// A typing mistake in such a map can turn a part of its secret into a keyword.
    static bool may_hold_secret(const ConfigNode& map, Scope scope) {
        static const std::vector<Keyword> kSecretRows = keywords_with(kIsSecret);
        const auto is_here = [&](const Keyword& row) { return row.scopes.contain(scope); };
        if (std::ranges::any_of(kSecretRows, is_here)) return true;
        for (std::size_t i = 0; i < map.keys.size(); ++i) {
            const std::string_view key = map.keys[i];
            const bool is_scalar = map.children[i].children.empty();
            if (is_scalar && names_secret(key.substr(0, key.find_first_of(": =")))) return true;
        }
        return false;
    }

    /// With `hides`, the message gives the keyword's column, and `path` is that of its map.
    void unknown(const std::string& key, const ConfigNode& value, Origin origin, Scope scope,
                 const std::string& path, bool hides) {
        if (scope == Scope::File && (key == "Logging" || key == "loggers")) {
            return problems_.error(origin, path,
                                   "'Logging' at the top level is Kea 1.x: move its 'loggers' into "
                                   "Dhcp4 or Dhcp6");
        }
        const std::string column = hides ? " at column " + std::to_string(value.key_column) : "";
        const std::string message = "unknown keyword in " + std::string(name_of(scope)) + column +
                                    hint_for(key, value, scope);
        if (kLenient.contain(scope)) {
            problems_.note(origin, path, message);
        } else {
            problems_.error(origin, path, message);
        }
    }

    void check_value(const ConfigNode& value, const Keyword& keyword, Scope scope, Origin origin,
                     const std::string& path, bool quiet) {
        // YAML gives a missing value the line of whatever follows it.
        const Origin value_origin =
            value.kind == NodeKind::Null ? origin : std::max(value.origin, origin);
        if (!has_type(value, keyword)) {
            // What stands where a secret belongs may be one: it is not repeated.
            const bool hides = keyword.has(kIsSecret)
                                   ? value.kind == NodeKind::Plain
                                   : keyword.name == "tsig-keys" && !value.text.empty();
            const std::string got = hides ? "something else" : describe(value);
            return problems_.error(value_origin, path,
                                   "expected " + expected(keyword) + ", got " + got);
        }
        if (keyword.has(kIsSecret) && value.text == kHiddenSecret) {
            problems_.error(value_origin, path,
                            "was hidden by config-get, which shows it to an admin only: write the "
                            "secret itself");
        }
        if (keyword.name != "comment" && !keyword.has(kIsSecret)) {
            check_signs(value, value_origin, path, keyword.has(kIsExpression));
        }
        if (keyword.type == ValueType::Text && kOfCallers.contain(scope) &&
            trimmed(value.text).size() != value.text.size()) {
            problems_.note(value_origin, path, "begins or ends with a blank, which counts");
        }
        const bool asks = asks_for_something(value, keyword);
        const bool scalar = value.kind != NodeKind::Map && value.kind != NodeKind::List;
        if (keyword.status == KeywordStatus::NotYet && asks && !quiet) {
            quiet = true;
            problems_.error(origin, path, not_yet(keyword, scalar));
        } else if (keyword.status == KeywordStatus::NoEffect && asks && !quiet) {
            quiet = true;
            no_effect(keyword, scope, origin, path);
        }
        check_inside(value, keyword, path, quiet);
    }

    static bool asks_for_something(const ConfigNode& value, const Keyword& keyword) {
        if (value.empty() || is_word(value.text, keyword.harmless)) return false;
        const bool known = value.kind == NodeKind::Map && keyword.inside != Scope::Free;
        if (!known || keyword.status != KeywordStatus::NoEffect) return true;
        for (std::size_t i = 0; i < value.keys.size(); ++i) {
            const Keyword* inside = find_keyword(keyword.inside, value.keys[i]);
            if (inside == nullptr || asks_for_something(value.children[i], *inside)) return true;
        }
        return false;
    }

    /// What nobody sees in a text, and nobody means. An expression may name any octet, written as
    /// \u0001: there only those count that a backslash and a letter stand for.
    void check_signs(const ConfigNode& value, Origin origin, const std::string& path,
                     bool is_expression = false) {
        const auto is_control = [&](char c) {
            if (is_expression) {
                return std::string_view("\a\b\v\f\x1b").find(c) != std::string_view::npos;
            }
            return (c >= 0 && c < ' ' && c != '\t' && c != '\r' && c != '\n') || c == 0x7f;
        };
        if (std::ranges::any_of(value.text, is_control)) {
            problems_.error(origin, path,
                            "has a control character, such as '\\b' stands for: write '\\\\' for "
                            "each backslash");
        } else if (const std::string sign = hidden_sign(value.text); !sign.empty()) {
            problems_.error(origin, path, "has " + sign);
        }
    }

    void no_effect(const Keyword& keyword, Scope scope, Origin origin, const std::string& path) {
        if (scope == Scope::HookParameters) return;  // said of the library
        // These scopes have many keywords for each reason, so one note covers them all.
        const bool by_reason = kHighAvailability.contain(scope) || scope == Scope::Ddns;
        const std::string topic = by_reason ? "" : std::string(keyword.name);
        problems_.note_once(topic + "|" + std::string(keyword.says), origin, path,
                            "has no effect: " + std::string(keyword.says));
    }

    static std::string not_yet(const Keyword& keyword, bool scalar) {
        std::string message =
            "is not built yet (it comes with " + std::string(keyword.says) + "): remove it";
        if (!keyword.harmless.empty()) {
            message += ", or set it to " + std::string(keyword.harmless);
        } else if (!scalar) {
            message += ", or leave it empty";
        }
        return message;
    }

    void check_inside(const ConfigNode& value, const Keyword& keyword, const std::string& path,
                      bool quiet) {
        if (keyword.type == ValueType::Map) check_map(value, keyword.inside, path, quiet);
        if (keyword.type == ValueType::MapList || keyword.type == ValueType::TextList) {
            for (std::size_t i = 0; i < value.children.size(); ++i) {
                const ConfigNode& item = value.children[i];
                const bool maps = keyword.type == ValueType::MapList;
                if (maps ? item.kind != NodeKind::Map : !is_text(item, json_)) {
                    const bool may_be_secret = keyword.name == "tsig-keys";
                    problems_.error(item.origin, joined(path, i),
                                    std::string("expected ") +
                                        (maps ? "a map of keywords" : "a text") + ", got " +
                                        (may_be_secret ? "something else" : describe(item)));
                } else if (!maps) {
                    check_signs(item, item.origin, joined(path, i));
                } else {
                    check_map(item, keyword.inside, joined(path, i), quiet);
                }
            }
        }
    }

    bool has_type(const ConfigNode& value, const Keyword& keyword) const {
        switch (keyword.type) {
            case ValueType::Integer: {
                if (is_text(value, json_) && is_word(value.text, keyword.words)) return true;
                const auto number = integer_of(value);
                return number && *number >= 0 &&
                       static_cast<std::uint64_t>(*number) >= keyword.min &&
                       static_cast<std::uint64_t>(*number) <= integer_max(keyword);
            }
            case ValueType::Real:
                return real_of(value).has_value();
            case ValueType::Boolean:
                return boolean_of(value).has_value();
            case ValueType::Text:
                return is_text(value, json_);
            case ValueType::Word:
                return is_text(value, json_) && is_word(value.text, keyword.words);
            case ValueType::Map:
                return value.kind == NodeKind::Map;
            case ValueType::MapList:
            case ValueType::TextList:
                return value.kind == NodeKind::List;
            case ValueType::List:
                return value.kind == NodeKind::List || value.kind == NodeKind::Map;
        }
        return false;
    }

    static bool is_word(std::string_view text, std::string_view words) {
        while (!words.empty()) {
            const std::size_t bar = std::min(words.find('|'), words.size());
            if (equal_ignoring_case(text, words.substr(0, bar))) return true;
            words.remove_prefix(std::min(bar + 1, words.size()));
        }
        return false;
    }

    bool json_;
    ConfigProblems& problems_;
};

}  // namespace

void check_keywords(const ConfigNode& root, bool json, ConfigProblems& problems) {
    Checker(json, problems).check_map(root, Scope::File, "", false);
}

void check_hook_keywords(const ConfigNode& parameters, Scope scope, const std::string& path,
                         bool refused, bool json, ConfigProblems& problems, bool is_beside_secret) {
    Checker(json, problems).check_map(parameters, scope, path, refused, is_beside_secret);
}

}  // namespace leasehold
