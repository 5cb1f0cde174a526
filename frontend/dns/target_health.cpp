#include "dns/target_health.h"

#include <algorithm>

namespace leasehold {
namespace {

/// The pause before a failing server's next trial. It is long while another server does the work.
constexpr Duration kRetryAlone = seconds(1), kRetryBesideOthers = seconds(60);
/// No second trial starts during this time, unless the first one ends.
constexpr Duration kTrialMax = seconds(10);

}  // namespace

std::string TargetHealth::key_of(const DnsZone& zone, const DnsServer& server) {
    return server.text() + " for the zone " + zone.name;
}

const TargetHealth::Failure* TargetHealth::failure_of(const DnsZone& zone,
                                                      const DnsServer& server) const {
    if (failures_.empty()) return nullptr;
    auto found = failures_.find(server.text());
    if (found == failures_.end()) found = failures_.find(key_of(zone, server));
    return found == failures_.end() ? nullptr : &found->second;
}

const DnsServer* TargetHealth::choose(const DnsZone& zone, MonotonicTime now) {
    for (const DnsServer& server : zone.servers) {
        const Failure* failure = failure_of(zone, server);
        if (failure == nullptr) return &server;
        if (now < failure->next_try) continue;
        const std::string key = server.text();
        failures_.at(failures_.contains(key) ? key : key_of(zone, server)).next_try =
            now + kTrialMax;
        return &server;
    }
    return nullptr;
}

bool TargetHealth::is_open(const DnsZone& zone, MonotonicTime now) const {
    return std::ranges::any_of(zone.servers, [&](const DnsServer& server) {
        const Failure* failure = failure_of(zone, server);
        return failure == nullptr || now >= failure->next_try;
    });
}

bool TargetHealth::works(const DnsZone& zone) const {
    return std::ranges::any_of(
        zone.servers, [&](const DnsServer& server) { return failure_of(zone, server) == nullptr; });
}

std::string TargetHealth::error_of(const DnsZone& zone) const {
    for (const DnsServer& server : zone.servers) {
        if (const Failure* failure = failure_of(zone, server)) return failure->error;
    }
    return "";
}

void TargetHealth::fail(const std::string& key, const DnsZone& zone, const std::string& error,
                        MonotonicTime now) {
    const auto [entry, is_new] = failures_.try_emplace(key);
    entry->second.error = key + ": " + error;
    if (is_new) events_(DnsEvent::TargetFailed, entry->second.error);
    entry->second.next_try = now + kRetryBesideOthers;
    if (!failing_since_) failing_since_ = now;
    if (works(zone)) return;
    for (const DnsServer& server : zone.servers) {
        for (const std::string& each : {server.text(), key_of(zone, server)}) {
            const auto found = failures_.find(each);
            if (found == failures_.end()) continue;
            found->second.next_try = std::min(found->second.next_try, now + kRetryAlone);
        }
    }
}

void TargetHealth::unreachable(const DnsZone& zone, const DnsServer& server,
                               const std::string& error, MonotonicTime now) {
    fail(server.text(), zone, error, now);
}

void TargetHealth::rejected(const DnsZone& zone, const DnsServer& server, const std::string& error,
                            MonotonicTime now) {
    failures_.erase(server.text());
    fail(key_of(zone, server), zone, error, now);
}

bool TargetHealth::succeeded(const DnsZone& zone, const DnsServer& server) {
    failing_since_.reset();
    if (failures_.empty()) return false;
    bool recovered = false;
    for (const std::string& key : {server.text(), key_of(zone, server)}) {
        if (failures_.erase(key) == 0) continue;
        events_(DnsEvent::TargetRecovered, key + " takes updates again");
        recovered = true;
    }
    return recovered;
}

void TargetHealth::retry_all() {
    for (auto& [key, failure] : failures_) failure.next_try = {};
    failing_since_.reset();
}

}  // namespace leasehold
