#include "domain/clients/dns_name.h"

#include <algorithm>

#include "base/text.h"
#include "codec/domain_name.h"
#include "codec/option_defs6.h"
#include "domain/clients/classify.h"

namespace leasehold {
namespace {

bool is_dns_name(std::string_view name) {
    Writer ignored;
    return !name.empty() && write_domain_name(name, ignored);
}

/// True if each label has 1 to 63 octets, of any value. A dot may end the name.
bool has_valid_labels(std::string_view name) {
    if (name.empty()) return false;
    while (!name.empty()) {
        const std::size_t size = std::min(name.find('.'), name.size());
        if (size == 0 || size > kLabelMax) return false;
        name.remove_prefix(std::min(size + 1, name.size()));
    }
    return true;
}

/// RFC 4702 §4, RFC 4704 §6: the flags of the answer, which say who updates DNS.
std::uint8_t answer_flags(std::uint8_t asked, const DdnsRules& rules) {
    const bool wants_server = (asked & ClientFqdn::kServerUpdates) != 0;
    const bool wants_none = (asked & ClientFqdn::kNoUpdates) != 0;
    const bool overrides = wants_none ? rules.override_no_update : rules.override_client_update;
    const bool server = rules.send_updates && (wants_server || overrides);
    const bool none = !rules.send_updates || (wants_none && !server);
    return static_cast<std::uint8_t>((asked & ClientFqdn::kEncoded) |
                                     (server ? ClientFqdn::kServerUpdates : 0) |
                                     (none ? ClientFqdn::kNoUpdates : 0) |
                                     (server != wants_server ? ClientFqdn::kOverridden : 0));
}

void say_no_updates(ClientFqdn& fqdn) {
    fqdn.flags = static_cast<std::uint8_t>((fqdn.flags & ~ClientFqdn::kServerUpdates) |
                                           ClientFqdn::kNoUpdates);
}

/// Works out the name for one lease.
class Naming {
  public:
    Naming(const Request& request, const Lease& lease)
        : request_(request),
          lease_(lease),
          rules_(request.config->ddns_of(lease)),
          names_(request.config->subnet(lease.subnet_id)->hostnames_of(lease)),
          is_reserved_(request.host != nullptr && !request.host->hostname.empty()) {
        if (is_reserved_) name_.hostname = reserved_hostname(request.host->hostname, names_);
    }

    DnsName of(const Packet4& packet) {
        const Bytes* option = packet.options.find(option4::kClientFqdn);
        // RFC 4702 §3.1: option 81 takes precedence over option 12.
        if (const auto fqdn = option == nullptr ? std::nullopt : read_client_fqdn(*option)) {
            read_fqdn(*fqdn);
        } else {
            read_host_name(packet.options.find(option4::kHostName));
        }
        // Kea sets N whenever the expression changes the name, although it still updates DNS.
        if (apply_expression() && name_.fqdn) say_no_updates(*name_.fqdn);
        return finish();
    }

    DnsName of(const Packet6& packet) {
        const Bytes* option = packet.options.find(option6::kClientFqdn);
        if (const auto fqdn = option == nullptr ? std::nullopt : read_client_fqdn6(*option)) {
            read_fqdn(*fqdn);
        } else if (rules_.send_updates && replaces(ReplaceName::WhenNotPresent)) {
            read_fqdn({ClientFqdn::kServerUpdates, "", false});
        }
        // As in Kea, a reserved name takes precedence over the expression only in DHCPv6.
        if (name_.fqdn && !is_reserved_) apply_expression();
        return finish();
    }

  private:
    bool replaces(ReplaceName when) const {
        return rules_.replace_name == when || rules_.replace_name == ReplaceName::Always;
    }

    void read_fqdn(const ClientFqdn& asked) {
        if (!is_reserved_) {
            name_.generated = asked.name.empty() || replaces(ReplaceName::WhenPresent);
        }
        if (!is_reserved_ && !name_.generated) {
            // hostname-char-set applies to each label, so the dots between them stay.
            HostnameRules by_label = names_;
            by_label.unwanted.reset('.');
            name_.hostname = client_hostname(asked.name, !asked.is_full, by_label).value_or("");
            if (!is_dns_name(name_.hostname)) return name_.hostname.clear();
        }
        const std::uint8_t flags = answer_flags(asked.flags, rules_);
        name_.fqdn = ClientFqdn{flags, "", false};
        name_.forward = (flags & ClientFqdn::kServerUpdates) != 0;
        name_.reverse = (flags & ClientFqdn::kNoUpdates) == 0;
    }

    void read_host_name(const Bytes* option) {
        std::string text = option == nullptr ? "" : to_string(*option);
        text.erase(text.find_last_not_of('\0') + 1);
        if (!is_reserved_) choose_host_name(text);
        name_.in_host_name_option = name_.generated || !name_.hostname.empty();
        name_.forward = name_.reverse = name_.in_host_name_option && rules_.send_updates;
    }

