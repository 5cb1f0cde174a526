#include "admin/convert/site.h"

#include <algorithm>

#include "base/text.h"

namespace leasehold::convert {

void overlay(Settings& lower, const Settings& upper, const Guard& guard) {
    for (const auto& [key, settings] : upper) {
        for (const Setting& setting : settings) {
            lower[key].emplace_back(setting).guard.insert(guard.begin(), guard.end());
        }
    }
}

std::string fingerprint(const Settings& settings) {
    std::string text;
    for (const auto& [key, list] : settings) {
        text += key.name + " " + std::to_string(key.code) + "\n";
        for (const Setting& setting : list) {
            text += to_hex(setting.value) + " " + setting.carries + " " + test_of(setting.guard) +
                    (setting.always_send ? "+" : "") + (setting.is_withheld ? "-\n" : "\n");
        }
    }
    return text;
}

void set_keyword(Settings& settings, const std::string& keyword, const std::string& text,
                 Origin origin) {
    settings[{Field::Keyword, keyword}].push_back({octets_of(text), origin});
}

void SiteHost::set_name(const std::string& typed) {
    if (typed.size() < 254 && lower_case(typed).find_first_not_of(
                                  "abcdefghijklmnopqrstuvwxyz0123456789-_.") == typed.npos) {
        hostname = typed;
    } else {
        name = name.empty() ? typed : typed + ": " + name;
    }
}

SiteClass& SiteClasses::add(const std::string& name, std::string test, Origin origin) {
    std::string stem = name.substr(0, 100);
    std::ranges::replace_if(stem, [](char c) { return c < ' ' || c > '~' || c == '\''; }, '_');
    const bool is_built_in = is_one_of(stem, "ALL KNOWN UNKNOWN BOOTP DROP REJECT SKIP_DDNS");
    if (stem.empty() || is_built_in) stem = "class-" + stem;
    std::string unique = stem;
    while (!uses_.emplace(unique, 1).second) unique = stem + "-" + std::to_string(++uses_[stem]);
    all_.push_back({origin, std::move(unique), std::move(test)});
    by_reference_.emplace(reference_to(all_.back()), all_.size() - 1);
    return all_.back();
}

SiteClass& SiteClasses::add_any(const std::string& name, const std::vector<std::string>& tests,
                                Origin origin) {
    // An expression has a limited length, so a long list becomes several classes.
    constexpr std::size_t kTestsMax = 50;
    if (tests.size() <= kTestsMax) return add(name, tests.empty() ? "" : any_of(tests), origin);
    std::vector<std::string> parts;
    for (std::size_t at = 0; at < tests.size(); at += kTestsMax) {
        const auto part = std::span(tests).subspan(at, std::min(kTestsMax, tests.size() - at));
        parts.push_back(
            reference_to(add(name + "-part", any_of({part.begin(), part.end()}), origin)));
    }
    return add_any(name, parts, origin);
}

SiteClass* SiteClasses::find(const std::string& test) {
    const auto found = by_reference_.find(test);
    return found == by_reference_.end() ? nullptr : &all_[found->second];
}

std::string reference_to(const SiteClass& client_class) {
    const std::string test = member(client_class.name);
    return asks_if_known(client_class.test) ? after_lookup(test) : test;
}

PrefixIndex Site::index() const {
    PrefixIndex made;
    for (std::size_t i = 0; i < subnets.size(); ++i) made.add(subnets[i].prefix, i);
    return made;
}

void Site::set_pings(bool are_on) {
    if (are_on) return library("ping_check").erase("enable-ping-check");
    library("ping_check").set("enable-ping-check", plain_node("false"));
}

bool Site::pings() const {
    const auto found = libraries.find("ping_check");
    return found == libraries.end() || !found->second.has("enable-ping-check");
}

bool Site::identify_by(const std::string& expression) {
    ConfigNode& parameters = library("flex_id");
    if (parameters.empty()) parameters.set("identifier-expression", text_node(expression));
    return parameters.text_at("identifier-expression") == expression;
}

void Site::compute_option(std::uint32_t code, std::string_view action,
                          const std::string& expression, const std::string& client_class,
                          Origin origin) {
    ConfigNode& entry = list_at(library("flex_option"), "options").emplace_back(map_node(origin));
    entry.set("code", plain_node(std::to_string(code)));
    entry.set(action, text_node(expression, origin));
    if (!client_class.empty()) entry.set("client-class", text_node(client_class));
}

}  // namespace leasehold::convert
