#include "config/ddns.h"

#include <algorithm>

#include "base/text.h"
#include "codec/domain_name.h"
#include "config/dns/names.h"
#include "config/document/value.h"
#include "config/keywords/keywords.h"

namespace leasehold {
namespace {

constexpr std::string_view kUpdatesOff = "has no effect while dhcp-ddns/enable-updates is false";
constexpr std::string_view kReplaceNames[] = {"never", "always", "when-present",
                                              "when-not-present"};
constexpr std::string_view kCalculatedTtl[] = {"ddns-ttl-percent", "ddns-ttl-min", "ddns-ttl-max"};

bool enables_updates(const Section& dhcp) {
    const auto client = dhcp.map("dhcp-ddns");
    return client && client->boolean("enable-updates").value_or(false);
}

/// True for the keywords that shape clients' names even without DNS updates.
bool shapes_names(std::string_view key) {
    return key.starts_with("hostname-char-") || key.ends_with("qualifying-suffix");
}

/// True if the keyword's value is neither empty nor its default.
bool differs_from_default(const Section& section, const Keyword& keyword) {
    const ConfigNode* value = section.node().find(keyword.name);
    if (value == nullptr || value->empty()) return false;
    const std::string defaults = lower_case("|" + std::string(keyword.harmless) + "|");
    return defaults.find("|" + lower_case(value->text) + "|") == std::string::npos;
}

void note_updates_off(const Section& section, Scope scope) {
    for (const std::string& key : section.node().keys) {
        if ((scope != Scope::DdnsClient && !key.starts_with("ddns-")) || shapes_names(key))
            continue;
        const Keyword* keyword = find_keyword(scope, key);
        if (keyword == nullptr || keyword->status != KeywordStatus::Built) continue;
        if (key == "comment" || key == "user-context") continue;
        if (!differs_from_default(section, *keyword)) continue;
        section.problems().note_once("updates off|" + key, section.origin(key), section.path(key),
                                     std::string(kUpdatesOff));
    }
}

/// The index of the word; 0 if it is not among them, which the keyword check has reported.
std::uint8_t index_of_word(std::span<const std::string_view> words, std::string_view word) {
    const auto found = std::ranges::find_if(
        words, [&](std::string_view one) { return equal_ignoring_case(one, word); });
    return static_cast<std::uint8_t>(found == words.end() ? 0 : found - words.begin());
}

/// The section's own conflict mode, by either keyword.
std::optional<ConflictMode> own_conflict_mode(const Section& section) {
    if (const auto word = section.text("ddns-conflict-resolution-mode")) {
        return static_cast<ConflictMode>(index_of_word(kConflictModeNames, *word));
    }
    const auto checks = section.boolean("ddns-use-conflict-resolution");
    if (!checks) return std::nullopt;
    return *checks ? ConflictMode::CheckWithDhcid : ConflictMode::NoCheckWithDhcid;
}

bool read_override(const Chain& chain, std::string_view key, std::string_view old_key) {
    InheritedSetting setting = inherited_setting(chain, key, key);
    if (!setting.section.has(key)) setting = inherited_setting(chain, key, old_key);
    return setting.section.boolean(setting.key).value_or(false);
}

void check_ttl(const Section& own, const DdnsRules& rules) {
    for (const std::string_view key : kCalculatedTtl) {
        if (!own.has(key)) continue;
        if (own.has("ddns-ttl")) {
            own.error(key,
                      "cannot be combined with 'ddns-ttl', which sets a fixed TTL: remove one");
        } else if (rules.ttl.value_or(0) > 0) {
            own.note(key, "has no effect: the inherited 'ddns-ttl' takes precedence, as in Kea");
        }
    }
    if (own.real("ddns-ttl-percent").value_or(0) < 0) {
        own.error("ddns-ttl-percent", "expected a positive fraction of the lifetime, such as 0.5");
    }
    const auto min = own.integer("ddns-ttl-min"), max = own.integer("ddns-ttl-max");
    const std::uint32_t least = rules.ttl_min.value_or(0) > 0 ? *rules.ttl_min : kDdnsTtlMin;
    if (min && max && *max < *min) {
        own.error("ddns-ttl-max", "expected at least ddns-ttl-min, which is " +
                                      std::to_string(*min) + ", got " + std::to_string(*max));
    } else if (max.value_or(0) > 0 && *max < least) {
        own.note("ddns-ttl-max", "is below ddns-ttl-min, so short leases get a TTL of " +
                                     std::to_string(least) + ", as in Kea: set ddns-ttl-min too");
    }
}

/// Refuses a text that makes no domain name when `before` and `after` are put around it.
void check_name_part(const Section& own, std::string_view key, const std::string& before,
                     const std::string& after) {
    std::string text = own.text(key).value_or("");
    if (!before.empty()) text.erase(0, text.find_first_not_of('.'));
    Writer ignored;
    if (text.empty() || write_domain_name(before + text + after, ignored)) return;
    own.error(key, "expected labels of a domain name, with 1 to 63 visible characters each, got '" +
                       text + "'");
}

void check_publishing(const Section& own, const Section& dhcp, const DdnsRules& rules) {
    constexpr std::string_view kKey = "ddns-publish-reservations";
    if (!own.boolean(kKey).value_or(false)) return;
    if (!rules.send_updates) own.note(kKey, "has no effect where 'ddns-send-updates' is false");
    if (dhcp.has("server-tag") && !dhcp.text("server-tag").value_or("").empty()) {
        own.problems().warn(
            own.origin(kKey), own.path(kKey),
            "the frontend that sends DNS updates removes the names of the reservations that it "
            "lacks: give these subnets and their reservations to all server tags");
    }
}

void check_reverse_zone(const Section& own) {
    constexpr std::string_view kKey = "ddns-reverse-zone";
    // The 32 labels of an IPv6 address must fit before it.
    constexpr std::size_t kReverseZoneMax = 189;
    const std::string text = own.text(kKey).value_or("");
    if (text.empty()) return;
    if (const auto name = canonical_dns_name(text); !name) {
        own.error(kKey, name.error().message);
    } else if (name->size() > kReverseZoneMax) {
        own.error(kKey, "expected at most 189 characters, so that an address fits before it");
    }
}

void check_own_rules(const Section& own, const DdnsRules& rules) {
    check_ttl(own, rules);
    check_name_part(own, "ddns-generated-prefix", "", "-255-255-255-255");
    check_name_part(own, "ddns-qualifying-suffix", "a.", "");
    check_reverse_zone(own);
    const auto checks = own.boolean("ddns-use-conflict-resolution");
    if (checks && *checks != (rules.conflict_mode == ConflictMode::CheckWithDhcid)) {
        own.note("ddns-use-conflict-resolution",
                 "has no effect: 'ddns-conflict-resolution-mode' takes precedence; remove it");
    }
}

std::optional<Ip> read_ddns_address(const Section& client, std::string_view key) {
    const std::string text(trimmed(client.text(key).value_or("")));
    if (text.empty()) return std::nullopt;
    const auto address = Ip::from_text(text);
    if (address) return *address;
    client.error(key, "expected an IPv4 or IPv6 address, got '" + text + "'");
    return std::nullopt;
}

/// nullopt: the expression is empty, or an error was reported.
std::optional<Expression> read_hostname_expression(const Section& section,
                                                   const OptionSchema& schema) {
    if (section.text("hostname-expr").value_or("").empty()) return std::nullopt;
    return read_expression(section, "hostname-expr", ExpressionType::Text, schema);
}

}  // namespace

InheritedSetting inherited_setting(const Chain& chain, std::string_view key,
                                   std::string_view old_key) {
    if (chain.depth_of(key) == chain.sections().size()) {
        const auto old = chain.sections().back()->map("dhcp-ddns");
        // An empty text counts as not given, except where it means that no name is cleaned.
        if (old && old->has(old_key) &&
            (!old->node().find(old_key)->text.empty() || old_key == "hostname-char-set")) {
            return {*old, old_key};
        }
    }
    return {chain.setter(key), key};
}

DhcpDdnsClient read_dhcp_ddns(const Section& dhcp) {
    DhcpDdnsClient client;
    const auto section = dhcp.map("dhcp-ddns");
    if (!section) return client;
    client.enable_updates = enables_updates(dhcp);
    if (!client.enable_updates) {
        note_updates_off(*section, Scope::DdnsClient);
        return client;
    }
    const auto port = [&](std::string_view key, std::uint16_t standard) {
        return static_cast<std::uint16_t>(section->integer(key).value_or(standard));
    };
    client.server_address =
        read_ddns_address(*section, "server-ip").value_or(client.server_address);
    client.server_port = port("server-port", client.server_port);
    client.sender_port = port("sender-port", client.sender_port);
    const auto sender = read_ddns_address(*section, "sender-ip");
    if (sender && !sender->is_unspecified()) client.sender_address = sender;
    if (client.sender_address && sender->is_v4() != client.server_address.is_v4()) {
        section->error("sender-ip",
                       "expected an address of the same family as server-ip, which is " +
                           client.server_address.text());
    } else if (sender == client.server_address && client.sender_port == client.server_port) {
        section->error("sender-port",
                       "is also the server's port at this address: use another, or 0");
    }
    if (equal_ignoring_case(section->text("ncr-protocol").value_or(""), "TCP")) {
        section->error("ncr-protocol", "kea-dhcp-ddns takes requests only over UDP: set it to UDP");
    }
    check_name_part(*section, "generated-prefix", "", "-255-255-255-255");
    check_name_part(*section, "qualifying-suffix", "a.", "");
    return client;
}

DdnsRules read_ddns_rules(const Chain& chain) {
    const Section& own = *chain.sections().front();
    DdnsRules rules;
    if (!enables_updates(*chain.sections().back())) {
        note_updates_off(own, Scope::Dhcp4);  // every level has the same ddns-* keywords
        return rules;
    }
    const auto flag = [&](std::string_view key) { return chain.setter(key).boolean(key); };
    rules.send_updates = flag("ddns-send-updates").value_or(true);
    rules.update_on_renew = flag("ddns-update-on-renew").value_or(false);
    rules.publishes_reservations = flag("ddns-publish-reservations").value_or(false);
    rules.override_no_update =
        read_override(chain, "ddns-override-no-update", "override-no-update");
    rules.override_client_update =
        read_override(chain, "ddns-override-client-update", "override-client-update");
    rules.replace_name = static_cast<ReplaceName>(index_of_word(
        kReplaceNames,
        inherited_setting(chain, "ddns-replace-client-name", "replace-client-name").text()));
    rules.generated_prefix = inherited_setting(chain, "ddns-generated-prefix", "generated-prefix")
                                 .text(rules.generated_prefix);
    const auto reverse_zone = chain.setter("ddns-reverse-zone").text("ddns-reverse-zone");
    rules.reverse_zone = canonical_dns_name(reverse_zone.value_or("")).value_or("");
    for (const Section* section : chain.sections()) {
        const auto mode = own_conflict_mode(*section);
        if (!mode) continue;
        rules.conflict_mode = *mode;
        break;
    }
    // As in Kea, each of the four is inherited by itself.
    rules.ttl = chain.integer("ddns-ttl");
    rules.ttl_min = chain.integer("ddns-ttl-min");
    rules.ttl_max = chain.integer("ddns-ttl-max");
    rules.ttl_percent = chain.setter("ddns-ttl-percent").real("ddns-ttl-percent");
    check_own_rules(own, rules);
    check_publishing(own, *chain.sections().back(), rules);
    return rules;
}

void read_pool_names(const Chain& chain, Subnet& subnet) {
    for (const Section& entry : chain.sections().front()->list("pools")) {
        const auto& keys = entry.node().keys;
        const auto is_ddns = [](const std::string& key) { return key.starts_with("ddns-"); };
        if (std::ranges::none_of(keys, is_ddns) && std::ranges::none_of(keys, shapes_names))
            continue;
        std::vector<const Section*> sections = chain.sections();
        sections.insert(sections.begin(), &entry);
        const Chain of_pool(std::move(sections));
        const DdnsRules rules = read_ddns_rules(of_pool);
        // Without DNS updates, a pool that only spells out the defaults inherits, so that such
        // files keep their meaning.
        const bool updates = enables_updates(*chain.sections().back());
        const bool has_names = std::ranges::any_of(keys, [&](const std::string& key) {
            const Keyword* keyword = shapes_names(key) ? find_keyword(Scope::Pool4, key) : nullptr;
            return keyword != nullptr && (updates || differs_from_default(entry, *keyword));
        });
        const auto range = pool_range(entry.text("pool").value_or(""));
        if (!range) continue;
        const auto pool = std::ranges::find(subnet.pools, *range, &Pool::range);
        if (pool == subnet.pools.end()) continue;
        if (rules != subnet.ddns) pool->ddns = rules;
        if (!has_names) continue;
        pool->hostnames = read_hostname_rules(of_pool);
        subnet.names_by_pool = true;
    }
}

void read_ddns_tuning(const Section& hook, const OptionSchema& schema, Config& config) {
    if (!config.dhcp_ddns.enable_updates) return hook.note("library", std::string(kUpdatesOff));
    config.ddns_tuning.loaded = true;
    const auto parameters = hook.map("parameters");
    if (!parameters) return;
    config.ddns_tuning.hostname = read_hostname_expression(*parameters, schema);
    if (parameters->boolean("skip-ddns").value_or(false)) {
        parameters->note("skip-ddns",
                         "has no effect, as in Kea: put the clients into the class SKIP_DDNS");
    }
}

void read_subnet_tuning(const Section& subnet, std::uint32_t id, const OptionSchema& schema,
                        Config& config) {
    if (!config.ddns_tuning.loaded) return;
    const auto context = subnet.map("user-context");
    const auto own = context ? context->map("ddns-tuning") : std::nullopt;
    if (!own || !own->has("hostname-expr")) return;
    if (!own->text("hostname-expr")) return own->error("hostname-expr", "expected a text");
    config.ddns_tuning.by_subnet[id] = read_hostname_expression(*own, schema);
}

void finish_ddns_tuning(const Section& dhcp, Config& config) {
    // An expression may ask about built-in classes, even if the file defines no class.
    config.classifies = config.classifies || config.ddns_tuning.loaded;
    if (!config.dhcp_ddns.enable_updates || config.ddns_tuning.loaded) return;
    for (const Section& entry : dhcp.list("client-classes")) {
        if (entry.text("name") != "SKIP_DDNS") continue;
        entry.note("name",
                   "does not stop DNS updates by itself, as in Kea: add libdhcp_ddns_tuning.so to "
                   "hooks-libraries");
    }
}

}  // namespace leasehold
