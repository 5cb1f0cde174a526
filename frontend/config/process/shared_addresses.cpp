#include "config/process/shared_addresses.h"

#include <algorithm>
#include <charconv>

#include "base/loopback.h"
#include "base/text.h"
#include "config/document/value.h"
#include "domain/clients/subnet_ends.h"

namespace leasehold {
namespace {

bool can_be_shared(const Ip& address) {
    const ByteView octets = address.bytes();
    const bool is_special =
        address.is_v4() ? octets[0] == 0 || octets[0] >= 224 : octets[0] >= 0xfe;
    return !is_special && !address.is_unspecified() && !is_loopback(address);
}

Result<SharedAddress> address_with_network(std::string_view text) {
    const std::size_t slash = text.find('/');
    const auto address = Ip::from_text(text.substr(0, slash));
    if (!address) return fail("expected an address first");
    if (!can_be_shared(*address)) {
        return fail("expected a unicast address that is neither loopback nor link-local");
    }
    if (slash == std::string_view::npos) return SharedAddress{*address};
    const std::string_view digits = text.substr(slash + 1);
    const std::size_t bits = address->bytes().size() * 8;
    std::uint8_t length = 0;
    const auto [stop, problem] = std::from_chars(digits.begin(), digits.end(), length);
    if (problem != std::errc{} || stop != digits.end() || length == 0 || length > bits) {
        return fail("expected a prefix length from 1 to " + std::to_string(bits));
    }
    const Prefix network{first_of_network(*address, length), length};
    if (is_unusable_end(network, *address)) {
        return fail("expected the address of a host, not that of the network or its broadcast");
    }
    return SharedAddress{*address, length == bits ? std::nullopt : std::optional(network)};
}

Result<void> read_gateway(std::string_view text, SharedAddress& shared) {
    const auto gateway = Ip::from_text(text);
    if (!gateway || gateway->is_v4() != shared.address.is_v4() || *gateway == shared.address) {
        return fail("expected a router's address of the same family after 'via'");
    }
    const bool is_link_local = Prefix::from_text("fe80::/10")->contains(*gateway);
    if (!is_link_local && !(shared.network && shared.network->contains(*gateway))) {
        return fail("expected a prefix length whose network contains the gateway");
    }
    shared.gateway = *gateway;
    return {};
}

Result<SharedAddress> shared_address_of(std::string_view text) {
    std::vector<std::string_view> words = split(text, ' ');
    std::erase(words, "");
    auto shared = address_with_network(words.empty() ? "" : words.front());
    for (std::size_t at = 1; shared && at < words.size(); at += 2) {
        const bool has_value = at + 1 < words.size();
        if (has_value && words[at] == "dev" && shared->interface.empty()) {
            shared->interface = words[at + 1];
        } else if (has_value && words[at] == "via" && !shared->gateway) {
            const auto read = read_gateway(words[at + 1], *shared);
            if (!read) return std::unexpected(read.error());
        } else {
            return fail("expected only 'dev INTERFACE' and 'via GATEWAY' after the address");
        }
    }
    return shared;
}

}  // namespace

std::vector<SharedAddress> read_shared_addresses(const Section& section,
                                                 const ClusterConfig& cluster) {
    const auto items = section.texts("shared-addresses");
    if (items.size() > kSharedAddressesMax) {
        section.error("shared-addresses", "expected at most " +
                                              std::to_string(kSharedAddressesMax) +
                                              " addresses, got " + std::to_string(items.size()));
        return {};
    }
    std::vector<SharedAddress> all;
    for (const auto& item : items) {
        const auto refuse = [&](const std::string& why) {
            section.problems().error(item.origin, item.path, why);
        };
        const auto shared = shared_address_of(item.text);
        if (!shared) {
            refuse(shared.error().message + ", got '" + item.text +
                   "'. Write 192.0.2.67, or in full 192.0.2.67/24 dev eth0 via 192.0.2.1");
        } else if (std::ranges::contains(all, shared->address, &SharedAddress::address)) {
            refuse(shared->address.text() + " appears a second time");
        } else if (shared->address == cluster.address) {
            refuse(shared->address.text() +
                   " is cluster.address too: give gossip an address that stays on this host");
        } else {
            all.push_back(*shared);
        }
    }
    return all;
}

}  // namespace leasehold
