// What becomes of clients' names: hostname-char-set, hostname-char-replacement and
// ddns-qualifying-suffix, along the chain of sections.

#include <bitset>

#include "config/ddns.h"
#include "domain/expression/pattern.h"

namespace leasehold {
namespace {

constexpr std::string_view kCharSet = "[^A-Za-z0-9.-]";  // Kea's

Result<std::bitset<256>> octets_in(const std::string& set) {
    return ExpressionPattern::parse(set).transform([](const auto& pattern) {
        std::bitset<256> found;
        for (unsigned octet = 0; octet < found.size(); ++octet) {
            found.set(octet, pattern->matches(std::string(1, static_cast<char>(octet))));
        }
        return found;
    });
}

void read_unwanted(const InheritedSetting& setting, HostnameRules& rules) {
    // Nearly every subnet has the same set, and a pattern takes its time.
    static const auto kUsual = octets_in(std::string(kCharSet));
    const std::string set = setting.text(kCharSet);
    if (set.empty()) return;
    const auto unwanted = set == kCharSet ? kUsual : octets_in(set);
    if (!unwanted) return setting.section.error(setting.key, unwanted.error().message);
    rules.unwanted = *unwanted;
}

}  // namespace

HostnameRules read_hostname_rules(const Chain& chain) {
    HostnameRules rules;
    read_unwanted(inherited_setting(chain, "hostname-char-set", "hostname-char-set"), rules);
    rules.replacement =
        inherited_setting(chain, "hostname-char-replacement", "hostname-char-replacement").text();
    rules.suffix = inherited_setting(chain, "ddns-qualifying-suffix", "qualifying-suffix").text();
    while (rules.suffix.ends_with('.')) rules.suffix.pop_back();
    while (rules.suffix.starts_with('.')) rules.suffix.erase(0, 1);
    return rules;
}

}  // namespace leasehold
