#include "domain/settings/subnet_limit.h"

#include <algorithm>

#include "base/escape.h"
#include "base/text.h"

namespace leasehold {
namespace {

constexpr std::string_view kLimitPrefixWord = "subnet ", kLimitNetworkWord = "shared-network ";
constexpr std::size_t kLimitNetworkNameMax = 255;

template <class Value>
void add_missing(std::vector<Value>& to, const std::vector<Value>& values) {
    for (const Value& value : values) {
        if (std::ranges::count(to, value) == 0) to.push_back(value);
    }
}

}  // namespace

bool SubnetLimit::has_within(const Prefix& prefix) const {
    return std::ranges::any_of(prefixes, [&](const Prefix& outer) {
        return outer.length <= prefix.length && outer.contains(prefix.address);
    });
}

bool SubnetLimit::covers(const Prefix& subnet, std::string_view network) const {
    return has_within(subnet) || (!network.empty() && std::ranges::count(networks, network) > 0);
}

void SubnetLimit::add(const SubnetLimit& other) {
    add_missing(prefixes, other.prefixes);
    add_missing(networks, other.networks);
}

SubnetLimit SubnetLimit::intersection(const SubnetLimit& other) const {
    SubnetLimit common;
    for (const Prefix& prefix : prefixes) {
        if (other.has_within(prefix)) common.prefixes.push_back(prefix);
    }
    for (const Prefix& prefix : other.prefixes) {
        if (has_within(prefix) && !common.has_within(prefix)) common.prefixes.push_back(prefix);
    }
    for (const std::string& name : networks) {
        if (std::ranges::count(other.networks, name) > 0) common.networks.push_back(name);
    }
    return common;
}

Result<SubnetLimit> subnet_limit_of(std::span<const std::string> prefixes,
                                    std::span<const std::string> networks) {
    const std::size_t count = prefixes.size() + networks.size();
    if (count == 0 || count > kSubnetLimitEntriesMax) {
        return fail("expected 1 to " + std::to_string(kSubnetLimitEntriesMax) +
                    " entries in 'subnets' and 'shared-networks' together, got " +
                    std::to_string(count));
    }
    SubnetLimit limit;
    for (const std::string& text : prefixes) {
        const auto prefix = Prefix::from_text(trimmed(text));
        if (!prefix) {
            return fail("'subnets' takes prefixes such as 192.0.2.0/24, without host bits, got '" +
                        escaped_line(text, kLimitNetworkNameMax) + "'");
        }
        limit.add({{*prefix}});
    }
    for (const std::string& name : networks) {
        if (name.empty() || escaped_line(name, kLimitNetworkNameMax) != name) {
            return fail(
                "'shared-networks' takes names of 1 to 255 bytes, without control characters");
        }
        limit.add({{}, {name}});
    }
    return limit;
}

std::string stored_text_of(const std::optional<SubnetLimit>& limit) {
    if (!limit) return "";
    std::string text;
    for (const Prefix& prefix : limit->prefixes)
        text.append(kLimitPrefixWord).append(prefix.text()).append("\n");
    for (const std::string& name : limit->networks)
        text.append(kLimitNetworkWord).append(name).append("\n");
    return text.empty() ? "\n" : text;
}

std::optional<SubnetLimit> stored_subnet_limit(std::string_view text) {
    if (text.empty()) return std::nullopt;
    SubnetLimit limit;
    for (const std::string_view line : split(text, '\n')) {
        if (line.starts_with(kLimitNetworkWord)) {
            limit.networks.emplace_back(line.substr(kLimitNetworkWord.size()));
        } else if (line.starts_with(kLimitPrefixWord)) {
            const auto prefix = Prefix::from_text(line.substr(kLimitPrefixWord.size()));
            if (prefix) limit.prefixes.push_back(*prefix);
        }
    }
    return limit;
}

}  // namespace leasehold
