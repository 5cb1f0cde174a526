// mac-sources: by what reservations know the hardware of a DHCPv6 client.

#include <algorithm>

#include "config/readers.h"

namespace leasehold {
namespace {

struct NamedSource {
    std::string_view name;
    std::optional<MacSource> source;  ///< nothing: it is not looked at
};
constexpr NamedSource kSources[] = {
    // tidy: table
    {"client-link-addr-option", MacSource::Relay},
    {"rfc6939", MacSource::Relay},
    {"duid", MacSource::Duid},
    {"ipv6-link-local", MacSource::LinkLocal},
    {"raw", {}},
    {"remote-id", MacSource::RemoteId},
    {"rfc4649", MacSource::RemoteId},
    {"subscriber-id", {}},
    {"rfc4580", {}},
    {"docsis-cmts", MacSource::CableHeadEnd},
    {"docsis-modem", MacSource::CableModem},
};

}  // namespace

std::vector<MacSource> read_mac_sources(const Section& dhcp) {
    const std::vector<Section::Item> items = dhcp.texts("mac-sources");
    std::vector<MacSource> all = Config().mac_sources;
    if (items.empty()) return all;
    std::vector<MacSource> sources;
    const auto add = [&](MacSource source) {
        if (std::ranges::find(sources, source) == sources.end()) sources.push_back(source);
    };
    for (const Section::Item& item : items) {
        if (item.text == "any") {
            std::ranges::for_each(all, add);
            continue;
        }
        const auto* const named = std::ranges::find(kSources, item.text, &NamedSource::name);
        if (named == std::end(kSources)) {
            dhcp.problems().error(item.origin, item.path,
                                  "expected any, client-link-addr-option, duid, ipv6-link-local, "
                                  "remote-id, docsis-cmts or docsis-modem, got '" +
                                      item.text + "'");
        } else if (named->source) {
            add(*named->source);
        } else {
            dhcp.problems().note(item.origin, item.path,
                                 "'" + item.text + "' is not looked at for hardware addresses");
        }
    }
    return sources;
}

}  // namespace leasehold
