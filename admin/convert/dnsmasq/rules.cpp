#include "admin/convert/dnsmasq/rules.h"

#include <algorithm>

#include "admin/convert/dnsmasq/option_line.h"
#include "config/document/value.h"

namespace leasehold::convert {

DnsmasqRules::DnsmasqRules(const DnsmasqLines& lines, DnsmasqTags& tags, Site& site,
                           Sources& sources)
    : tags_(tags), site_(site), sources_(sources) {
    const bool is_v4 = site.family == Family::V4;
    bool serves_dns = true;
    tags.enter_range("");
    for (const DnsmasqLine& line : lines) {
        if (line.keyword.starts_with("dhcp-option") &&
            is_one_of(line.field(0), "60 option:vendor-class")) {
            own_vendor_ = line.field(1);
            gets_own_vendor_ =
                line.keyword == "dhcp-option" ? contains(option_data(55), Bytes{60}) : kAlways;
        }
    }
    for (const DnsmasqLine& line : lines) {
        Result<void> read;
        if (line.keyword == "port") serves_dns = line.field(0) == "53";
        if (is_one_of(line.keyword, "dhcp-option dhcp-option-force")) read = read_option(line);
        if (is_v4 && line.keyword == "dhcp-boot") read = read_boot(line);
        if (is_v4 && is_one_of(line.keyword, "domain domain-suffix")) read = read_domain(line);
        if (!read) report_line(line, read.error().message, sources);
        if (line.keyword != "dhcp-ignore" || line.fields.empty()) continue;
        Rule rule{kRefuse, {{1}, line.origin}};
        for (const DnsmasqField& field : line.fields) rule.tags.push_back(tag_in(field.text));
        rule.setting.guard = tags.guard_before_ranges(std::exchange(rule.tags, {}), line.origin);
        add(rule);
    }
    if (serves_dns)
        rules_.push_back({option_key(is_v4 ? 6 : 23), {Bytes(is_v4 ? 4 : 16)}, {}, true, {}, -2});
    if (is_v4) rules_.push_back({kNextServer, {octets_of(Ip().text())}, {}, true, {}, -3});
    std::ranges::stable_sort(rules_, {}, &Rule::rank);
    for (const Rule& rule : rules_) {
        const auto needed = std::ranges::find_if(
            rule.tags, [&](const std::string& tag) { return tags.is_only_of_ranges(tag); });
        by_range_tag_[needed == rule.tags.end() ? "" : *needed].push_back(&rule);
    }
}

void DnsmasqRules::add(Rule rule) {
    // An option that needs the tag of a range yields to one that needs only the client's tags.
    const bool yields = rule.key.field == Field::Option &&
                        tags_.guard_of(rule.tags, rule.setting.origin).contains(kNever);
    if (!rule.tags.empty()) rule.rank = yields ? 1 : 2;
    rules_.push_back(std::move(rule));
}

Result<void> DnsmasqRules::read_option(const DnsmasqLine& line) {
    const auto option = parse_option_line(line.fields);
    if (!option || option->family != site_.family)
        return option.transform([](const OptionLine&) {});
    const bool is_v4 = site_.family == Family::V4;
    const std::string code = std::to_string(option->code);
    Rule rule{option_key(option->code), {option->data, line.origin}, option->tags};
    rule.setting.always_send = line.keyword == "dhcp-option-force";
    const auto carry = [&](const Key& carrier, const std::string& space, SpaceLayout layout) {
        if (site_.spaces.emplace(space, layout).second)
            rules_.push_back({carrier, {{}, line.origin, {}, space}, {}, false, {}, -1});
        rule.key.name = space;
    };
    const auto add_below_boot_lines = [&](const Key& key) {
        rules_.push_back({key, rule.setting, rule.tags, false, {}, rule.tags.empty() ? -2 : -1});
    };
    if (option->enterprise) {
        carry(option_key(is_v4 ? 125 : 17), "enterprises", {4, is_v4 ? 1U : 0U});
        carry({Field::Option, "enterprises", static_cast<std::uint32_t>(*option->enterprise)},
              "enterprise " + std::to_string(*option->enterprise),
              is_v4 ? SpaceLayout{} : SpaceLayout{2, 2});
    } else if (option->vendor || option->container) {
        const auto carrier = static_cast<std::uint32_t>(option->container.value_or(43));
        carry(option_key(carrier), "option " + std::to_string(carrier), {.has_end = true});
        if (option->vendor) limit_to_vendor(rule, *option->vendor);
    } else if (is_v4 && is_one_of(code, "58 59") && option->data.size() == 4) {
        rule.key = {Field::Keyword, code == "58" ? "renew-timer" : "rebind-timer"};
        rule.setting.value = octets_of(std::to_string(Reader(option->data).u32()));
    } else if (is_v4 && code == "255" && option->data.size() == 4) {
        rule.setting.value = octets_of(Ip::from_bytes(option->data)->text());
        add_below_boot_lines(kNextServer);
        return {};
    } else {
        const Key& field = code == "66" ? kServerName : kBootFile;
        const bool is_field = is_v4 && is_one_of(code, "66 67") && !rule.setting.always_send;
        if (is_field && option->data.size() < (code == "66" ? 64U : 128U))
            add_below_boot_lines(field);
        rule.has_addresses = option->form == OptionLine::Form::Addresses;
        rule.setting.is_withheld =
            option->data.empty() && find_option(site_.family, option->code) != nullptr;
    }
    add(std::move(rule));
    return {};
}

/// dnsmasq compares the vendor with the option 60 that it sends, or else with the client's. In that
/// case it also returns the client's.
void DnsmasqRules::limit_to_vendor(Rule& rule, const std::string& vendor) {
    if (own_vendor_.find(vendor) != own_vendor_.npos && !own_vendor_.empty()) return;
    const std::string test =
        vendor.empty() ? "option[60].exists" : contains(option_data(60), as_bytes(vendor));
    rule.setting.guard = {all_of({test, negated(gets_own_vendor_)})};
    std::vector<std::string> of_client = rule.tags;
    std::erase_if(of_client, [&](const std::string& tag) { return tags_.is_only_of_ranges(tag); });
    const Origin origin = rule.setting.origin;
    const std::string echoed =
        all_of({test_of(tags_.guard_of(of_client, origin)), test_of(rule.setting.guard)});
    if (echoed == kNever || !echoed_.insert(echoed).second) return;
    site_.compute_option(60, "add", option_data(60),
                         site_.classes.add("vendor-" + vendor, echoed, origin).name, origin);
}

Result<void> DnsmasqRules::read_boot(const DnsmasqLine& line) {
    std::vector<std::string> tags;
    while (is_one_of(line.field(tags.size()).substr(0, 4), "tag: net:"))
        tags.push_back(tag_in(line.field(tags.size())));
    std::string server = line.field(tags.size() + 2);
    if (server.empty()) server = Ip().text();
    if (!address_in(server, Family::V4)) {
        const std::vector<Ip> found = sources_.around().resolve(server, Family::V4);
        if (found.empty()) return fail("this host cannot resolve the name " + shown(server));
        server = found.front().text();
    }
    add({kBootFile, {octets_of(line.field(tags.size())), line.origin}, tags});
    add({kServerName, {octets_of(line.field(tags.size() + 1)), line.origin}, tags});
    add({kNextServer, {octets_of(server), line.origin}, tags, true});
    return {};
}

Result<void> DnsmasqRules::read_domain(const DnsmasqLine& line) {
    if (line.field(0) == "#" || line.field(0).empty()) return fail("expected the name of a domain");
    Rule rule{option_key(option4::kDomainName), {octets_of(line.field(0)), line.origin}};
    rule.rank = line.fields.size() == 1 ? -2 : -1;
    if (const auto network = network_of(line.field(1))) {
        rule.only_for = {network->first(), network->last()};
    } else if (const auto first = Ip::from_text(line.field(1))) {
        rule.only_for = {*first, Ip::from_text(line.field(2)).value_or(*first)};
    } else if (line.fields.size() > 1) {
        return fail("expected a network or two addresses after the domain");
    }
    rules_.push_back(rule);
    return {};
}

void DnsmasqRules::check_domains_of_hosts() const {
    std::set<Ip> reserved;
    for (const SiteHost& host : site_.hosts)
        reserved.insert(host.addresses.begin(), host.addresses.end());
    for (const Rule& rule : rules_) {
        if (!rule.only_for || used_domains_.contains(&rule)) continue;
        const auto host = reserved.lower_bound(rule.only_for->first);
        if (host == reserved.end() || *host > rule.only_for->last) continue;
        sources_.gap(rule.setting.origin, "a domain for reserved addresses",
                     "Those hosts get the domain of their subnet.",
                     "Add domain-name to the option-data of their reservations.");
    }
}

bool DnsmasqRules::fill_in(const Key& key, Bytes& value, const std::optional<Ip>& own) const {
    if (key == kNextServer) {
        if (value != octets_of(Ip().text())) return true;
        value = octets_of(own.value_or(Ip()).text());
        return own.has_value();
    }
    const std::size_t size = site_.family == Family::V4 ? 4 : 16;
    const std::size_t header = size == 16 && key.code == 56 ? 4 : 0;
    for (std::size_t at = header; at + size <= value.size(); at += header + size) {
        const std::span<std::uint8_t> part = std::span(value).subspan(at, size);
        const std::string address = Ip::from_bytes(part)->text();
        if (!is_one_of(address, "0.0.0.0 :: fd00:: fe80::")) continue;
        if (!own || (part[0] != 0 && part[0] != own->bytes()[0])) return false;
        std::ranges::copy(own->bytes(), part.begin());
    }
    return true;
}

Settings DnsmasqRules::settings_of(const DnsmasqRange& range, const std::optional<Ip>& own) {
    Settings settings{{kLifetime, {{octets_of(range.lifetime)}}}};
    // The keys whose default or value needs an address that is unknown.
    std::map<Key, Origin> incomplete;
    if (site_.family == Family::V4) {
        settings[option_key(28)] = {
            {to_bytes(range.broadcast.value_or(range.network.last()).bytes())}};
        if (range.local) settings[option_key(3)] = {{to_bytes(range.local->address.bytes())}};
        if (!range.local) incomplete[option_key(3)] = range.origin;
    }
    tags_.enter_range(range.tag);
    std::vector<const Rule*> rules;
    std::ranges::set_union(by_range_tag_[""], by_range_tag_[range.tag], std::back_inserter(rules));
    const IpRange served =
        range.addresses.value_or(IpRange{range.network.first(), range.network.last()});
    for (const Rule* rule : rules) {
        Setting setting = rule->setting;
        if (!sources_.spend(2 + setting.value.size() / 16, setting.origin)) break;
        setting.guard.merge(tags_.guard_of(rule->tags, setting.origin));
        if (setting.guard.contains(kNever)) continue;
        if (rule->only_for && !without(served, {*rule->only_for}).empty()) {
            if (without(served, {*rule->only_for}) == std::vector{served}) continue;
            sources_.gap(setting.origin, "a domain for a part of a range",
                         "Those clients get the domain of the others.",
                         "Split the range, and convert again.");
            continue;
        }
        if (rule->only_for) used_domains_.insert(rule);
        if (setting.guard.empty()) settings.erase(rule->key);
        if (setting.guard.empty()) incomplete.erase(rule->key);
        if (!rule->has_addresses || fill_in(rule->key, setting.value, own)) {
            settings[rule->key].push_back(std::move(setting));
        } else if (rule->key != kNextServer || setting.origin != 0) {
            incomplete[rule->key] = setting.origin == 0 ? range.origin : setting.origin;
        }
    }
    for (const auto& [key, origin] : incomplete) {
        const std::string name = key.name.empty() ? "option " + std::to_string(key.code) : key.name;
        sources_.gap(origin,
                     name + " in " + range.network.text() +
                         ", for which dnsmasq sends its own or the relay's address",
                     "Clients do not get it.",
                     std::string(kGiveAddresses) + " Or add it to the subnet.");
    }
    return settings;
}

}  // namespace leasehold::convert
