// The parameters of the library radius, and the subnets that are exempt from it.

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "config/check.h"
#include "config/document/secret_text.h"
#include "config/document/value.h"
#include "config/packet_hook.h"
#include "config/radius/radius_attributes.h"
#include "config/readers.h"
#include "config/subscribers/event_subscribers.h"
#include "domain/events/subscriber_settings.h"

namespace leasehold {
namespace {

std::string read_radius_secret(const Section& server, const ReadFile& read_file) {
    if (server.has("secret") == server.has("secret-file")) {
        server.error("", "expected either 'secret-file' or 'secret'");
        return "";
    }
    const std::string_view key = server.has("secret") ? "secret" : "secret-file";
    Result<Secret> secret = Secret{server.text(key).value_or(""), ""};
    if (key == "secret-file") secret = read_secret(secret->text, read_file);
    if (!secret) {
        server.error(key, secret.error().message);
        return "";
    }
    if (secret->text.empty()) server.error(key, "expected a secret, but it is empty");
    const std::string_view text = secret->text;
    if (trimmed(text) != text || text.find("\xc2\xa0") != std::string_view::npos) {
        secret->doubt =
            "the secret has a space at its start or end, or a no-break space: remove it, unless "
            "the server's has it too";
    }
    if (!secret->doubt.empty()) server.note(key, secret->doubt);
    return secret->text;
}

/// The settings that both services share.
RadiusServers read_radius_tries(const Section& parameters) {
    RadiusServers servers;
    if (const std::string source = parameters.text("bindaddr").value_or("*"); source != "*") {
        const auto address = Ip::from_text(source);
        if (!address) parameters.error("bindaddr", "expected an address of this host, or *");
        if (address && !address->is_unspecified()) servers.source = *address;
    }
    if (const auto time = parameters.integer("timeout")) servers.timeout = seconds(*time);
    if (const auto time = parameters.integer("deadtime")) servers.deadtime = seconds(*time);
    servers.retries = parameters.integer("retries").value_or(servers.retries);
    return servers;
}

RadiusServers read_radius_servers(const Section& service, RadiusServers servers,
                                  std::uint16_t usual_port, const ReadFile& read_file) {
    constexpr std::size_t kRadiusServersMax = 16;
    if (!service.boolean("enabled").value_or(true)) return servers;
    for (const Section& entry : service.list("servers")) {
        RadiusServer server{entry.text("name").value_or(""),
                            static_cast<std::uint16_t>(entry.integer("port").value_or(usual_port)),
                            read_radius_secret(entry, read_file)};
        const auto address = Ip::from_text(server.name);
        const auto is_of_name = [](unsigned char c) {
            return std::isalnum(c) != 0 || c == '-' || c == '.' || c == '_';
        };
        if (server.name.empty() || (!address && !std::ranges::all_of(server.name, is_of_name))) {
            entry.error("name", "expected the server's address or name, without a port");
        } else if (address && servers.source && address->is_v4() != servers.source->is_v4()) {
            entry.error("name", "expected an address of the same family as 'bindaddr'");
        }
        servers.list.push_back(std::move(server));
    }
    if (servers.list.size() > kRadiusServersMax)
        service.error("servers", "expected at most 16 servers");
    if (servers.list.empty()) service.note("servers", "has no server, so this service is off");
    return servers;
}

IdentifierType read_radius_identifier(const Section& parameters, const Config& config) {
    const std::string key = numbered("identifier-type", config.family);
    const std::string name = lower_case(
        parameters.text(key).value_or(config.family == Family::V4 ? "client-id" : "duid"));
    using enum IdentifierType;
    IdentifierType chosen = ClientId;
    for (const IdentifierType type : {HwAddress, Duid, CircuitId, FlexId}) {
        if (name_of(type) == name) chosen = type;
    }
    if (chosen == FlexId && !config.flex_id) {
        parameters.error(key, "needs libdhcp_flex_id.so with an 'identifier-expression'");
    }
    return chosen;
}

RadiusAccess read_radius_access(const Section& parameters, const Section& service,
                                const Config& config) {
    RadiusAccess access;
    access.identifier = read_radius_identifier(parameters, config);
    access.reselects_by_address = parameters.boolean("reselect-subnet-address").value_or(false);
    access.reselects_by_pool = parameters.boolean("reselect-subnet-pool").value_or(false);
    if (const auto time = service.integer("cache-time")) access.cache_time = seconds(*time);
    if (const auto time = service.integer("reject-cache-time")) {
        access.reject_cache_time = seconds(*time);
    }
    access.pending_max = service.integer("max-pending-requests").value_or(0);
    access.failures = read_failure_rules(service);
    return access;
}

void add_accounting_subscriber(const Section& service, const RadiusSettings& settings,
                               Config& config) {
    const auto names_cluster = [](const ConfiguredAttribute& attribute) {
        const std::uint8_t number = radius_attribute_of(attribute.definition, {}).type;
        return number == radius::kNasIpAddress || number == radius::kNasIpv6Address;
    };
    if (!config.has_own_database &&
        std::ranges::none_of(settings.accounting_attributes, names_cluster)) {
        service.problems().warn(
            service.origin(), service.path(),
            "each frontend would send its own NAS-IP-Address, and a RADIUS server may then not "
            "match a Stop with its Start: set one for the whole cluster in 'attributes'");
    }
    SubscriberSettings subscriber{.name = "radius", .kinds = kAccountedKinds};
    const auto has_name = [&](const auto& other) { return other->name == subscriber.name; };
    if (std::ranges::any_of(config.subscribers, has_name)) {
        service.error("", "its backlog is called 'radius': rename that entry of event-subscribers");
    }
    subscriber.backlog_max = service.integer("max-backlog").value_or(subscriber.backlog_max);
    subscriber.backlog_age_max_s = read_backlog_age(service).value_or(subscriber.backlog_age_max_s);
    subscriber.radius = std::make_shared<const RadiusServers>(settings.accounting_servers);
    subscriber.written =
        std::to_string(subscriber.backlog_max) + " " + std::to_string(subscriber.backlog_age_max_s);
    config.subscribers.push_back(std::make_shared<const SubscriberSettings>(std::move(subscriber)));
}

/// The subnets that have this prefix, as `subnet` or `subnet-prefix` writes it.
class SubnetsByPrefix {
  public:
    explicit SubnetsByPrefix(const Config& config) {
        for (const Subnet& subnet : config.subnets) {
            subnets_.emplace(std::pair(subnet.prefix.address, subnet.prefix.length), &subnet);
        }
    }
    std::vector<std::uint32_t> ids_of(const std::string& text) const {
        std::vector<std::uint32_t> ids;
        const auto prefix = network_of(text);
        if (!prefix) return ids;
        const auto [first, last] = subnets_.equal_range(std::pair(prefix->address, prefix->length));
        for (auto found = first; found != last; ++found) ids.push_back(found->second->id);
        return ids;
    }

