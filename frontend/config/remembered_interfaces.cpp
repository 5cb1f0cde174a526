#include "config/remembered_interfaces.h"

#include <algorithm>

#include "base/text.h"
#include "config/readers.h"

namespace leasehold {

bool remembers_interfaces(const ConfigNode& dhcp) {
    const ConfigNode* interfaces = dhcp.find("interfaces-config");
    return interfaces != nullptr && interfaces->text_at("remember-interfaces") == "true";
}

std::string remembered_interfaces_file(Family family, const Environment& environment) {
    return full_name(numbered("interfaces", family), FileUse::Data, environment);
}

std::vector<std::string> interfaces_in(std::string_view lines) {
    std::vector<std::string> names;
    for (const std::string_view line : split(lines, '\n')) {
        if (!trimmed(line).empty()) names.emplace_back(trimmed(line));
    }
    return names;
}

void add_remembered_interfaces(const Section& dhcp, const LoadContext& context,
                               InterfacesConfig& interfaces) {
    constexpr auto kKeyword = "remember-interfaces";
    const auto section = dhcp.map("interfaces-config");
    if (!section || !section->boolean(kKeyword).value_or(false)) return;
    const std::string file = remembered_interfaces_file(dhcp.family(), context.environment);
    const auto lines = context.read_file(file);
    if (!lines) {
        if (context.host.kind_of_file(file) != FileKind::Missing)
            section->error(kKeyword, lines.error().message);
        return;
    }
    const std::vector<std::string> names = interfaces_in(*lines);
    for (const std::string& name : names) {
        if (std::ranges::count(interfaces.choices, name, &InterfaceChoice::name) == 0)
            interfaces.choices.push_back({name, std::nullopt, /*is_remembered=*/true});
    }
    if (!names.empty()) section->note(kKeyword, file + " adds " + printable(join(names, ", ")));
}

}  // namespace leasehold
