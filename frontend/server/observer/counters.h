#pragma once
// What the frontend counts, of packets above all: atomics under Kea's statistic names (reference:
// Kea's ARM, "Statistics in the DHCPv4 Server" and "… DHCPv6 Server"), and a few of our own. Some
// are counted by where it happened, too. Thread-safe.

#include <array>
#include <atomic>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/histogram.h"
#include "codec/family.h"

namespace leasehold {

/// As DHCPv4 calls what both families have; counter_of() gives the one of DHCPv6.
enum class Counter : std::size_t {
    Received,
    DiscoverReceived,  ///< of DHCPv6: SOLICIT
    RequestReceived,
    DeclineReceived,
    ReleaseReceived,
    InformReceived,
    ConfirmReceived,
    RenewReceived,
    RebindReceived,
    RegistrationReceived,
    LeaseQueryReceived,
    UnknownReceived,
    Sent,
    OfferSent,
    AckSent,
    NakSent,
    RegistrationSent,
    LeaseQueryUnknownSent,
    LeaseQueryUnassignedSent,
    LeaseQueryActiveSent,  ///< of DHCPv6: whatever it says
    ParseFailed,
    AdminFiltered,
    OptionsIgnored,
    FramesMalformed,
    RfcViolation,
    NotForUs,
    NotElected,
    Duplicate,
    QueueFull,
    RateLimited,
    OffersNotKept,
    ProcessingFailed,
    AllocationFailed,
    AllocationFailedInNetwork,
    AllocationFailedInSubnet,
    AllocationFailedWithoutPools,
    AllocationFailedWithClasses,
    ReservationConflicts,
    SendFailed,
    LeasesAllocated,
    LeasesRenewed,
    LeasesReused,
    PrefixesReused,  ///< the delegated ones
    LeasesRenewedInOutage,
    LeasesReleased,
    LeasesDeclined,
    LeasesOverLimit,
    LeasesOverClassLimit,
    DeclinesOverLimit,
    PingsSent,
    PingsSkipped,
    HookAnswers,
    HookCacheHits,
    HookStaleVerdicts,
    HookRestarts,
    HookTimeouts,
    HookWrongAnswers,
    HookErrors,
    HookUnavailable,
    HookOverloads,
    RadiusAnswers,
    RadiusAccepts,
    RadiusRejects,
    RadiusCacheHits,
    RadiusStaleVerdicts,
    RadiusTimeouts,
    RadiusUnavailable,
    RadiusOverloads,
    RadiusLate,
    RadiusMalformed,
    RadiusForged,
    RadiusUnsigned,
    RadiusRecords,
    Refused,
    Conflicts,
    Unserved,
    Batches,
    BatchLargest,
    DatabaseReads,  ///< for clients; as those below
    DatabaseReadsFailed,
    DatabaseWrites,
    DatabaseWritesFailed,
    ReservationReads,
    ReservationReadsFailed,
    GossipReceived,
    GossipSent,
    GossipSendFailed,
    GossipMalformed,
    GossipWrongKey,
    GossipReplayed,
    MessagesHandedOver,
    MessagesTakenBack,
    DnsRecordsAdded,
    DnsRecordsRemoved,
    DnsConflicts,
    DnsRefused,
    DnsNoZone,
    DnsServerFailures,
    DnsAnswersIgnored,
    DnsGssKeys,
    DnsGssFailures,
};

inline constexpr std::size_t kCounters = static_cast<std::size_t>(Counter::DnsGssFailures) + 1;

/// What is counted of a family, as counter_of() gives it; the same for both where they share it.
Counter counter_of(Family family, Counter counter);
/// The name under which a counter is reported: "pkt4-received", "pkt6-received".
std::string_view name_of(Counter counter);

/// What has been counted at so many places at most: of what clients name, there is no end.
template <class Place>
class PlacedCounters {
  public:
    using Values = std::map<std::pair<Place, Counter>, std::uint64_t>;

    explicit PlacedCounters(std::size_t size_max) : size_max_(size_max) {}

    void add(const Place& place, Counter counter) {
        const std::lock_guard lock(mutex_);
        const auto found = values_.find({place, counter});
        if (found != values_.end()) {
            ++found->second;
        } else if (values_.size() < size_max_) {
            values_.emplace(std::pair(place, counter), 1);
        }
    }
    Values values() const {
        const std::lock_guard lock(mutex_);
        return values_;
    }

  private:
    const std::size_t size_max_;
    mutable std::mutex mutex_;
    Values values_;
};

class Counters {
  public:
    /// Of these families, one at least; those of others are not listed.
    explicit Counters(std::vector<Family> families = {Family::V4});

    const std::vector<Family>& families() const { return families_; }

    void add(Counter counter, std::uint64_t count = 1) {
        at(counter).fetch_add(count, std::memory_order_relaxed);
    }
    /// One more, and its size: the messages of a batch, else how many microseconds it took.
    void measure(Counter counter, std::uint64_t size) {
        add(counter);
        const auto found = histograms_.find(counter);
        if (found != histograms_.end()) found->second.observe(size);
    }
    /// Of all that is measured.
    const std::map<Counter, Histogram>& histograms() const { return histograms_; }
    /// Altogether, and in this subnet: "subnet[1].v4-allocation-fail".
    void add_in_subnet(std::uint32_t subnet_id, Counter counter) {
        add(counter);
        subnets_.add(subnet_id, counter);
    }
    /// Altogether, and of what came by this relay's address or interface:
    /// "from[192.0.2.254].pkt4-queue-full".
    void add_from(const std::string& place, Counter counter) {
        add(counter);
        places_.add(place, counter);
    }
    PlacedCounters<std::uint32_t>::Values by_subnet() const { return subnets_.values(); }
    PlacedCounters<std::string>::Values by_place() const { return places_.values(); }
    /// Keeps the largest value seen.
    void raise(Counter counter, std::uint64_t value);
    std::uint64_t value(Counter counter) const {
        return values_[static_cast<std::size_t>(counter)].load(std::memory_order_relaxed);
    }
    /// All that can have counted anything, in the order of the enum.
    std::vector<Counter> listed() const;
    /// Each of these as "name=value", then those of subnets, relays and interfaces, separated by
    /// blanks.
    std::string text() const;

  private:
    std::atomic<std::uint64_t>& at(Counter counter) {
        return values_[static_cast<std::size_t>(counter)];
    }

    const std::vector<Family> families_;
    /// Those of DHCPv6 stand behind those of DHCPv4.
    std::array<std::atomic<std::uint64_t>, 2 * kCounters> values_{};
    std::map<Counter, Histogram> histograms_;  ///< none is added after the start
    PlacedCounters<std::uint32_t> subnets_{65536};
    PlacedCounters<std::string> places_{256};
};

}  // namespace leasehold