  private:
    std::multimap<std::pair<Ip, std::uint8_t>, const Subnet*> subnets_;
};

void read_nas_ports(const Section& parameters, const Config& config, RadiusSettings& settings) {
    const SubnetsByPrefix subnets(config);
    for (const Section& entry : parameters.list("nas-ports")) {
        std::vector<std::uint32_t> ids{entry.integer("subnet-id").value_or(0)};
        if (const auto prefix = entry.text("subnet-prefix"); prefix && !entry.has("subnet-id")) {
            ids = subnets.ids_of(*prefix);
        } else if (const auto name = entry.text("shared-network-name");
                   name && !entry.has("subnet-id")) {
            const auto found =
                std::ranges::find(config.shared_networks, *name, &SharedNetwork::name);
            ids.clear();
            if (found != config.shared_networks.end()) ids = found->subnet_ids;
        }
        if (!entry.has("port")) entry.error("", "expected the 'port' to send");
        // Not an error, because a revision may add or remove the subnet.
        if (ids.empty()) entry.note("", "has no effect: it names no subnet of this configuration");
        for (const auto id : ids) settings.nas_ports[id] = entry.integer("port").value_or(0);
    }
}

std::optional<bool> radius_switch_of(const Section& section, bool json) {
    const auto context = section.map("user-context");
    const auto own = context ? context->map("radius") : std::nullopt;
    if (!own) return std::nullopt;
    check_hook_keywords(own->node(), Scope::RadiusSubnet, own->path(), false, json,
                        own->problems());
    return own->boolean("enabled");
}

void read_exempt_subnets(const Section& dhcp, bool is_on, bool json, const Config& config,
                         RadiusSettings& settings) {
    const SubnetsByPrefix subnets(config);
    const auto exempt = [&](const Section& subnet) {
        const auto id = subnet.integer("id").value_or(0);
        const auto ids = subnets.ids_of(subnet.text("subnet").value_or(""));
        // Among subnets with one prefix, only an id tells which is meant.
        if (id != 0 || ids.size() == 1) settings.exempt_subnets.insert(id != 0 ? id : ids.front());
    };
    const std::string list = numbered("subnet", config.family);
    for (const Section& subnet : dhcp.list(list)) {
        if (!radius_switch_of(subnet, json).value_or(is_on)) exempt(subnet);
    }
    for (const Section& network : dhcp.list("shared-networks")) {
        const bool is_network_on = radius_switch_of(network, json).value_or(is_on);
        for (const Section& subnet : network.list(list)) {
            if (radius_switch_of(subnet, json).value_or(is_network_on) != is_network_on) {
                subnet.error("user-context",
                             "a client may get an address from any subnet of its shared network: "
                             "switch RADIUS on or off in the network's user-context");
            }
            if (!is_network_on) exempt(subnet);
        }
    }
}

RadiusSettings read_radius_services(const Section& parameters, const ReadFile& read_file,
                                    const Config& config) {
    constexpr std::uint16_t kAccessPort = 1812, kAccountingPort = 1813;
    const RadiusDictionary dictionary = read_radius_dictionary(parameters, read_file);
    const RadiusServers tries = read_radius_tries(parameters);
    RadiusSettings settings;
    if (const auto service = parameters.map("access")) {
        RadiusAccess& access = settings.access = read_radius_access(parameters, *service, config);
        access.servers = read_radius_servers(*service, tries, kAccessPort, read_file);
        access.servers.requires_message_authenticator =
            service->boolean("require-message-authenticator")
                .value_or(parameters.boolean("use-message-authenticator").value_or(true));
        access.attributes = read_radius_attributes(*service, RadiusCode::AccessRequest, dictionary,
                                                   config.option_schema);
    }
    if (const auto service = parameters.map("accounting")) {
        settings.accounting_servers =
            read_radius_servers(*service, tries, kAccountingPort, read_file);
        settings.accounting_attributes = read_radius_attributes(
            *service, RadiusCode::AccountingRequest, dictionary, config.option_schema);
    }
    return settings;
}

}  // namespace

void read_radius(const Section& dhcp, const Section& hook, bool json, const ReadFile& read_file,
                 Config& config) {
    if (config.radius != nullptr)
        return hook.error("library", "is listed twice: merge the entries");
    if (!can_sign_radius()) {
        return hook.error("library", "RADIUS needs MD5, which this host's OpenSSL refuses");
    }
    const auto parameters = hook.map("parameters");
    if (parameters) {
        check_hook_keywords(parameters->node(), Scope::RadiusParameters, parameters->path(), false,
                            json, hook.problems());
    }
    if (parameters && equal_ignoring_case(parameters->text("protocol").value_or(""), "TLS")) {
        return parameters->error("protocol",
                                 "RADIUS over TLS is not supported: use UDP, to a proxy such as "
                                 "radsecproxy on this host");
    }
    if (!parameters || (!parameters->has("access") && !parameters->has("accounting"))) {
        return hook.note("library", "has no effect without 'access' or 'accounting'");
    }
    RadiusSettings settings = read_radius_services(*parameters, read_file, config);
    settings.canonical_mac_address = parameters->boolean("canonical-mac-address").value_or(false);
    settings.pops_zeros = parameters->boolean("client-id-pop0").value_or(false);
    settings.prefers_text = parameters->boolean("client-id-printable").value_or(false);
    settings.extracts_duid = parameters->boolean("extract-duid").value_or(true);
    read_nas_ports(*parameters, config, settings);
    read_exempt_subnets(dhcp, parameters->boolean("enabled").value_or(true), json, config,
                        settings);
    if (const auto service = parameters->map("accounting");
        service && !settings.accounting_servers.list.empty()) {
        add_accounting_subscriber(*service, settings, config);
    }
    config.classifies = config.classifies || settings.decides();
    config.radius = std::make_shared<const RadiusSettings>(std::move(settings));
}

}  // namespace leasehold
