#include "admin/convert/windows/read_windows.h"

#include <algorithm>
#include <ranges>

#include "admin/convert/windows/options.h"
#include "admin/import/lists/windows_leases.h"
#include "base/text.h"
#include "codec/option_value.h"
#include "domain/overlap.h"

namespace leasehold::convert {
namespace {

/// The children of the server and of a scope that are converted, or that clients do not notice.
constexpr std::string_view kKnownElements =
    "conflictdetectionattempts npsunreachableaction activatepolicies classes optiondefinitions "
    "policies optionvalues filters scopes statelessstore scopeid name subnetmask startrange "
    "endrange leaseduration state type maxbootpclients napprofile description superscopename "
    "superscopestate exclusionranges reservations prefix preference preferredlifetime "
    "validlifetime t1 t2 ia dnssettings";

constexpr KnownGap kWindowsGaps[] = {
    {"napenable napenabled", "Clients get addresses whatever their health.",
     "Use 802.1X for that."},
    {"delay", "Leasehold answers at once.",
     "Convert the other server of the split scope together with this one."},
};

bool is_off(const std::string& text) { return is_one_of(lower_case(text), "false 0 off inactive"); }
bool is_on(const std::string& text) { return !text.empty() && !is_off(text); }

/// [days "."] hours ":" minutes ":" seconds ["." fraction], or only seconds
std::optional<std::uint32_t> time_span_in(const std::string& text) {
    if (const auto plain = integer_in(text)) return static_cast<std::uint32_t>(*plain);
    const std::vector<std::string_view> parts = split(text, ':');
    if (parts.size() != 3) return std::nullopt;
    const std::vector<std::string_view> start = split(parts[0], '.');
    const auto days = integer_in(start.size() == 2 ? start[0] : "0"),
               hours = integer_in(start.back());
    const auto minutes = integer_in(parts[1]), seconds = integer_in(split(parts[2], '.')[0]);
    if (!days || !hours || !minutes || !seconds) return std::nullopt;
    const std::int64_t total = ((*days * 24 + *hours) * 60 + *minutes) * 60 + *seconds;
    return total <= 0 || total > UINT32_MAX ? UINT32_MAX : static_cast<std::uint32_t>(total);
}

struct WindowsPolicy {
    const Element* element;
    std::string test;
};

class WindowsReader {
  public:
    WindowsReader(const Element& server, Site& site, Sources& sources)
        : server_(server), site_(site), sources_(sources), options_(server, site, sources) {}

    void read() {
        report_unknown(server_);
        site_.global[kLifetime] = {{octets_of(is_v4() ? 691200 : 1036800)}};
        if (is_v4()) {
            set_keyword(site_.global, "authoritative", "true");
            set_keyword(site_.global, "calculate-tee-times", "true");
            if (is_on(server_["conflictdetectionattempts"])) site_.library("ping_check");
            read_filters();
        } else {
            site_.global[kPreferred] = {{octets_of(691200)}};
            const auto times = read_times(server_, site_.global);
            if (!times) sources_.stop(server_.origin, times.error().message);
        }
        const std::vector<WindowsPolicy> policies = policies_of(server_);
        overlay(site_.global, settings_of(server_, policies, false));
        of_server_policies_ = settings_of({}, policies, false);
        of_user_classes_ = settings_of(server_, policies, true);
        overlay(site_.global, of_user_classes_);
        for (const Element* scope : server_.all("scopes/scope")) {
            const auto added = sources_.ok() ? add_scope(*scope) : Result<void>();
            if (!added)
                sources_.gap(scope->origin, "a scope: " + added.error().message,
                             "Its clients get no answer.", "Export the server again.");
        }
    }

  private:
    bool is_v4() const { return site_.family == Family::V4; }

    void report_unknown(const Element& parent) {
        for (const Element& child : parent.children) {
            if (is_one_of(child.name, kKnownElements) ||
                (!is_on(child.text) && child.children.empty()))
                continue;
            report_gap(child.name, kWindowsGaps, child.origin, sources_);
        }
    }

    void read_filters() {
        for (const Element* filters : server_.all("filters")) {
            std::map<std::string, std::vector<std::string>> lists;
            for (const Element* filter : filters->all("filter")) {
                const auto test = matches_windows_pattern("pkt4.mac", (*filter)["macaddress"]);
                if (test) lists[lower_case((*filter)["list"])].push_back(*test);
                if (!test)
                    sources_.gap(filter->origin, "a filter: " + test.error().message,
                                 "It matches no client.", "Correct its address.");
                if ((*filter)["description"].empty()) continue;
                sources_.add_comment(filters->origin, " " + (*filter)["macaddress"] + ": " +
                                                          (*filter)["description"] + "\n");
            }
            for (const std::string list : {"allow", "deny"}) {
                if (is_on((*filters)[list])) {
                    const std::string test = reference_to(
                        site_.classes.add_any(list + "-filter", lists[list], filters->origin));
                    site_.global[kRefuse].push_back(
                        {{1}, filters->origin, {list == "deny" ? test : negated(test)}});
                } else if (lists.contains(list)) {
                    sources_.note(filters->origin,
                                  "The " + list + " list is switched off, and is left out.");
                }
            }
        }
    }

