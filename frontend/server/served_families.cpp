#include "server/served_families.h"

#include <algorithm>
#include <set>
#include <utility>

#include "codec/packet4.h"
#include "codec/packet6.h"
#include "config/database_hosts.h"
#include "control/controlled_frontend.h"
#include "domain/settings/process_settings.h"
#include "server/runtime/within_memory.h"
#include "server/sockets/host_interfaces.h"

namespace leasehold {
namespace {

/// A host is on its database's network for that reason alone, and a relay may serve the clients
/// there. A subnet that names an interface is meant to be served directly.
bool is_way_to_database(const Subnet& subnet, const DatabaseConfig& database) {
    const auto hosts = database_hosts(database.host, database.port);
    const auto is_inside = [&](const DatabaseHost& host) {
        const auto address = Ip::from_text(host.name);
        return address && subnet.prefix.contains(*address);
    };
    return subnet.interface.empty() && hosts && std::ranges::any_of(*hosts, is_inside);
}

}  // namespace

ServedFamilies::ServedFamilies(const Configs& configs, std::optional<std::uint16_t> port,
                               std::function<void()> view_was_reset, const Log& log)
    : v4_(Family::V4, port.value_or(kServerPort4), log),
      v6_(Family::V6, port.value_or(kServerPort6), log),
      view_was_reset_(std::move(view_was_reset)) {
    std::vector<Listener*> listeners;
    for (const Family family : configs.families()) {
        served_.push_back(&of(family));
        listeners.push_back(&of(family).listener);
    }
    listeners_.emplace(std::move(listeners), log);
    publish(configs);
}

Result<Switch> ServedFamilies::prepare(const Configs& wanted, const Configs& in_use) {
    const auto apply = [this, wanted] {
        if (publish(wanted)) view_was_reset_();
    };
    if (wanted.process == in_use.process) return Switch{apply};  // a revision names no interfaces
    const auto undo = [this, in_use] {
        if (!in_use.empty()) (void)listen(in_use);
    };
    if (const auto opened = within_memory([&] { return listen(wanted); }); !opened) {
        undo();
        return std::unexpected(opened.error());
    }
    return Switch{apply, undo};
}

Result<void> ServedFamilies::listen(const Configs& configs) {
    return listeners_->listen(
        [&](Family family) -> const InterfacesConfig& { return configs.of(family)->interfaces; });
}

/// A batch that is under way finishes with the rules that it began with.
bool ServedFamilies::publish(const Configs& configs) {
    bool was_reset = false;
    for (FamilyState* each : served_) {
        const std::shared_ptr<const Config>& config = configs.of(each->family);
        if (each->config.current() == config) continue;
        was_reset |= each->view.with([&](PoolView& view) {
            view.leases().switch_on(config->renewals_in_outage);
            return each->family == Family::V6 && view.serve(config->subnets);
        });
        old_rules_.push_back(each->config.current());
        each->config.publish(config);
    }
    configs_.publish(std::make_shared<const Configs>(configs));
    examined_ = nullptr;
    return was_reset;
}

void ServedFamilies::free_old_rules() {
    std::erase_if(old_rules_, [](const auto& rules) { return rules.use_count() <= 1; });
}

void ServedFamilies::find_unheard_subnets() {
    const std::shared_ptr<const Listening> listening = listeners_->state();
    if (examined_ == listening) return;
    auto interfaces = host_interfaces();
    if (!interfaces) return;
    const Configs in_force = configs();
    for (FamilyState* each : served_) {
        std::set<std::string> in_use;
        for (const ServedInterface& one : each->sockets.served()) in_use.insert(one.interface.name);
        for (HostInterface& one : *interfaces) one.in_use = in_use.contains(one.name);
        const Config& config = *in_force.of(each->family);
        std::vector<UnheardSubnet> unheard = unheard_subnets(config, *interfaces);
        std::erase_if(unheard, [&](const UnheardSubnet& one) {
            return one.cause == UnheardSubnet::Cause::NotListed &&
                   is_way_to_database(*config.subnet(one.id), in_force.process->lease_database);
        });
        each->unheard.replace(std::move(unheard));
        each->bare_links.replace(unmatched_in(config, *interfaces));
    }
    examined_ = listening;
}

void ServedFamilies::report(FrontendStatus& status) {
    const std::shared_ptr<const Listening> listening = listeners_->state();
    status.socket_errors = listening->errors;
    status.sockets_retried = listening->retries;
}

}  // namespace leasehold
