#include "server/devices/other_server_watch.h"

#include <algorithm>

#include "config/expected_servers.h"

namespace leasehold {

Result<OtherServerWatch::Counts> OtherServerWatch::update(OtherServerStore& store,
                                                          const Configs& configs,
                                                          std::vector<OtherServer> seen) {
    if (unwritten_.size() < kOtherServersMax / 10)
        std::ranges::move(seen, std::back_inserter(unwritten_));
    std::erase_if(unwritten_, is_own_);
    auto listed = store.add(unwritten_).and_then([&] {
        unwritten_.clear();
        return store.read(kOtherServersMax + 1);
    });
    if (!listed) return std::unexpected(listed.error());
    return prune(store, *listed).transform([&] { return raise_alerts(configs, *listed); });
}

Result<void> OtherServerWatch::prune(OtherServerStore& store,
                                     std::vector<OtherServer>& listed) const {
    if (listed.empty()) return {};
    const OtherServer& oldest = listed.back();
    const DatabaseTime until =
        listed.size() > kOtherServersMax ? oldest.last_seen : oldest.read_at - kOtherServerKept;
    if (oldest.last_seen <= until) {
        if (auto done = store.forget_until(until); !done) return done;
    }
    for (const OtherServer& server : listed) {
        if (!is_own_(server)) continue;
        if (const auto done = store.remove(server.family, server.identifier); !done)
            return std::unexpected(done.error());
    }
    std::erase_if(listed, is_own_);
    return {};
}

OtherServerWatch::Counts OtherServerWatch::raise_alerts(const Configs& configs,
                                                        const std::vector<OtherServer>& listed) {
    // Clients can name any number of servers, and must not fill the log.
    constexpr std::size_t kLoggedMax = 10;
    Counts counts;
    for (const Family family : configs.families()) {
        const std::set<Bytes> expected = expected_servers(configs, family);
        std::set<Bytes>& alerts = alerts_[family];
        const std::set<Bytes> before = std::exchange(alerts, {});
        std::size_t logged = before.size();
        for (const OtherServer& server : listed) {
            if (server.family != family || !server.is_confirmed() || !server.is_recent() ||
                expected.contains(server.identifier))
                continue;
            const bool is_new =
                alerts.insert(server.identifier).second && !before.contains(server.identifier);
            if (!is_new || ++logged > kLoggedMax) continue;
            log_.warn(LogTopic::Server, "LEASEHOLD_OTHER_SERVER",
                      "the client " + server.client + " in subnet " +
                          std::to_string(server.subnet_id) + " has chosen the DHCP server " +
                          server_identifier_text(server.identifier, family) +
                          ", which is not part of this cluster: switch it off, or add it to "
                          "expected-servers");
        }
        counts[family] = alerts.size();
    }
    return counts;
}

}  // namespace leasehold