    /// Those in effect, in their order.
    std::vector<WindowsPolicy> policies_of(const Element& parent) {
        std::vector<const Element*> elements = parent.all("policies/policy");
        std::ranges::stable_sort(
            elements, {}, [](const Element* one) { return integer_in((*one)["processingorder"]); });
        std::vector<WindowsPolicy> policies;
        for (const Element* element : elements) {
            const std::string name = (*element)["name"];
            if (is_off((*element)["enabled"]) || is_off(parent["activatepolicies"])) {
                sources_.note(element->origin,
                              "The policy " + shown(name) + " is switched off, and is left out.");
            } else if (const auto test = options_.test_of_policy(*element)) {
                // Sites repeat a policy in every scope.
                std::string& reference = policy_classes_[*test];
                if (reference.empty())
                    reference = reference_to(site_.classes.add(name, *test, element->origin));
                policies.push_back({element, reference});
                describe(*element);
                if (!(*element)["dnssuffix"].empty())
                    report_gap("DnsSuffix", {}, element->origin, sources_);
            } else {
                sources_.gap(element->origin,
                             "the policy " + shown(name) + ": " + test.error().message,
                             "Its clients are treated like others, and its ranges stay unused.",
                             "Write a class for it (docs/tasks/classes.md).");
                policies.push_back({element, kNever});
            }
        }
        return policies;
    }

    void describe(const Element& element) {
        if (!element["description"].empty())
            sources_.add_comment(element.origin, " " + element["description"] + "\n");
    }

    Settings settings_of(const Element& parent, const std::vector<WindowsPolicy>& policies,
                         bool of_user_classes) {
        Settings settings = options_.settings_of(parent, of_user_classes);
        for (const auto& policy : std::views::reverse(policies)) {
            overlay(settings, options_.settings_of(*policy.element, of_user_classes),
                    {policy.test});
        }
        return settings;
    }

    Result<std::vector<IpRange>> ranges_in(const std::vector<const Element*>& elements) const {
        std::vector<IpRange> ranges;
        for (const Element* element : elements) {
            const auto first = address_in((*element)["startrange"], site_.family),
                       last = address_in((*element)["endrange"], site_.family);
            if (!first || !last) return std::unexpected(first ? last.error() : first.error());
            ranges.push_back({std::min(*first, *last), std::max(*first, *last)});
        }
        return ranges;
    }

    /// The clients of a policy with ranges get only those, and nobody else gets them.
    Result<void> add_pools(const Element& scope, const std::vector<WindowsPolicy>& policies,
                           SiteSubnet& subnet) {
        if (is_v4() && (scope["startrange"].empty() || scope["startrange"] == "0.0.0.0")) return {};
        const auto whole =
            is_v4() ? ranges_in({&scope})
                    : std::vector{IpRange{subnet.prefix.first().plus(1), subnet.prefix.last()}};
        auto holes = ranges_in(scope.all("exclusionranges/iprange"));
        if (!whole || !holes) return std::unexpected(whole ? holes.error() : whole.error());
        const auto add = [&](const IpRange& range, const Guard& guard, Origin origin) {
            if (!sources_.spend(holes->size() * (1 + guard.size()), origin)) return;
            for (const IpRange& part : without(range, *holes))
                subnet.pools.push_back({origin, part, 0, guard});
            holes->push_back(range);
        };
        Guard others;
        for (const WindowsPolicy& policy : policies) {
            const auto ranges = ranges_in(policy.element->all("ipranges/iprange"));
            if (!ranges) return std::unexpected(ranges.error());
            for (const IpRange& range : *ranges) add(range, {policy.test}, policy.element->origin);
            if (!ranges->empty()) others = with(std::move(others), negated(policy.test));
        }
        add(whole->front(), others, scope.origin);
        return {};
    }

    Result<void> read_times(const Element& scope, Settings& into) const {
        for (const Element& child : scope.children) {
            if (child.name == "preference" && is_on(child.text) && !is_v4()) {
                into[option_key(7)] = {
                    {octets_of(integer_in(child.text).value_or(0), 1), child.origin, {}, "", true}};
            }
            if (!is_one_of(child.name, is_v4()
                                           ? "leaseduration"
                                           : "leaseduration validlifetime preferredlifetime t1 t2"))
                continue;
            const auto seconds = time_span_in(child.text);
            if (!seconds)
                return fail("expected a duration such as 8.00:00:00, got " + shown(child.text));
            if (is_one_of(child.name, "t1 t2")) {
                set_keyword(into, child.name == "t1" ? "renew-timer" : "rebind-timer",
                            std::to_string(*seconds), child.origin);
            } else {
                into[child.name == "preferredlifetime" ? kPreferred : kLifetime] = {
                    {octets_of(*seconds), child.origin}};
            }
        }
        return {};
    }

