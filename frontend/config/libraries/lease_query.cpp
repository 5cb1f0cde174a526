// The parameters of lease_query: who may ask for leases, and the server that is asked in bulk.

#include <algorithm>

#include "base/text.h"
#include "config/document/value.h"
#include "config/readers.h"

namespace leasehold {
namespace {

/// An address, or a prefix of several.
std::optional<Prefix> requester_of(const std::string& text, Family family) {
    const std::string whole = text.find('/') != text.npos ? text
                              : family == Family::V4      ? text + "/32"
                                                          : text + "/128";
    const auto prefix = network_of(whole);
    return prefix && is_of(prefix->address, family) ? std::optional(*prefix) : std::nullopt;
}

std::vector<std::uint8_t> read_lengths(const Section& parameters) {
    std::vector<std::uint8_t> lengths;
    for (const ConfigNode& item : parameters.node().find("prefix-lengths")->children) {
        const auto length = integer_of(item);
        if (length && *length >= 1 && *length <= kAddressLength6) {
            lengths.push_back(static_cast<std::uint8_t>(*length));
        } else {
            parameters.error("prefix-lengths",
                             "expected numbers from 1 to 128, got '" + item.text + "'");
        }
    }
    return lengths;
}

void read_bulk(const Section& advanced, LeaseQueryConfig& config) {
    const Family family = advanced.family();
    const bool v4 = family == Family::V4;
    config.bulk = advanced.boolean("bulk-query-enabled").value_or(false);
    const std::string text = advanced.text("lease-query-ip").value_or(v4 ? "127.0.0.1" : "::1");
    const auto address = Ip::from_text(trimmed(text));
    if (address && is_of(*address, family)) {
        config.address = *address;
    } else {
        advanced.error("lease-query-ip", std::string("expected an ") + (v4 ? "IPv4" : "IPv6") +
                                             " address, got '" + text + "'");
    }
    const std::uint32_t standard_port = v4 ? kServerPort4 : kServerPort6;
    config.port = static_cast<std::uint16_t>(
        advanced.integer("lease-query-tcp-port").value_or(standard_port));
    const auto number = [&](std::string_view key, std::uint32_t& value) {
        value = advanced.integer(key).value_or(value);
    };
    number("max-requester-connections", config.connections_max);
    number("max-requester-idle-time", config.idle_max_s);
    number("max-leases-per-fetch", config.page_size);
    // Each connection has a page in memory.
    constexpr std::uint32_t kPageMax = 1000;
    config.page_size = std::min(config.page_size, kPageMax);
}

}  // namespace

void read_lease_query_hook(const Section& hook, Config& config) {
    const auto parameters = hook.map("parameters");
    if (!parameters || parameters->texts("requesters").empty()) {
        return hook.note("library", "no lease query is answered: its parameters need 'requesters'");
    }
    LeaseQueryConfig& made = config.lease_query;
    for (const Section::Item& item : parameters->texts("requesters")) {
        if (const auto requester = requester_of(item.text, config.family)) {
            made.requesters.push_back(*requester);
        } else {
            parameters->problems().error(
                item.origin, item.path,
                "expected an " + std::string(config.family == Family::V4 ? "IPv4" : "IPv6") +
                    " address or prefix, got '" + item.text + "'");
        }
    }
    if (parameters->has("prefix-lengths")) {
        made.prefix_lengths = read_lengths(*parameters);
        if (config.family == Family::V4) {
            parameters->note("prefix-lengths", "has no effect: DHCPv4 delegates no prefixes");
        }
    }
    if (const auto advanced = parameters->map("advanced")) read_bulk(*advanced, made);
}

}  // namespace leasehold
