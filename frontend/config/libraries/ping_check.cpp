// The parameters of ping_check: of the server, and of the shared networks and subnets that say
// otherwise.

#include <map>
#include <utility>

#include "config/check.h"
#include "config/document/value.h"
#include "config/readers.h"

namespace leasehold {
namespace {

PingCheck read_parameters(const Section& section, PingCheck outer) {
    outer.enabled = section.boolean("enable-ping-check").value_or(outer.enabled);
    outer.requests = section.integer("min-ping-requests").value_or(outer.requests);
    outer.reply_timeout_ms = section.integer("reply-timeout").value_or(outer.reply_timeout_ms);
    outer.recent_s = section.integer("ping-cltt-secs").value_or(outer.recent_s);
    return outer;
}

class PingCheckReader {
  public:
    PingCheckReader(bool json, Config& config) : json_(json) {
        for (Subnet& subnet : config.subnets) {
            subnets_.emplace(std::pair(subnet.prefix.address, subnet.prefix.length), &subnet);
        }
    }

    void read_subnets(const Section& around, const PingCheck& outer) const {
        for (const Section& section : around.list("subnet4")) {
            const auto prefix = network_of(section.text("subnet").value_or(""));
            const PingCheck check = of(section, outer);
            if (!prefix) continue;
            const auto [first, last] =
                subnets_.equal_range(std::pair(prefix->address, prefix->length));
            for (auto subnet = first; subnet != last; ++subnet) subnet->second->ping_check = check;
        }
    }

    PingCheck of(const Section& section, const PingCheck& outer) const {
        const auto context = section.map("user-context");
        const auto own = context ? context->map("ping-check") : std::nullopt;
        if (!own) return outer;
        check_hook_keywords(own->node(), Scope::HookParameters, own->path(), false, json_,
                            own->problems());
        return read_parameters(*own, outer);
    }

  private:
    bool json_;
    std::multimap<std::pair<Ip, std::uint8_t>, Subnet*> subnets_;
};

}  // namespace

void read_ping_check(const Section& dhcp, const Section& hook, bool json, Config& config) {
    PingCheck all;
    all.enabled = true;
    if (const auto parameters = hook.map("parameters")) all = read_parameters(*parameters, all);
    const PingCheckReader reader(json, config);
    reader.read_subnets(dhcp, all);
    for (const Section& network : dhcp.list("shared-networks")) {
        reader.read_subnets(network, reader.of(network, all));
    }
}

}  // namespace leasehold