    /// Repeats the server's settings in a scope, for the keys that the scope sets too.
    void override_with(const Settings& of_server, Settings& of_scope, Origin origin) {
        for (const auto& entry : of_server) {
            if (of_scope.contains(entry.first) && sources_.spend(10 * entry.second.size(), origin))
                overlay(of_scope, {entry});
        }
    }

    Result<void> add_scope(const Element& scope) {
        const std::string id = scope["scopeid"] + scope["prefix"];
        const auto prefix = is_v4() ? network_in(id, scope["subnetmask"])
                                    : address_in(id, Family::V6).transform([](const Ip& address) {
                                          return network_around(address, 64);
                                      });
        if (!prefix) return std::unexpected(prefix.error());
        if (is_off(scope["state"]) || scope["state"] == "2") {
            sources_.gap(scope.origin, "the inactive scope " + prefix->text(),
                         "Its clients get no answer, as now.",
                         "If you need it, activate it, and export the server again.");
            return {};
        }
        report_unknown(scope);
        describe(scope);
        if (is_one_of(lower_case(scope["type"]), "both bootp")) {
            sources_.gap(scope.origin, "BOOTP in a scope", "BOOTP clients get no answer.",
                         "If there are any, load libdhcp_bootp.so.");
        }
        SiteSubnet subnet{scope.origin, *prefix, scope["name"], scope["superscopename"]};
        const std::vector<WindowsPolicy> policies = policies_of(scope);
        auto read = read_times(scope, subnet.settings).and_then([&] {
            return add_pools(scope, policies, subnet);
        });
        if (!read) return read;
        // The server's policies take precedence over the scope, but not over its policies.
        overlay(subnet.settings, options_.settings_of(scope, false));
        override_with(of_server_policies_, subnet.settings, scope.origin);
        overlay(subnet.settings, settings_of({}, policies, false));
        // So do its values for user classes, in DHCPv4 (MS-DHCPE §1.4).
        if (is_v4()) override_with(of_user_classes_, subnet.settings, scope.origin);
        overlay(subnet.settings, settings_of(scope, policies, true));
        site_.subnets.push_back(std::move(subnet));
        clients_.clear();
        for (const Element* reservation : scope.all("reservations/reservation"))
            add_reservation(*reservation);
        return {};
    }

    void add_reservation(const Element& element) {
        const auto address = address_in(element["ipaddress"], site_.family);
        const auto id = option_from_hex(element["clientid"] + element["clientduid"]);
        if (!address || !id || id->empty()) {
            return sources_.gap(
                element.origin, "a reservation: expected an address, and a client in hexadecimal",
                "The client does not get its address.", "Add it by hand (docs/tasks/reserve.md).");
        }
        if (!clients_.insert(*id).second) {
            return sources_.gap(element.origin, "a second reservation for one client, by its IAID",
                                "It does not get this address.",
                                "Add the address to its first reservation.");
        }
        if (lower_case(element["type"]) == "bootp") {
            sources_.gap(element.origin, "a reservation for BOOTP",
                         "The client gets an answer only by DHCP.", "Load libdhcp_bootp.so.");
        }
        SiteHost host{
            element.origin, {IdentifierType::Duid, *id}, element["description"], "", {*address}};
        if (is_v4()) {
            Lease client;
            name_windows_client(*id, client);
            host.identifier = {IdentifierType::HwAddress, client.hwaddr};
            if (client.hwaddr.empty())
                host.identifier = {IdentifierType::ClientId, client.client_id};
        }
        host.set_name(element["name"]);
        host.settings = options_.settings_of(element, false);
        overlay(host.settings, options_.settings_of(element, true));
        const auto name = host.settings.find(option_key(option4::kHostName));
        if (is_v4() && name != host.settings.end()) {
            // The reservation's name would hide that option.
            sources_.add_comment(host.origin, " " + host.hostname + "\n");
            host.hostname = to_string(name->second.back().value);
        }
        site_.hosts.push_back(std::move(host));
    }

    const Element& server_;
    Site& site_;
    Sources& sources_;
    WindowsOptions options_;
    std::set<Bytes> clients_;  ///< those with a reservation in the present scope
    Settings of_server_policies_;
    Settings of_user_classes_;                           ///< the server's
    std::map<std::string, std::string> policy_classes_;  ///< references, by test
};

}  // namespace

std::vector<Site> read_windows(const Element& root, Sources& sources) {
    std::vector<Site> sites;
    for (const Element& server : root.children) {
        if (!is_one_of(server.name, "ipv4 ipv6")) continue;
        Site site{server.name == "ipv4" ? Family::V4 : Family::V6};
        WindowsReader(server, site, sources).read();
        if (!site.subnets.empty() ||
            (site.family == Family::V6 && !server.all("optionvalues/optionvalue").empty()))
            sites.push_back(std::move(site));
    }
    sources.gap(
        0, "DNS updates, which Windows sends unless they are switched off",
        "Only clients that register themselves have names in DNS.",
        "For secure updates see docs/tasks/active-directory.md, and else docs/tasks/dns-names.md.");
    return sites;
}

}  // namespace leasehold::convert
