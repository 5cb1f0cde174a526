#include "admin/convert/dhcpd/parameters.h"

#include <algorithm>
#include <ranges>

#include "admin/convert/dhcpd/expressions.h"
#include "base/text.h"

namespace leasehold::convert {
namespace {

/// A switch of dhcpd that becomes a keyword.
struct Switch {
    std::string_view name;
    const char *keyword, *on, *off;
};
constexpr Switch kSwitches[] = {
    {"authoritative", "authoritative", "true", "false"},
    {"ignore-client-uids", "match-client-id", "false", "true"},
    {"dhcpv6-set-tee-times", "calculate-tee-times", "true", "false"},
    {"ddns-updates", "ddns-send-updates", "true", "false"},
    {"client-updates", "ddns-override-client-update", "false", "true"},
    {"update-optimization", "ddns-update-on-renew", "false", "true"},
};
/// These switches decide ddns-conflict-resolution-mode together.
constexpr std::string_view kConflictSwitches =
    "update-conflict-detection ddns-guard-id-must-match ddns-dual-stack-mixed-mode";

/// Statements that do not change what clients get.
constexpr std::string_view kNeedless =
    "log log-facility log-threshold-low log-threshold-high lease-file-name pid-file-name "
    "dhcpv6-lease-file-name dhcpv6-pid-file-name db-time-format lease-id-format delayed-ack "
    "max-ack-delay dont-use-fsync authoring-byte-order one-lease-per-client always-reply-rfc1048 "
    "check-secs-byte-order server-id-check interface set unset ping-timeout ping-timeout-ms "
    "ping-cltt-secs stash-agent-options duplicates";
// Switches without an equivalent, by the position in which Leasehold behaves like them.
constexpr std::string_view kAlwaysOff =
    "get-lease-hostnames always-broadcast use-lease-addr-for-default-route infinite-is-reserved "
    "leasequery use-eui-64 release-on-roam ddns-other-guard-is-dynamic bind-local-address6";
constexpr std::string_view kAlwaysOn = "declines do-forward-updates do-reverse-updates fqdn-reply";

constexpr KnownGap kDhcpdGaps[] = {
    {"on execute", "Its statements and programs do not run.",
     "Use event-subscribers (docs/reference/events.md)."},
    {"omapi-port omapi-key", "Tools that use OMAPI stop working.",
     "Let them use the control API (docs/reference/control-api.md)."},
    {"leasequery", "Lease queries get no answer.",
     "Load libdhcp_lease_query.so, and list the relays in its requesters."},
    {"get-lease-hostnames", "Clients do not get the name of their address from DNS.",
     "Give their reservations a hostname."},
    {"always-broadcast", "Only clients that ask for a broadcast get one.",
     "For direct clients, set dhcp-socket-type to udp."},
    {"declines", "Clients can take addresses out of use.",
     "Limit that with max-declines-per-hour."},
    {"local-address local-address6 bind-local-address6", "Leasehold listens on all addresses.",
     "Name the address in interfaces-config, as in eth0/192.0.2.1."},
    {"local-port remote-port", "Leasehold uses the standard ports.", "Start it with -p."},
    {"min-secs", "Leasehold answers at once.", "Let a second frontend replace the other server."},
    {"adaptive-lease-time-threshold", "Leases stay as long when a pool fills.",
     "Shorten valid-lifetime, or enlarge the pool."},
    {"server-duid", "Clients must rebind before they can renew.",
     "Add dhcpd's DUID with leasehold-admin duid-add."},
    {"do-forward-updates do-reverse-updates", "Leasehold updates both directions.",
     "Remove the other direction's zones from DhcpDdns."},
    {"ddns-hostname", "Clients are registered under the names that they send.",
     "Use ddns-replace-client-name, or hostname-expr of ddns_tuning (docs/reference/dns.md)."},
    {"ddns-rev-domainname", "PTR records go to the standard reverse zone.",
     "List the classless zone in reverse-ddns (docs/reference/dns.md)."},
    {"ldap-server ldap-base-dn", "Everything in LDAP is missing.",
     "Convert the file that ldap-debug-file writes."},
};

class ParameterReader {
  public:
    ParameterReader(DhcpdScope& scope, DhcpdContext& context, Guard guard)
        : scope_(scope), context_(context), sources_(context.sources), guard_(std::move(guard)) {}

