#include "server/observer/counters.h"

#include <algorithm>

namespace leasehold {

namespace {

/// Empty: the family has no such counter. What only DHCPv4's column has is no family's, or its own.
struct Names {
    std::string_view v4, v6;
};

constexpr std::array<Names, kCounters> kNames{{
    // tidy: table
    {"pkt4-received", "pkt6-received"},
    {"pkt4-discover-received", "pkt6-solicit-received"},
    {"pkt4-request-received", "pkt6-request-received"},
    {"pkt4-decline-received", "pkt6-decline-received"},
    {"pkt4-release-received", "pkt6-release-received"},
    {"pkt4-inform-received", "pkt6-infrequest-received"},
    {"", "pkt6-confirm-received"},
    {"", "pkt6-renew-received"},
    {"", "pkt6-rebind-received"},
    {"", "pkt6-addr-reg-inform-received"},
    {"pkt4-lease-query-received", "pkt6-lease-query-received"},
    {"pkt4-unknown-received", "pkt6-unknown-received"},
    {"pkt4-sent", "pkt6-sent"},
    {"pkt4-offer-sent", "pkt6-advertise-sent"},
    {"pkt4-ack-sent", "pkt6-reply-sent"},
    {"pkt4-nak-sent", ""},
    {"", "pkt6-addr-reg-reply-sent"},
    {"pkt4-lease-query-response-unknown-sent", ""},
    {"pkt4-lease-query-response-unassigned-sent", ""},
    {"pkt4-lease-query-response-active-sent", "pkt6-lease-query-reply-sent"},
    {"pkt4-parse-failed", "pkt6-parse-failed"},
    {"pkt4-admin-filtered", "pkt6-admin-filtered"},
    {"pkt4-options-ignored", "pkt6-options-ignored"},
    {"raw-frames-malformed", ""},
    {"pkt4-rfc-violation", "pkt6-rfc-violation"},
    {"pkt4-not-for-us", "pkt6-not-for-us"},
    {"pkt4-not-elected", "pkt6-not-elected"},
    {"pkt4-duplicate", "pkt6-duplicate"},
    {"pkt4-queue-full", "pkt6-queue-full"},
    {"pkt4-rate-limited", "pkt6-rate-limited"},
    {"offers-not-kept", ""},
    {"pkt4-processing-failed", "pkt6-processing-failed"},
    {"v4-allocation-fail", "v6-allocation-fail"},
    {"v4-allocation-fail-shared-network", "v6-allocation-fail-shared-network"},
    {"v4-allocation-fail-subnet", "v6-allocation-fail-subnet"},
    {"v4-allocation-fail-no-pools", "v6-allocation-fail-no-pools"},
    {"v4-allocation-fail-classes", "v6-allocation-fail-classes"},
    {"v4-reservation-conflicts", "v6-reservation-conflicts"},
    {"pkt4-send-failed", "pkt6-send-failed"},
    {"leases-allocated", ""},
    {"leases-renewed", ""},
    {"v4-lease-reuses", "v6-ia-na-lease-reuses"},
    {"", "v6-ia-pd-lease-reuses"},
    {"leases-renewed-in-outage", ""},
    {"leases-released", ""},
    {"leases-declined", ""},
    {"limit-leases-per-client", ""},
    {"limit-leases-per-class-or-subnet", ""},
    {"limit-declines-per-hour", ""},
    {"pings-sent", ""},
    {"pings-skipped", ""},
    {"hook-answers", ""},
    {"hook-cache-hits", ""},
    {"hook-stale-verdicts", ""},
    {"hook-restarts", ""},
    {"hook-failure-timeout", ""},
    {"hook-failure-wrong-answer", ""},
    {"hook-failure-error", ""},
    {"hook-failure-unavailable", ""},
    {"hook-failure-overload", ""},
    {"radius-answers", ""},
    {"radius-access-accept", ""},
    {"radius-access-reject", ""},
    {"radius-cache-hits", ""},
    {"radius-stale-verdicts", ""},
    {"radius-failure-timeout", ""},
    {"radius-failure-unavailable", ""},
    {"radius-failure-overload", ""},
    {"radius-ignored-late", ""},
    {"radius-ignored-malformed", ""},
    {"radius-ignored-forged", ""},
    {"radius-ignored-unsigned", ""},
    {"radius-accounting-records", ""},
    {"exchanges-refused", ""},
    {"claim-conflicts", ""},
    {"exchanges-unserved", ""},
    {"batches", ""},
    {"batch-largest", ""},
    {"database-reads", ""},
    {"database-reads-failed", ""},
    {"database-writes", ""},
    {"database-writes-failed", ""},
    {"reservation-reads", ""},
    {"reservation-reads-failed", ""},
    {"gossip-received", ""},
    {"gossip-sent", ""},
    {"gossip-send-failed", ""},
    {"gossip-malformed", ""},
    {"gossip-wrong-key", ""},
    {"gossip-replayed", ""},
    {"messages-handed-over", ""},
    {"messages-taken-back", ""},
    {"dns-records-added", ""},
    {"dns-records-removed", ""},
    {"dns-conflicts", ""},
    {"dns-refused", ""},
    {"dns-no-zone", ""},
    {"dns-server-failures", ""},
    {"dns-answers-ignored", ""},
    {"dns-gss-keys", ""},
    {"dns-gss-failures", ""},
}};

// A row left out would shift the others.
static_assert(!kNames.back().v4.empty());

constexpr std::uint64_t kBatchSizes[] = {1, 2, 4, 8, 16, 32, 64, 128, 256};
constexpr std::uint64_t kMicroseconds[] = {250,     500,       1'000,     2'500,     5'000,
                                           10'000,  25'000,    50'000,    100'000,   250'000,
                                           500'000, 1'000'000, 2'500'000, 5'000'000, 10'000'000};
constexpr Counter kTimed[] = {Counter::OfferSent,       Counter::AckSent,
                              Counter::NakSent,         Counter::RegistrationSent,
                              Counter::DatabaseReads,   Counter::DatabaseWrites,
                              Counter::ReservationReads};

}  // namespace

Counter counter_of(Family family, Counter counter) {
    const auto at = static_cast<std::size_t>(counter);
    const bool has_its_own = family == Family::V6 && !kNames[at].v6.empty();
    return has_its_own ? static_cast<Counter>(at + kCounters) : counter;
}

std::string_view name_of(Counter counter) {
    const auto at = static_cast<std::size_t>(counter);
    return at < kCounters ? kNames[at].v4 : kNames[at - kCounters].v6;
}

Counters::Counters(std::vector<Family> families) : families_(std::move(families)) {
    histograms_.try_emplace(Counter::Batches, kBatchSizes);
    histograms_.try_emplace(Counter::HookAnswers, kMicroseconds);
    histograms_.try_emplace(Counter::RadiusAnswers, kMicroseconds);
    for (const Family family : families_) {
        for (const Counter counter : kTimed) {
            histograms_.try_emplace(counter_of(family, counter), kMicroseconds);
        }
    }
}

std::vector<Counter> Counters::listed() const {
    std::vector<Counter> all;
    for (const Family family : families_) {
        for (std::size_t at = 0; at < kCounters; ++at) {
            const Counter counter = counter_of(family, static_cast<Counter>(at));
            const std::string_view name = name_of(counter);
            const bool is_others = family == Family::V6 && name.starts_with("pkt4-");
            const bool is_new = std::ranges::find(all, counter) == all.end();
            if (is_new && !is_others && !name.empty()) all.push_back(counter);
        }
    }
    return all;
}

void Counters::raise(Counter counter, std::uint64_t value) {
    std::atomic<std::uint64_t>& kept = at(counter);
    std::uint64_t seen = kept.load(std::memory_order_relaxed);
    while (seen < value && !kept.compare_exchange_weak(seen, value, std::memory_order_relaxed)) {
    }
}

std::string Counters::text() const {
    std::string line;
    for (const Counter counter : listed()) {
        if (!line.empty()) line += ' ';
        line += std::string(name_of(counter)) + "=" + std::to_string(value(counter));
    }
    const auto append = [&](const std::string& place, Counter counter, std::uint64_t value) {
        line += " " + place + "." + std::string(name_of(counter)) + "=" + std::to_string(value);
    };
    for (const auto& [where, value] : by_subnet()) {
        append("subnet[" + std::to_string(where.first) + "]", where.second, value);
    }
    for (const auto& [where, value] : by_place()) {
        append("from[" + where.first + "]", where.second, value);
    }
    return line;
}

}  // namespace leasehold