    void choose_host_name(std::string_view text) {
        const std::string sent(trimmed(text));
        if (text.empty()) {
            name_.generated = replaces(ReplaceName::WhenNotPresent);
        } else if (sent == ".") {
            name_.generated = true;
        } else if (has_valid_labels(sent)) {
            name_.generated = replaces(ReplaceName::WhenPresent);
            const bool is_partial = sent.find('.') == std::string::npos;
            name_.hostname = client_hostname(sent, is_partial, names_).value_or("");
        }
    }

    /// Applies hostname-expr of ddns_tuning. True if it has changed the name.
    bool apply_expression() {
        const Config& config = *request_.config;
        const Expression* expression = config.ddns_tuning.expression_of(lease_.subnet_id);
        if (expression == nullptr) return false;
        const ExpressionInput input{request_.message(), request_.arrival, request_.classes,
                                    &config.option_schema};
        const std::string text = evaluate_text(*expression, input).value_or("");
        if (text == "." || text == name_.hostname + "." || !is_dns_name(text)) return false;
        const bool is_partial = text.find('.') == std::string::npos;
        name_.hostname = is_partial ? reserved_hostname(text, names_) : hostname_of(text);
        name_.generated = false;
        is_computed_ = true;
        return true;
    }

    std::string generated_name() const {
        if (lease_.kind == LeaseKind::Pd) return "";
        std::string address = lease_.address.text();
        std::ranges::replace_if(address, [](char c) { return c == '.' || c == ':'; }, '-');
        if (address.ends_with('-')) address += '0';  // a label cannot end with a hyphen
        return reserved_hostname(rules_.generated_prefix + "-" + address, names_);
    }

    /// hostname-expr may have replaced a reserved name by one that the client has chosen.
    bool is_forbidden() const {
        if (!needs_reservation(name_.hostname, names_)) return false;
        return !is_reserved_ ||
               name_.hostname != reserved_hostname(request_.host->hostname, names_);
    }

    /// A client that adds its forward record by itself needs only the PTR record from us.
    bool takes_foreign_name() const {
        return name_.forward && !is_reserved_ && !is_computed_ && !name_.generated &&
               is_in_other_domain(name_.hostname, names_, *request_.config);
    }

    DnsName finish() {
        if (name_.generated) name_.hostname = generated_name();
        name_.hostname = lower_case(name_.hostname);
        if (skips_ddns(request_) || is_forbidden() || takes_foreign_name()) {
            name_.forward = name_.reverse = false;
            if (name_.fqdn) say_no_updates(*name_.fqdn);
        }
        if (!name_.fqdn || name_.hostname.empty()) return std::move(name_);
        if (is_dns_name(name_.hostname)) {
            name_.fqdn->name = name_.hostname;
            name_.fqdn->is_full = true;
        } else {
            // A reservation may have any text as its name, but the option cannot carry it.
            name_.fqdn.reset();
            name_.forward = name_.reverse = false;
        }
        return std::move(name_);
    }

    const Request& request_;
    const Lease& lease_;
    const DdnsRules& rules_;
    const HostnameRules& names_;
    const bool is_reserved_;
    bool is_computed_ = false;  ///< by hostname-expr
    DnsName name_;
};

}  // namespace

DnsName dns_name_of(const Request& request, const Lease& lease) {
    const AnyPacket packet = request.message();
    Naming naming(request, lease);
    return packet.v4() != nullptr ? naming.of(*packet.v4()) : naming.of(*packet.v6());
}

bool needs_reservation(std::string_view name, const HostnameRules& rules) {
    // Hosts find their proxy, their IPv6 router and their mail server by these names.
    constexpr std::string_view kLabels[] = {"wpad", "isatap", "localhost", "autodiscover",
                                            "autoconfig"};
    const bool is_domain = !name.empty() && name == lower_case(rules.suffix);
    return is_domain || std::ranges::contains(kLabels, name.substr(0, name.find('.')));
}

bool is_in_other_domain(std::string_view name, const HostnameRules& rules, const Config& config) {
    if (rules.suffix.empty()) return false;
    while (!name.empty() && !config.client_domains.contains(name)) {
        name.remove_prefix(std::min(name.find('.'), name.size() - 1) + 1);
    }
    return !name.empty() && name != lower_case(rules.suffix);
}

bool skips_ddns(const Request& request) {
    return request.config->ddns_tuning.loaded && is_in(request.classes, "SKIP_DDNS");
}

void set_dns_name(const Request& request, Lease& lease) {
    DnsName name = dns_name_of(request, lease);
    const bool is_address = lease.kind != LeaseKind::Pd;
    lease.hostname = std::move(name.hostname);
    lease.fqdn_forward = is_address && name.forward;
    lease.fqdn_reverse = is_address && name.reverse;
}

}  // namespace leasehold