    void read(std::span<const Statement> block,
              const std::function<bool(const Statement&)>& is_handled = {}) {
        for (std::size_t at = 0; at < block.size(); ++at) {
            const Statement& statement = block[at];
            origin_ = statement.origin;
            if (!sources_.spend(1 + test_of(guard_).size() / 16, origin_)) return;
            if (OptionTable::is_definition(statement) || (is_handled && is_handled(statement)))
                continue;
            if (statement.keyword() == "if") {
                const std::size_t first = at;
                while (at + 1 < block.size() && is_one_of(block[at + 1].keyword(), "elsif else"))
                    ++at;
                read_if(block.subspan(first, at + 1 - first));
            } else if (statement.keyword() == "switch") {
                read_switch(statement);
            } else {
                read_statement(statement);
            }
        }
    }

  private:
    using Branch = std::pair<Guard, std::span<const Statement>>;

    /// Branches exclude each other. The first is read last, so that it comes first in the result.
    void read_branches(const std::vector<Branch>& branches) {
        for (const auto& branch : std::views::reverse(branches)) {
            ParameterReader(scope_, context_, branch.first).read(branch.second);
        }
    }

    /// Returns the guard of the next branch, and excludes its clients from `others`.
    Guard split_off(Guard& others, const std::string& test) {
        sources_.spend(test_of(others).size() / 16, origin_);
        if (exclude_each_other(others, Guard{test}) || !sources_.ok()) return {kNever};
        Guard guard = with(others, test);
        std::erase_if(guard, [&](const std::string& other) {
            return other != test && exclude_each_other(negated(other), test);
        });
        others = with(std::move(others), negated(test));
        return guard;
    }

    void read_if(std::span<const Statement> statements) {
        std::vector<Branch> branches;
        Guard others = guard_;
        for (const Statement& statement : statements) {
            Words words(statement, sources_);
            const bool has_test = statement.keyword() != "else" || words.take("if");
            std::string test =
                has_test ? ExpressionReader(words, context_.options).test() : kAlways;
            if (!words.finish("No client gets the settings of this branch.")) test = kNever;
            if (!sources_.ok()) return;
            branches.emplace_back(split_off(others, test), statement.block);
        }
        read_branches(branches);
    }

    void read_switch(const Statement& statement) {
        Words head(statement, sources_);
        const DhcpdData subject = ExpressionReader(head, context_.options).operand();
        if (!head.finish("No client gets the settings of its cases.")) return;
        std::vector<Branch> branches;
        std::span<const Statement> otherwise;
        Guard others = guard_;
        const auto end = statement.block.end();
        for (auto label = statement.block.begin(); label != end && sources_.ok(); ++label) {
            if (!is_one_of(label->keyword(), "case default")) continue;
            const std::span<const Statement> body(
                label, std::ranges::find(label, end, "break", &Statement::keyword));
            sources_.spend(body.size(), label->origin);
            if (label->keyword() == "default") {
                otherwise = body;
                continue;
            }
            Words words(*label, sources_);
            const std::string test = ExpressionReader(words, context_.options).equality(subject);
            if (words.finish("No client gets the settings of this case."))
                branches.emplace_back(split_off(others, test), body);
        }
        branches.emplace_back(others, otherwise);
        read_branches(branches);
    }

    void read_statement(const Statement& statement) {
        Words words(statement, sources_);
        std::string name = statement.keyword();
        if (is_one_of(name, "case default ddns-update-style site-option-space") &&
            (name != "default" || words.done()))
            return;
        if (is_one_of(name, "option supersede send")) return read_option(words);
        std::optional<bool> flag;
        if (is_one_of(name, "allow deny ignore not authoritative")) {
            flag = is_one_of(name, "allow authoritative");
            if (name != "authoritative") name = lower_case(words.text());
            if (words.take("clients")) name += "-clients";
        }
        const bool is_for_dns =
            name.starts_with("ddns-") || name.starts_with("update-") || name.ends_with("-updates");
        if (is_one_of(name, kNeedless) || (is_for_dns && !context_.updates_dns)) {
            return sources_.note(origin_,
                                 shown(name) + " is left out, which changes nothing for clients.");
        }
        if (name == "server-identifier") return leave_out_identifier();
        const bool is_computed = words.take("=");
        const auto is_on = [&] { return flag ? *flag : words.flag(); };
        if (read_flag(name, is_on) || read_value(name, is_computed, words) ||
            read_naming(name, is_computed, words)) {
            commit(words, "Clients get the setting of the outer scope, or the default.");
        } else {
            report_gap(name, kDhcpdGaps, origin_, sources_);
        }
    }

