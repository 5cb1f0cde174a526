#include "control/known_arguments.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "config/keywords/keywords.h"

namespace leasehold {
namespace {

constexpr std::size_t kArgumentsMax = 1000;
constexpr std::size_t kListMax = 10'000;
/// Higher, because a program may list the ids of all subnets, or a command for each.
constexpr std::size_t kSubnetListMax = 100'000;

using ArgumentNames = std::vector<std::string_view>;

ArgumentNames names_in(std::string_view words) {
    ArgumentNames names;
    while (!words.empty()) {
        names.push_back(words.substr(0, words.find(' ')));
        words.remove_prefix(std::min(names.back().size() + 1, words.size()));
    }
    return names;
}

/// The known name that `key` probably misspells, or an empty string.
std::string_view meant_by(const std::string& key, const ArgumentNames& known) {
    constexpr std::size_t kShortWord = 4;
    std::string name = lower_case(key);
    std::ranges::replace(name, '_', '-');
    // The configuration says "lifetime" where lease commands say "lft".
    if (const std::size_t at = name.find("lifetime"); at != name.npos) {
        name = name.substr(0, at) + "lft";
    }
    if (const std::string_view near = nearest_word(known, name); !near.empty()) {
        // Two different letters turn a short word into another word: "note" is not "name".
        const auto is_foreign = [&](char letter) { return near.find(letter) == near.npos; };
        if (name.size() > kShortWord || std::ranges::count_if(name, is_foreign) < 2) return near;
    }
    // "period" for "max-period", "file" for "filename".
    const auto whole = std::ranges::find_if(known, [&](std::string_view one) {
        return name.size() >= kShortWord && (one.starts_with(name) || one.ends_with(name));
    });
    return whole == known.end() ? std::string_view() : *whole;
}

bool checks_itself(const KnownArguments& names) {
    return names.known.empty() && !names.documented.empty();
}

/// The keys that are in neither `known` nor `related`.
std::vector<std::string> unknown_keys(const KnownArguments& names, const Json& arguments) {
    std::vector<std::string> keys;
    if (checks_itself(names)) return keys;
    const ArgumentNames known = names_in(names.known), related = names_in(names.related);
    for (const auto& [key, value] : arguments.items()) {
        if (!std::ranges::contains(known, key) && !std::ranges::contains(related, key))
            keys.push_back(key);
    }
    return keys;
}

/// The known name that `key` probably misspells, unless the arguments have that one too.
std::string missing_name(const KnownArguments& names, const Json& arguments,
                         const std::string& key) {
    const std::string meant(meant_by(key, names_in(names.known)));
    return arguments.contains(meant) ? "" : meant;
}

std::string misspelt(const std::string& key, const std::string& meant) {
    return "unsupported argument '" + key + "': write '" + meant + "'";
}

std::string size_fault(const Json& arguments) {
    if (arguments.size() > kArgumentsMax) {
        return "the command has more than " + std::to_string(kArgumentsMax) + " arguments";
    }
    for (const auto& [key, value] : arguments.items()) {
        const std::size_t most = key == "subnets" || key == "commands" ? kSubnetListMax : kListMax;
        if (value.is_array() && value.size() > most) {
            return "'" + key + "' has more than " + std::to_string(most) +
                   " entries: send them in several commands";
        }
    }
    return "";
}

/// A command must not write because it has overlooked a `dry-run` inside one of its objects.
std::string dry_run_fault(const Json& arguments) {
    const auto asks = [](const Json& value) { return value.contains(kDryRun); };
    for (const auto& [key, value] : arguments.items()) {
        if (key == kDryRun && !value.is_boolean()) return "'dry-run' parameter must be a boolean";
        // config-apply checks its entries itself, and gives their positions.
        if (key == "user-context" || key == "commands") continue;
        if (asks(value) || (value.is_array() && std::ranges::any_of(value, asks)))
            return "'dry-run' belongs beside '" + key + "', not inside it";
    }
    return "";
}

}  // namespace

bool KnownArguments::has(std::string_view name) const {
    return std::ranges::contains(names_in(known), name) ||
           std::ranges::contains(names_in(documented), name);
}

Result<std::vector<const ArgumentRow*>> describe_arguments(std::string_view command,
                                                           const KnownArguments& names) {
    const auto is_prefix = [&](std::string_view prefix) { return command.starts_with(prefix); };
    const auto all = argument_rows();
    std::vector<const ArgumentRow*> rows;
    for (const auto name : names_in(names.documented.empty() ? names.known : names.documented)) {
        const auto found = std::ranges::find_if(all, [&](const ArgumentRow& row) {
            return row.name == name &&
                   (row.commands.empty() || std::ranges::any_of(names_in(row.commands), is_prefix));
        });
        if (found == all.end()) return fail("argument_rows.cpp lacks " + std::string(name));
        rows.push_back(&*found);
    }
    return rows;
}

std::string write_argument_fault(const KnownArguments& names, const Json& arguments) {
    if (!arguments.is_object())
        return arguments.empty() ? "" : "the command needs a map of 'arguments'";
    if (std::string why = size_fault(arguments); !why.empty()) return why;
    const std::vector<std::string> unknown = unknown_keys(names, arguments);
    if (unknown.empty()) return dry_run_fault(arguments);
    const std::string& key = unknown.front();
    if (const std::string meant = missing_name(names, arguments, key); !meant.empty())
        return misspelt(key, meant);
    const auto expected = names_in(names.documented.empty() ? names.known : names.documented);
    return "unsupported argument '" + key + "': expected " +
           (expected.empty() ? "none" : join(expected, ", "));
}

std::string read_argument_fault(const KnownArguments& names, const Json& arguments) {
    if (!arguments.is_object()) return "";
    if (std::string why = size_fault(arguments); !why.empty()) return why;
    const ArgumentNames needless =
        names_in(arguments.contains("ip-address") ? names.needless_with_address : "");
    for (const std::string& key : unknown_keys(names, arguments)) {
        const std::string meant = missing_name(names, arguments, key);
        if (!meant.empty() && !std::ranges::contains(needless, meant)) return misspelt(key, meant);
    }
    return "";
}

std::string ignored_arguments_note(const KnownArguments& names, const Json& arguments) {
    if (!arguments.is_object() || checks_itself(names)) return "";
    const std::vector<std::string> keys = unknown_keys({names.known}, arguments);
    if (keys.empty()) return "";
    const std::string quoted = "'" + join(keys, "', '") + "'";
    return keys.size() == 1 ? "The argument " + quoted + " was ignored."
                            : "The arguments " + quoted + " were ignored.";
}

}  // namespace leasehold
