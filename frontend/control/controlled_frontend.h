#pragma once
// What a command may ask of the frontend, or do to it: the one way from the control API to
// everything else. server/ implements it. Its functions are called from two threads: the one for
// commands, and that of the store, whose commands ask for nothing but configs(),
// host_time(), host_tables(), write_leases() and log_command().

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/histogram.h"
#include "base/result.h"
#include "base/time.h"
#include "cluster/client_traces.h"
#include "cluster/cluster_status.h"
#include "domain/configs.h"
#include "store/lease_store.h"
#include "store/sql/host_table.h"

namespace leasehold {

class StatisticHistory;

/// Who answers: what version-get and build-report say.
struct ProgramVersion {
    std::string kea;       ///< the Kea version whose interface is spoken
    std::string extended;  ///< Leasehold's own version too
    std::string build;     ///< what it was built with
    std::string own;       ///< Leasehold's version alone
};

/// What status-get tells.
struct FrontendStatus {
    std::string name;  ///< of this node
    int pid = 0;
    Duration uptime, since_reload;
    unsigned workers = 0;
    std::size_t queue_size = 0;
    /// How many datagrams waited when one came, on average of the last 10, 100, 1000.
    std::array<double, 3> queue_averages{};
    /// Who switched DHCP off (service_switch.h), ascending; a lost database is one of them.
    std::vector<std::uint32_t> disabled_by;
    std::vector<std::string> socket_errors;
    bool sockets_retried = false;  ///< they are tried again
    /// Some clients at least are answered, as far as this frontend hears them.
    bool answers = true;
    std::string trouble;  ///< why not all of them are
};

/// A network interface of this host, for interface-list.
struct HostInterface {
    std::string name;
    unsigned index = 0;
    std::string mac = {};        ///< "02:00:00:00:00:01"
    unsigned hardware_type = 0;  ///< ARPHRD_…, as ARP has them
    bool up = false, running = false, loopback = false, multicast = false, broadcast = false;
    bool in_use = false;             ///< clients are heard there
    std::vector<Ip> addresses = {};  ///< global ones of IPv6 before link-local ones
};

/// What a command has that needs leases.
struct StoreAccess {
    LeaseStore& leases;
    Family family = Family::V4;  ///< of the service that was asked
    /// Set for an answer that is too long to send at once. Each call gives its next piece, and an
    /// empty one ends it.
    std::function<std::string(LeaseStore&)> rest = nullptr;
};

/// The file that lease4-write or lease6-write asks for.
struct LeaseFile {
    std::string name;    ///< as the command gives it
    std::string header;  ///< its first line
    /// Gives more lines at each call, and an empty text after the last.
    std::function<Result<std::string>()> next_lines;
};

class ControlledFrontend {
  public:
    virtual ~ControlledFrontend() = default;

    virtual const ProgramVersion& version() const = 0;
    virtual FrontendStatus status() const = 0;
    /// What is served by.
    virtual Configs configs() const = 0;
    /// What is counted, under Kea's names.
    virtual std::vector<std::pair<std::string, std::uint64_t>> counters() const = 0;
    /// How long answers and databases took, in microseconds, and how many messages a batch had,
    /// under the names of their counters.
    virtual std::vector<std::pair<std::string_view, const Histogram*>> histograms() const = 0;
    /// How many leases the cluster has, some seconds ago; asks no database. nullptr: not known yet.
    virtual std::shared_ptr<const LeaseCounts> lease_counts() const = 0;
    /// Hands out what the counters said lately; they have been looked at again just now.
    virtual void with_history(const std::function<void(StatisticHistory&)>& use) = 0;
    /// By the host's clock: for people, who compare it with their own.
    virtual WallTime host_time() const = 0;

    /// Reads the configuration's file again. Error: what is wrong with it; nothing has changed.
    virtual Result<void> reload() = 0;
    /// Serves by this configuration until the file is read again. Error: what is wrong with it;
    /// nothing has changed.
    virtual Result<void> use(const std::string& document) = 0;
    /// Would this configuration be taken? Mostly an empty text; or why only after a restart. Error:
    /// all that is wrong with it.
    virtual Result<std::string> check(const std::string& document) const = 0;
    /// The folders of data, logs and sockets, which Kea's variables may move. Each ends in "/".
    virtual std::vector<std::string> own_folders() const = 0;
    /// Where reload() reads.
    virtual std::string config_file() const = 0;
    virtual Result<std::string> read_file(const std::string& path) const = 0;
    /// Error: why config-write may not replace this file, which then must not be read either.
    virtual Result<void> may_write_configuration(const std::string& path) const = 0;
    /// All of the text or nothing; the file as it was stays beside it, with a ~ behind its name.
    virtual Result<void> write_file(const std::string& path, const std::string& text) = 0;
    /// `look_again`: opens what is to be served and was not there before.
    virtual Result<std::vector<HostInterface>> interfaces(bool look_again) = 0;
    /// Leaves, as after SIGTERM. The answer still gets out.
    virtual void shut_down(int exit_value) = 0;
    /// Stops serving DHCP for `origin` (service_switch.h), for a time or until it is enabled.
    virtual void disable_service(std::uint32_t origin, std::optional<Duration> period) = 0;
    virtual void enable_service(std::uint32_t origin) = 0;

    /// Whose decisions all frontends log.
    virtual std::vector<ClientTrace> traces() = 0;
    /// Logs those about this client for so long, on every frontend; 0 seconds: no longer.
    virtual void trace(const HostIdentifier& client, std::uint16_t seconds) = 0;

    /// What this frontend believes of its cluster. Error: it is in none, or not yet.
    virtual Result<ClusterStatus> cluster() = 0;
    /// Carries out an order of Kea's ha- commands in the relationship that has this server ("": in
    /// the only one). Error: as cluster(), or there is no such relationship.
    virtual Result<HaAnswer> order(const std::string& server_name,
                                   std::function<HaAnswer(Relationship&, MonotonicTime)> what) = 0;
    /// True once it holds of the cluster; false if it does not within 3 s.
    virtual bool comes_true(const std::function<bool(const ClusterStatus&)>& holds) = 0;

    /// Has the job done on the thread of the lease store. False: too many wait there.
    virtual bool use_store(std::function<void(LeaseStore&)> job) = 0;
    /// Those of the hosts databases, in their order. Of the thread of the store.
    virtual std::vector<HostTable*> host_tables() = 0;
    /// Replaces the file as a whole, and returns its full name. Error: why nothing has changed.
    virtual Result<std::string> write_leases(const LeaseFile& file) = 0;
    /// Into the log: what a command has changed, and for whom.
    virtual void log_command(const std::string& text) const = 0;
};

}  // namespace leasehold