    void leave_out_identifier() {
        sources_.note(
            origin_,
            "The server identifier is left out, because each frontend uses its own address.");
    }

    // A setting counts only once its whole statement has been read.
    Setting& set(const Key& key, Bytes value) {
        return pending_[key].emplace_back(Setting{std::move(value), origin_});
    }
    void set(const char* keyword, const std::string& text) {
        set_keyword(pending_, keyword, text, origin_);
    }
    void commit(Words& words, const std::string& effect) {
        if (words.finish(effect)) overlay(scope_.settings, pending_, guard_);
        pending_.clear();
    }

    bool is_global() const { return scope_.outer == nullptr && guard_.empty(); }

    /// In dhcpd that takes precedence over vendor-option-space, even from an outer scope.
    bool has_plain_vendor_option() const {
        for (const DhcpdScope* at = &scope_; at != nullptr; at = at->outer) {
            const auto found = at->settings.find(option_key(option4::kVendorOptions));
            if (found == at->settings.end()) continue;
            if (found->second.back().guard.empty() && !found->second.back().value.empty())
                return true;
        }
        return false;
    }

    void read_conflict_switch(const std::string& name, bool is_on) {
        scope_.naming[name] = is_on ? "on" : "off";
        const bool shares_names = scope_.inherited("ddns-dual-stack-mixed-mode") == "on" ||
                                  scope_.inherited("ddns-guard-id-must-match") == "off";
        const char* checked = shares_names ? "check-exists-with-dhcid" : "check-with-dhcid";
        set("ddns-conflict-resolution-mode", scope_.inherited("update-conflict-detection") == "off"
                                                 ? "no-check-with-dhcid"
                                                 : checked);
        if (name != "ddns-dual-stack-mixed-mode" || !is_on) return;
        sources_.note(origin_,
                      "Both families still share a name, but a client can now also take the name "
                      "of another client.");
    }

    bool read_flag(const std::string& name, const std::function<bool()>& is_on) {
        const bool is_v4 = context_.site.family == Family::V4;
        if (const auto* row = std::ranges::find(kSwitches, name, &Switch::name);
            row != std::end(kSwitches)) {
            const char* value = is_on() ? row->on : row->off;
            if (is_v4 || !is_one_of(row->keyword, "authoritative match-client-id"))
                set(row->keyword, value);
        } else if (is_one_of(name, kConflictSwitches) && guard_.empty()) {
            read_conflict_switch(name, is_on());
        } else if (is_one_of(name, "booting allow-booting")) {
            set(kRefuse, is_on() || !is_v4 ? Bytes() : Bytes{1});
        } else if (is_one_of(name, "unknown-clients boot-unknown-clients")) {
            set(kRefuseUnknown, is_on() || !is_v4 ? Bytes() : Bytes{1}).guard = {context_.unknown};
        } else if (is_one_of(name, "bootp allow-bootp dynamic-bootp")) {
            (is_on() ? context_.allows_bootp : context_.denies_bootp) = origin_;
        } else if (name == "ping-check" && is_global()) {
            if (is_v4) context_.site.set_pings(is_on());
        } else if (name == "ping-check") {
            return is_on() == (is_v4 && context_.site.pings());
        } else if (name == "echo-client-id" && is_global() && is_v4) {
            set("echo-client-id", is_on() ? "true" : "false");
        } else if (is_one_of(name, "use-host-decl-names update-static-leases") && guard_.empty()) {
            scope_.naming[name] = is_on() ? "on" : "off";
        } else {
            return (is_one_of(name, kAlwaysOff) && !is_on()) ||
                   (is_one_of(name, kAlwaysOn) && is_on());
        }
        return true;
    }

