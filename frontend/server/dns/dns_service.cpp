#include "server/dns/dns_service.h"

#include <algorithm>
#include <utility>

#include "control/controlled_frontend.h"
#include "dns/reserved_names.h"
#include "domain/settings/process_settings.h"
#include "server/runtime/clock.h"

namespace leasehold {

Result<Switch> DnsService::prepare(const Configs& wanted, const Configs&) {
    Keepers keepers;
    for (const Family family : wanted.families()) {
        if (!wanted.of(family)->dhcp_ddns.enable_updates) continue;
        keepers[family] = keepers_.contains(family)
                              ? keepers_.at(family)
                              : std::make_shared<KeeperThread>(family, setup_);
    }
    return Switch{[this, wanted, keepers]() mutable {
        configs_ = wanted;
        switch_to(std::move(keepers));
        if (started_) configure_keepers();
    }};
}

void DnsService::switch_to(Keepers keepers) {
    for (const auto& [family, keeper] : keepers_) {
        if (!keepers.contains(family)) retired_.push_back(keeper);
    }
    std::erase_if(retired_, [](const auto& keeper) { return keeper->stop({}); });
    keepers_ = std::move(keepers);
}

void DnsService::configure_keepers() {
    std::shared_ptr<const DnsSettings> zones;
    if (configs_.process->dns) zones = {configs_.process, &*configs_.process->dns};
    for (const auto& [family, keeper] : keepers_) keeper->configure(configs_.of(family), zones);
}

void DnsService::start() {
    started_ = true;
    configure_keepers();
}

void DnsService::report(FrontendStatus& status) {
    for (const auto& [family, keeper] : keepers_) {
        if (auto backlog = keeper->backlog()) status.dns[family] = std::move(*backlog);
        if (auto error = keeper->store_error(); !error.empty()) status.dns_errors[family] = error;
        if (const std::string zone = keeper->refusing_zone(); !zone.empty()) {
            status.impair(TroublePart::Dns,
                          "the DNS server refuses every name of the zone " + zone +
                              ": give the frontends' principal the right to update it, and reload");
        }
    }
    if (setup_.stored_reservations != nullptr) report_reservations(status);
}

void DnsService::report_reservations(FrontendStatus& status) {
    // Longer than the pause between two reads, so that the end of an outage is no trouble.
    constexpr Duration kPatience = seconds(15);
    const MonotonicTime now = monotonic_now();
    const auto error = setup_.stored_reservations->error.current();
    if (error == nullptr || !status.has_database || now < reservations_well_at_) {
        reservations_well_at_ = now;
    }
    const bool has_lasted = now >= reservations_well_at_ + kPatience;
    bool is_impaired = false;
    for (const auto& [family, keeper] : keepers_) {
        const Config& config = *configs_.of(family);
        const bool lacks =
            has_lasted && config.asks_hosts_databases && publishes_reservations(config);
        keeper->set_lacks_reservations(lacks && setup_.has_peer_with_reservations());
        is_impaired = is_impaired || lacks;
    }
    if (!is_impaired) return;
    status.impair(TroublePart::HostsDatabase,
                  "it cannot read the reservations whose names belong in DNS", *error);
}

bool DnsService::stop(Duration patience) {
    const MonotonicTime deadline = monotonic_now() + patience;
    switch_to({});
    return std::ranges::all_of(retired_, [&](const auto& keeper) {
        return keeper->stop(std::max(deadline - monotonic_now(), Duration{}));
    });
}

}  // namespace leasehold
