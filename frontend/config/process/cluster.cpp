// Reads the `cluster` section, which configures how frontends find and reach each other.
#include <charconv>

#include "base/bytes.h"
#include "config/process/shared_addresses.h"
#include "config/readers.h"

namespace leasehold {
namespace {

constexpr std::size_t kKeyMin = 16;

/// key = at least 32 hexadecimal digits, in pairs | any other text of at least 16 octets
Bytes key_of(const std::string& text) {
    const auto octets = from_hex(text);
    return octets && octets->size() >= kKeyMin ? *octets : to_bytes(as_bytes(text));
}

/// Returns an empty key if none is given, or after reporting that it is too short.
Bytes read_key(const Section& section, std::string_view keyword) {
    const std::string text = section.text(keyword).value_or("");
    if (text.empty()) return {};
    Bytes key = key_of(text);
    if (key.size() >= kKeyMin) return key;
    section.error(keyword, "expected at least 16 octets (32 hexadecimal digits), got " +
                               std::to_string(key.size()));
    return {};
}

std::optional<std::uint16_t> port_of(std::string_view text) {
    std::uint16_t port = 0;
    const char* const end = text.data() + text.size();
    const auto [stop, problem] = std::from_chars(text.data(), end, port);
    if (problem != std::errc{} || stop != end || port == 0) return std::nullopt;
    return port;
}

std::vector<ClusterSeed> read_seeds(const Section& section, std::uint16_t standard_port) {
    std::vector<ClusterSeed> seeds;
    for (const auto& item : section.texts("seeds")) {
        if (const auto seed = endpoint_of(item.text, standard_port)) {
            seeds.push_back(*seed);
        } else {
            section.problems().error(item.origin, item.path,
                                     "expected an address and perhaps a port, such as "
                                     "192.0.2.1:7946 or [2001:db8::1]:7946, got '" +
                                         item.text + "'");
        }
    }
    return seeds;
}

std::optional<Ip> read_address(const Section& section) {
    const std::string text = section.text("address").value_or("");
    if (text.empty()) return std::nullopt;
    const auto address = Ip::from_text(text);
    if (address && !address->is_unspecified()) return *address;
    section.error("address",
                  "expected an address of this host that the other frontends reach, got '" + text +
                      "'; without it the first address served is taken");
    return std::nullopt;
}

}  // namespace

std::optional<ClusterSeed> endpoint_of(std::string_view text, std::uint16_t standard_port) {
    std::string_view host = text;
    std::optional<std::string_view> port;
    if (text.starts_with('[')) {
        const std::size_t close = text.find(']');
        if (close == std::string_view::npos) return std::nullopt;
        host = text.substr(1, close - 1);
        const std::string_view rest = text.substr(close + 1);
        if (!rest.empty() && rest.front() != ':') return std::nullopt;
        if (!rest.empty()) port = rest.substr(1);
    } else if (const std::size_t colon = text.find(':'); colon == text.rfind(':')) {
        host = text.substr(0, colon);
        if (colon != std::string_view::npos) port = text.substr(colon + 1);
    }
    const auto address = Ip::from_text(host);
    const auto number = port ? port_of(*port) : std::optional(standard_port);
    if (!address || address->is_unspecified() || !number) return std::nullopt;
    if (text.starts_with('[') && address->is_v4()) return std::nullopt;
    return ClusterSeed{*address, *number};
}

ClusterConfig read_cluster(const Section& dhcp) {
    ClusterConfig cluster;
    const auto section = dhcp.map("cluster");
    if (!section) return cluster;
    cluster.address = read_address(*section);
    cluster.port = static_cast<std::uint16_t>(section->integer("port").value_or(cluster.port));
    cluster.key = read_key(*section, "key");
    cluster.previous_key = read_key(*section, "previous-key");
    if (cluster.key.empty() && !cluster.previous_key.empty()) {
        section->error("previous-key", "needs 'key', the new one, beside it");
    }
    cluster.seeds = read_seeds(*section, cluster.port);
    cluster.shared_addresses = read_shared_addresses(*section, cluster);
    cluster.replaces_dead = section->boolean("replaces-dead").value_or(false);
    const auto number = [&](std::string_view name, std::uint32_t standard) {
        return section->integer(name).value_or(standard);
    };
    cluster.heartbeat_delay_ms = number("heartbeat-delay", cluster.heartbeat_delay_ms);
    cluster.max_response_delay_ms = number("max-response-delay", cluster.max_response_delay_ms);
    cluster.max_ack_delay_ms = number("max-ack-delay", cluster.max_ack_delay_ms);
    cluster.weight = number("weight", cluster.weight);
    return cluster;
}

void check_timings(const Section& dhcp, const ClusterConfig& cluster) {
    const auto section = dhcp.map("cluster");
    if (!section || cluster.max_response_delay_ms >= cluster.heartbeat_delay_ms) return;
    section->error("max-response-delay", "expected at least heartbeat-delay, which is " +
                                             std::to_string(cluster.heartbeat_delay_ms) + ", got " +
                                             std::to_string(cluster.max_response_delay_ms));
}

}  // namespace leasehold