    bool read_value(const std::string& name, bool is_computed, Words& words) {
        const bool is_v4 = context_.site.family == Family::V4;
        const auto seconds = [&] {
            return octets_of(words.take("infinite") ? -1 : words.number());
        };
        if (name == "default-lease-time") {
            set(kLifetime, seconds());
        } else if (is_one_of(name, "min-lease-time max-lease-time preferred-lifetime")) {
            // dhcpd heeds the limits only in DHCPv4.
            const Bytes value = seconds();
            const bool is_limit = name != kPreferred.name;
            if (is_limit && is_v4)
                set(name.starts_with("min") ? kLifetimeMin : kLifetimeMax, value);
            if (!is_limit && !is_v4) set(kPreferred, value);
        } else if (is_one_of(name, "filename server-name")) {
            const Bytes value = is_computed ? ExpressionReader(words, context_.options).constant()
                                            : octets_of(words.text());
            if (is_v4) set(name == "filename" ? kBootFile : kServerName, value);
        } else if (name == "next-server") {
            const Ip address = words.addresses(Family::V4).front();
            if (is_v4) set(kNextServer, octets_of(address.text()));
        } else if (name == "vendor-option-space" && is_v4) {
            set(option_key(option4::kVendorOptions), {}).carries = lower_case(words.text());
            if (has_plain_vendor_option()) pending_.clear();
        } else if (name == "dhcp-cache-threshold") {
            set("cache-threshold", std::to_string(static_cast<double>(words.number()) / 100));
        } else if (name == "ddns-ttl" || (name == "abandon-lease-time" && is_global())) {
            set(name == "ddns-ttl" ? "ddns-ttl" : "decline-probation-period",
                std::to_string(words.number()));
        } else {
            return false;
        }
        return true;
    }

    bool read_naming(const std::string& name, bool is_computed, Words& words) {
        if (!guard_.empty() || (is_computed && !words.at_string())) return false;
        if (name == "ddns-rev-domainname")
            return is_one_of(words.text(), "in-addr.arpa in-addr.arpa. ip6.arpa ip6.arpa.");
        if (!is_one_of(name, "ddns-domainname ddns-hostname")) return false;
        scope_.naming[name] = words.text();
        return true;
    }

    /// The list of options that dhcpd sends without being asked, as PXELINUX needs it.
    void read_request_list(Words& words) {
        const bool is_computed = words.take("=");
        while (!words.done()) {
            if (is_one_of(words.peek(), "concat ( ) , option dhcp-parameter-request-list")) {
                words.text();
                continue;
            }
            for (const std::uint8_t code :
                 is_computed ? words.octets() : octets_of(words.number(), 1))
                context_.site.always_sent.insert(code);
        }
        sources_.note(origin_, "These options get always-send, wherever they are set.");
    }

    void read_option(Words& words) {
        const DhcpdOption option = context_.options.read_name(words);
        const Key key = context_.options.key_of(option);
        const std::uint32_t code4 = option.space == "dhcp" ? option.code : 0;
        if (code4 == option4::kServerIdentifier) return leave_out_identifier();
        if (code4 == option4::kRenewalTime || code4 == option4::kRebindingTime) {
            set(code4 == option4::kRenewalTime ? "renew-timer" : "rebind-timer",
                std::to_string(words.number()));
        } else if (words.ok() &&
                   (code4 == option4::kLeaseTime || is_one_of(key.name, "dhcp dhcp6"))) {
            return sources_.note(origin_,
                                 "This option is left out, because dhcpd does not send it either.");
        } else if (code4 == option4::kParameterRequestList) {
            read_request_list(words);
        } else if (option.space == "dhcp6" && option.code == 14) {
            set("rapid-commit", "true");
        } else if (!words.take("=")) {
            set(key, read_option_value(option, words));
        } else if (code4 == option4::kHostName && guard_.empty() && words.take("host-decl-name")) {
            scope_.naming["use-host-decl-names"] = "on";
        } else {
            set(key, ExpressionReader(words, context_.options).constant());
        }
        // dhcpd sends no option with an empty text.
        if (pending_.contains(key) && option.fields != std::vector{OptionType::Empty}) {
            pending_[key].back().is_withheld = pending_[key].back().value.empty();
        }
        commit(words, "Clients do not get this value.");
    }

    DhcpdScope& scope_;
    DhcpdContext& context_;
    Sources& sources_;
    Guard guard_;
    Origin origin_ = 0;
    Settings pending_;
};

}  // namespace

std::string DhcpdScope::inherited(const std::string& keyword) const {
    if (naming.contains(keyword)) return naming.at(keyword);
    return outer == nullptr ? "" : outer->inherited(keyword);
}

void read_parameters(const Statements& block, DhcpdScope& scope, DhcpdContext& context,
                     const std::function<bool(const Statement&)>& is_handled) {
    ParameterReader(scope, context, {}).read(block, is_handled);
}

}  // namespace leasehold::convert
