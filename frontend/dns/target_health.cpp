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

bool TargetHealth::is_usable(const DnsZone& zone, const DnsServer& server,
                             MonotonicTime now) const {
    const Failure* failure = failure_of(zone, server);
    if (failure == nullptr || failure->due_at_once) return true;
    // The pause depends on the zone: a server may be a spare for one, and all that another has.
    const Duration pause = works(zone) ? kRetryBesideOthers : kRetryAlone;
    return now >= std::max(failure->failed_at + pause, failure->trial_ends_at);
}

const DnsServer* TargetHealth::choose(const DnsZone& zone, MonotonicTime now) {
    for (const DnsServer& server : zone.servers) {
        if (!is_usable(zone, server, now)) continue;
        if (failure_of(zone, server) == nullptr) return &server;
        const std::string key = server.text();
        Failure& failure = failures_.at(failures_.contains(key) ? key : key_of(zone, server));
        failure.trial_ends_at = now + kTrialMax;
        failure.due_at_once = false;
        return &server;
    }
    return nullptr;
}

bool TargetHealth::is_open(const DnsZone& zone, MonotonicTime now) const {
    return std::ranges::any_of(
        zone.servers, [&](const DnsServer& server) { return is_usable(zone, server, now); });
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

void TargetHealth::fail(const std::string& key, const std::string& error, MonotonicTime now) {
    const auto [entry, is_new] =
        failures_.insert_or_assign(key, Failure{key + ": " + error, now, {}});
    if (is_new) events_(DnsEvent::TargetFailed, entry->second.error);
    if (!failing_since_) failing_since_ = now;
}

void TargetHealth::unreachable(const DnsZone& zone, const DnsServer& server,
                               const std::string& error, MonotonicTime now) {
    const bool was_silent = !silent_.insert(key_of(zone, server)).second;
    const bool is_only_zone = was_silent && !failures_.contains(server.text());
    fail(is_only_zone ? key_of(zone, server) : server.text(), error, now);
}

void TargetHealth::rejected(const DnsZone& zone, const DnsServer& server, const std::string& error,
                            MonotonicTime now) {
    failures_.erase(server.text());
    fail(key_of(zone, server), error, now);
}

bool TargetHealth::succeeded(const DnsZone& zone, const DnsServer& server) {
    failing_since_.reset();
    if (!silent_.empty()) silent_.erase(key_of(zone, server));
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
    for (auto& [key, failure] : failures_) failure.due_at_once = true;
    failing_since_.reset();
}

}  // namespace leasehold
