#pragma once
// The data that people look at and no lease depends on: how full the subnets were, the cluster's
// log, the lease history, and searches that no index serves. Every write may be repeated.

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "base/result.h"
#include "codec/family.h"
#include "domain/lease.h"
#include "domain/settings/log_severity.h"

namespace leasehold {

/// Each subnet is sampled at multiples of this period.
inline constexpr Duration kPoolSamplePeriod = seconds(600);
/// The samples of full hours are kept for a week and a day, and the others for 25 hours.
inline constexpr Duration kHourlySampleKept = seconds(8L * 86'400),
                          kPoolSampleKept = seconds(25L * 3600);

struct PoolSample {
    LeaseKind kind = LeaseKind::V4;
    std::uint32_t subnet_id = 0;
    DatabaseTime at;
    std::int64_t used = 0, total = 0;
    bool operator==(const PoolSample&) const = default;
};

/// The database stores these numbers, so only append new ones.
enum class LineTopic : std::uint8_t {
    Event = 1,    ///< about a frontend, its database or its configuration
    Refusal = 2,  ///< a client got no lease; with the severity Info, it has one now
    Trace = 3,    ///< trace-client has asked for it
};
inline constexpr LineTopic kLineTopics[] = {LineTopic::Event, LineTopic::Refusal, LineTopic::Trace};

/// A line of the cluster's log. All texts are valid UTF-8 without control characters.
struct SharedLine {
    LineTopic topic = LineTopic::Event;
    DatabaseTime at = {};
    std::uint64_t number = 0;  ///< below 2^63; ascending on each frontend
    LogSeverity severity = LogSeverity::Info;
    std::string frontend = {}, id = {};
    std::string client = {};    ///< HostIdentifier::text(), or empty
    std::string hostname = {};  ///< the name that a refused client has sent
    std::string text = {};
    bool operator==(const SharedLine&) const = default;
};

/// All conditions must hold.
struct LineQuery {
    LineTopic topic = LineTopic::Event;
    std::vector<std::string> clients = {};  ///< empty: any
    std::string name_prefix = {};           ///< in lower case
    DatabaseTime since = {};
    std::size_t limit = 100;

    bool matches(const SharedLine& line) const;
};

/// A row of the lease history.
struct RecordedChange {
    DatabaseTime at;
    int event = 0;  ///< as in the view lease_history
    LeaseKind kind = LeaseKind::V4;
    std::string address;
    int prefix_length = 0;
    std::uint32_t subnet_id = 0, valid_lifetime = 0;
    std::string hwaddr, client_id, hostname, frontend;
};

/// Any condition may hold. An empty one matches nothing.
struct HistoryQuery {
    Bytes hwaddr = {}, client_id = {};
    std::optional<Ip> address = std::nullopt;
    std::size_t limit = 100;
};

/// Any condition may hold. An empty one matches nothing.
struct LeaseScan {
    std::string name_prefix = {};  ///< in lower case
    /// A circuit id, interface id or remote id of at most 255 octets.
    Bytes relay_text = {}, relay_octets = {};
    std::size_t limit = 100;
};

class ReportStore {
  public:
    virtual ~ReportStore() = default;

    virtual Result<DatabaseTime> now() = 0;

    /// Keeps the samples that are there already. `samples` are at most 1,000.
    virtual Result<void> add_samples(std::span<const PoolSample> samples) = 0;
    /// Ascending by subnet and time.
    virtual Result<std::vector<PoolSample>> samples(LeaseKind kind,
                                                    std::span<const std::uint32_t> subnet_ids) = 0;
    /// Deletes the samples that are due first. Returns false if none is due.
    virtual Result<bool> forget_samples() = 0;

    /// The subnet ids that leases and samples have. It reads the whole lease table.
    virtual Result<std::set<std::uint32_t>> used_subnet_ids(Family family) = 0;

    /// `lines` are at most 1,000.
    virtual Result<void> add_lines(std::span<const SharedLine> lines) = 0;
    /// The newest first.
    virtual Result<std::vector<SharedLine>> lines(const LineQuery& query) = 0;
    /// Deletes the topic's lines that are older than `age_max`, or than its newest `count_max`.
    virtual Result<void> forget_lines(LineTopic topic, Duration age_max, std::size_t count_max) = 0;

    /// The newest first.
    virtual Result<std::vector<RecordedChange>> history(const HistoryQuery& query) = 0;
    /// Reads the lease table until it has `limit` rows with an owner, in no order. A row may merely
    /// contain the octets of an id in its user_context, so the caller must check that.
    virtual Result<std::vector<Lease>> scan(const LeaseScan& scan) = 0;
};

/// A pattern for LIKE … ESCAPE '!' that matches exactly this text.
std::string like_literal(std::string_view text);

}  // namespace leasehold
