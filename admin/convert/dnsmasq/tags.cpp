#include "admin/convert/dnsmasq/tags.h"

#include <algorithm>

#include "admin/convert/dnsmasq/option_line.h"
#include "base/text.h"

namespace leasehold::convert {
namespace {

Result<std::string> test_of_match(const DnsmasqLine& line, Family family) {
    const auto option = parse_option_line(line.fields);
    if (!option) return std::unexpected(option.error());
    if (option->enterprise) return fail("vi-encap cannot be converted");
    if (option->family != family) return kNever;
    const std::string subject = option_data(option->code);
    if (option->form == OptionLine::Form::Hex) return matches_octets(subject, option->hex);
    if (option->data.empty()) return "option[" + std::to_string(option->code) + "].exists";
    return contains(subject, option->data,
                    option->form == OptionLine::Form::Text ? 1 : option->data.size());
}

struct TagSources {
    Origin origin = 0;
    std::vector<std::string> tests = {};
    bool has_hosts = false;
};

}  // namespace

Result<std::string> matches_hardware(const std::string& pattern) {
    // "1-" names the type of the hardware.
    return matches_octets("pkt4.mac", pattern.substr(pattern.find('-') + 1));
}

DnsmasqTags::DnsmasqTags(const DnsmasqLines& lines, Site& site, Sources& sources)
    : site_(site), sources_(sources) {
    std::map<std::string, TagSources> found;
    std::vector<std::string> known{kKnown};
    for (const DnsmasqLine& line : lines) {
        const bool is_host = line.keyword == "dhcp-host", is_rule = line.keyword == "tag-if";
        if (!is_host && !is_one_of(line.keyword, kTagKeywords)) continue;
        if (is_rule) rules_.push_back(&line);
        auto test = is_rule ? Result<std::string>(kNever) : test_in(line);
        if (!test) report_line(line, test.error().message, sources);
        if (is_host && test && *test != kNever) {
            // A wildcard applies only to clients without a line of their own.
            known.push_back(*test);
            test = all_of({negated(kKnown), *test});
        }
        for (const DnsmasqField& field : line.fields) {
            const bool sets = is_host || is_rule ? is_one_of(field.text.substr(0, 4), "set: net:")
                                                 : &field == line.fields.data();
            if (!sets) continue;
            TagSources& tag =
                found.emplace(tag_in(field.text), TagSources{line.origin}).first->second;
            if (test && *test != kNever) tag.tests.push_back(*test);
            tag.has_hosts = tag.has_hosts || is_host;
        }
    }
    for (const auto& [name, tag] : found) {
        tests_[name] = kNever;
        if (tag.tests.empty() && !tag.has_hosts) continue;
        SiteClass& added = site.classes.add_any(name, tag.tests, tag.origin);
        added.has_hosts = tag.has_hosts;
        classes_[name] = added.name;
        tests_[name] = reference_to(added);
    }
    known.push_back(tests_.emplace("known", kNever).first->second);
    tests_["known"] = any_of(known);
    tests_.emplace("bootp", site.family == Family::V4 ? kBootp : kNever);
    tests_.emplace("dhcpv6", site.family == Family::V6 ? kAlways : kNever);
}

Result<std::string> DnsmasqTags::test_in(const DnsmasqLine& line) const {
    const bool is_v4 = site_.family == Family::V4;
    const std::string& keyword = line.keyword;
    if (keyword == "dhcp-match") return test_of_match(line, site_.family);
    if (keyword == "dhcp-host") {
        for (const DnsmasqField& field : line.fields) {
            if (is_v4 && field.text.find('*') != std::string::npos && field.text != "id:*")
                return matches_hardware(field.text);
        }
        return kNever;
    }
    const bool has_enterprise = line.field(1).starts_with("enterprise:");
    if (line.fields.size() < 2) return fail("expected a tag and a value");
    const std::string value(trimmed(join(std::span(line.fields).subspan(has_enterprise ? 2 : 1),
                                         ",", &DnsmasqField::untrimmed)));
    if (keyword == "dhcp-userclass") return contains(option_data(is_v4 ? 77 : 15), as_bytes(value));
    if (keyword == "dhcp-vendorclass") {
        if (is_v4) return contains(option_data(60), as_bytes(value));
        const auto enterprise =
            has_enterprise ? integer_in(line.field(1).substr(11)) : std::nullopt;
        if (!enterprise) return kNever;
        return all_of({has_at(option_data(16), 0, octets_of(*enterprise)),
                       contains(option_data(16), as_bytes(value))});
    }
    if (!is_v4) {
        sources_.note(line.origin, "This tag is set only for DHCPv4 clients.");
        return kNever;
    }
    if (keyword == "dhcp-mac") return matches_hardware(value);
    if (keyword == "dhcp-name-match") {
        const Bytes name = octets_of(lower_case(value.substr(0, value.find('*'))));
        return value.ends_with('*') ? has_at(kClientName, 0, name) : equals(kClientName, name);
    }
    const auto code = code_in("dhcp-circuitid=1 dhcp-remoteid=2 dhcp-subscrid=6", keyword);
    const bool is_hex =
        !line.fields[1].is_quoted && code != 6 && value.find(':') != value.npos && from_hex(value);
    return equals("relay4[" + std::to_string(code.value()) + "].hex",
                  is_hex ? *from_hex(value) : octets_of(value));
}

void DnsmasqTags::add_range_tag(const std::string& tag) {
    if (tests_.emplace(tag, kNever).second) of_ranges_.insert(tag);
}

void DnsmasqTags::enter_range(const std::string& tag) {
    in_range_ = {{tag, kAlways}};
    for (const DnsmasqLine* rule : rules_) {
        std::vector<std::string> needed, set;
        for (const DnsmasqField& field : rule->fields)
            (field.text.starts_with("set:") ? set : needed).push_back(tag_in(field.text));
        const std::string test = test_of(guard_of(needed, rule->origin));
        for (const std::string& name : set) {
            if (!sources_.spend(test.size(), rule->origin)) return;
            const std::string either = any_of({test_of_tag(name, rule->origin), test});
            in_range_[name] = either;
        }
    }
}

std::string DnsmasqTags::test_of_tag(const std::string& tag, Origin origin) const {
    if (in_range_.contains(tag)) return in_range_.at(tag);
    if (tests_.contains(tag)) return tests_.at(tag);
    if (tag == "known-othernet" || tag == "cpewan-id") {
        sources_.gap(origin, "the tag " + shown(tag), "No client has it.",
                     "Put those clients into a class.");
        return kNever;
    }
    // dnsmasq also tags each request with the name of its interface.
    if (!tag.ends_with('*')) return equals("pkt.iface", as_bytes(tag));
    const std::string start = tag.substr(0, tag.size() - 1);
    std::vector<std::string> tests{has_at("pkt.iface", 0, as_bytes(start))};
    for (auto at = tests_.lower_bound(start); at != tests_.end() && at->first.starts_with(start);
         ++at) {
        if (!sources_.spend(1, origin)) break;
        tests.push_back(test_of_tag(at->first, origin));
    }
    return any_of(tests);
}

Guard DnsmasqTags::guard_before_ranges(const std::vector<std::string>& tags, Origin origin) {
    if (tags.empty()) return {};
    enter_range("");
    for (const std::string& tag : tags) {
        // People name a range after its interface.
        const std::string name = tag.substr(tag.starts_with('!') ? 1 : 0);
        if (is_only_of_ranges(name)) in_range_[name] = equals("pkt.iface", as_bytes(name));
    }
    Guard guard = guard_of(tags, origin);
    enter_range("");
    return guard;
}

Guard DnsmasqTags::guard_of(const std::vector<std::string>& tags, Origin origin) const {
    Guard guard;
    for (const std::string& tag : tags) {
        const bool is_negated = tag.starts_with('!') || tag.starts_with('#');
        const std::string test = test_of_tag(tag.substr(is_negated ? 1 : 0), origin);
        if (!sources_.spend(1 + test.size() / 16, origin)) break;
        guard = with(std::move(guard), is_negated ? negated(test) : test);
    }
    return guard;
}

}  // namespace leasehold::convert
