#include "control/known_arguments.h"

#include <algorithm>
#include <map>
#include <vector>

#include "base/text.h"
#include "config/keywords/keywords.h"

namespace leasehold {
namespace {

/// Each field is a list of words with blanks between them.
struct ArgumentRow {
    std::string_view commands;  ///< '#' stands for 4 and 6
    std::string_view known;
    /// Not read, but spelt correctly: related commands take or show them.
    std::string_view related = {};
};

constexpr std::string_view kLeaseWords =
    "client-id cltt comment duid expire force-create fqdn-fwd fqdn-rev hostname hw-address iaid "
    "ip-address pool-id preferred-lft prefix-len state subnet-id type user-context valid-lft";
constexpr std::string_view kHostWords =
    "boot-file-name circuit-id client-classes client-id comment duid excluded-prefixes flex-id "
    "hostname hw-address identifier identifier-type ip-address ip-addresses next-server "
    "option-data prefixes server-hostname subnet-id user-context";

constexpr ArgumentRow kArgumentRows[] = {
    // tidy: table
    {"class-get network#-get", "name"},
    {"config-write lease#-write", "filename"},
    {"shutdown", "exit-value"},
    {"dhcp-disable", "max-period origin origin-id"},
    {"dhcp-enable", "origin origin-id"},
    {"trace-client", "circuit-id client-id duid flex-id hw-address max-period"},
    {"interface-add", "interfaces"},
    {"subnet#-get", "id subnet"},
    {"ha-continue ha-heartbeat ha-maintenance-cancel ha-maintenance-start ha-reset", "server-name"},
    {"ha-sync ha-sync-complete-notify", "server-name"},
    {"ha-maintenance-notify", "cancel server-name"},
    {"ha-scopes", "scopes server-name"},
    {"lease#-add lease#-update", kLeaseWords},
    {"lease4-get lease4-del", "identifier identifier-type ip-address subnet-id", kLeaseWords},
    {"lease6-get lease6-del", "iaid identifier identifier-type ip-address subnet-id type",
     kLeaseWords},
    {"lease#-get-all", "subnets"},
    {"lease#-get-page", "from limit"},
    {"lease#-get-by-hw-address", "hw-address", kLeaseWords},
    {"lease4-get-by-client-id", "client-id", kLeaseWords},
    {"lease6-get-by-duid", "duid", kLeaseWords},
    {"lease#-get-by-hostname", "hostname", kLeaseWords},
    {"lease#-get-by-state", "state subnet-id", kLeaseWords},
    {"lease#-resend-ddns", "ip-address", kLeaseWords},
    {"lease#-wipe", "subnet-id"},
    {"lease6-bulk-apply", "deleted-leases leases"},
    {"leases-reclaim", "remove"},
    {"reservation-add reservation-update", "operation-target reservation"},
    {"reservation-get reservation-del",
     "identifier identifier-type ip-address operation-target subnet-id", kHostWords},
    {"reservation-get-all", "operation-target subnet-id"},
    {"reservation-get-page", "from limit operation-target source-index subnet-id"},
    {"reservation-get-by-address", "ip-address operation-target subnet-id", kHostWords},
    {"reservation-get-by-hostname", "hostname operation-target subnet-id", kHostWords},
    {"reservation-get-by-id", "identifier identifier-type operation-target subnet-id", kHostWords},
    {"stat-lease#-get", "subnet-id subnet-range"},
    {"statistic-get statistic-remove statistic-reset", "name"},
    {"statistic-sample-age-set", "duration name"},
    {"statistic-sample-age-set-all", "duration"},
    {"statistic-sample-count-set", "max-samples name"},
    {"statistic-sample-count-set-all", "max-samples"},
};

constexpr std::size_t kArgumentsMax = 1000;
constexpr std::size_t kListMax = 10'000;
/// A program may list the ids of all subnets.
constexpr std::size_t kSubnetListMax = 100'000;

using ArgumentNames = std::vector<std::string_view>;
struct KnownArguments {
    ArgumentNames known, related;
};

ArgumentNames names_in(std::string_view words) {
    ArgumentNames names;
    while (!words.empty()) {
        names.push_back(words.substr(0, words.find(' ')));
        words.remove_prefix(std::min(names.back().size() + 1, words.size()));
    }
    return names;
}

const KnownArguments* arguments_of(std::string_view command) {
    static const auto kByCommand = [] {
        std::map<std::string, KnownArguments, std::less<>> all;
        for (const ArgumentRow& row : kArgumentRows) {
            for (const std::string_view pattern : names_in(row.commands)) {
                for (const char family : {'4', '6'}) {
                    std::string name(pattern);
                    std::ranges::replace(name, '#', family);
                    all[name] = {names_in(row.known), names_in(row.related)};
                }
            }
        }
        return all;
    }();
    const auto found = kByCommand.find(command);
    return found == kByCommand.end() ? nullptr : &found->second;
}

/// The known name that `key` looks like; empty: none.
std::string_view meant_by(const std::string& key, const ArgumentNames& known) {
    constexpr std::size_t kShortWord = 4;
    std::string name = lower_case(key);
    std::ranges::replace(name, '_', '-');
    // The configuration's word for the "lft" of a lease.
    if (const std::size_t at = name.find("lifetime"); at != name.npos) {
        name = name.substr(0, at) + "lft";
    }
    if (const std::string_view near = nearest_word(known, name); !near.empty()) {
        // Two other letters make another word of a short one: "note" is no "name".
        const auto is_foreign = [&](char letter) { return near.find(letter) == near.npos; };
        if (name.size() > kShortWord || std::ranges::count_if(name, is_foreign) < 2) return near;
    }
    // "period" for "max-period", "file" for "filename".
    const auto whole = std::ranges::find_if(known, [&](std::string_view one) {
        return name.size() >= kShortWord && (one.starts_with(name) || one.ends_with(name));
    });
    return whole == known.end() ? std::string_view() : *whole;
}

}  // namespace

bool has_known_arguments(std::string_view command) { return arguments_of(command) != nullptr; }

std::string argument_fault(std::string_view command, const Json& arguments) {
    if (!arguments.is_object()) return "";
    if (arguments.size() > kArgumentsMax) {
        return "the command has more than " + std::to_string(kArgumentsMax) + " arguments";
    }
    const KnownArguments* names = arguments_of(command);
    for (const auto& [key, value] : arguments.items()) {
        const std::size_t most = key == "subnets" ? kSubnetListMax : kListMax;
        if (value.is_array() && value.size() > most) {
            return "'" + key + "' has more than " + std::to_string(most) +
                   " entries: send them in several commands";
        }
        if (names == nullptr || std::ranges::count(names->known, key) > 0 ||
            std::ranges::count(names->related, key) > 0) {
            continue;
        }
        const std::string meant(meant_by(key, names->known));
        // Beside the right name it does no harm.
        if (meant.empty() || arguments.contains(meant)) continue;
        return "unsupported argument '" + key + "': write '" + meant + "'";
    }
    return "";
}

}  // namespace leasehold
