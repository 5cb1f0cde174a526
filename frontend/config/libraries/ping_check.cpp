// The settings of pings, which are on by default: those of the library ping_check, and of the
// shared networks and subnets that say otherwise.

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
            subnets_.emplace(std::pair(subnet.written_address, subnet.prefix.length), &subnet);
        }
    }

    void read_subnets(const Section& around, const PingCheck& outer) const {
        for (const Section& section : around.list("subnet4")) {
            const PingCheck check = of(section, outer);
            const std::string text = section.text("subnet").value_or("");
            const auto prefix = network_of(text);
            const auto written = written_address_of(text);
            if (!prefix || !written) continue;
            const auto subnet = subnets_.find(std::pair(*written, prefix->length));
            if (subnet != subnets_.end()) subnet->second->ping_check = check;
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
    /// By written address and length, which no two subnets share.
    std::map<std::pair<Ip, std::uint8_t>, Subnet*> subnets_;
};

}  // namespace

void read_ping_check(const Section& dhcp, const std::optional<Section>& hook, bool json,
                     Config& config) {
    PingCheck all;
    all.enabled = true;
    // Without Kea's library, a client whose address is remembered never waits for a ping.
    if (!hook) all.recent_s = kInfiniteLifetime;
    const auto parameters = hook ? hook->map("parameters") : std::nullopt;
    if (parameters) all = read_parameters(*parameters, all);
    const PingCheckReader reader(json, config);
    reader.read_subnets(dhcp, all);
    for (const Section& network : dhcp.list("shared-networks")) {
        reader.read_subnets(network, reader.of(network, all));
    }
}

}  // namespace leasehold
