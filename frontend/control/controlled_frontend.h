#pragma once
// The interfaces through which commands reach the rest of the frontend, one for each topic. server/
// implements them. The command thread gets a ControlledFrontend, and the store thread a
// StoreAccess.

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/histogram.h"
#include "base/result.h"
#include "base/time.h"
#include "base/trouble.h"
#include "cluster/client_traces.h"
#include "cluster/cluster_status.h"
#include "cluster/sharing/address_status.h"
#include "config/document/tree.h"
#include "control/audit_sink.h"
#include "control/service_switch.h"
#include "domain/config.h"
#include "domain/configs.h"
#include "events/kea/script_status.h"
#include "events/status.h"
#include "store/dns/dns_store.h"
#include "store/failover_status.h"
#include "store/hosts/host_table.h"
#include "store/reports/report_store.h"
#include "store/stores.h"

namespace leasehold {

class ConfigStore;
class DnsLookup;
class StatisticHistory;
class RevisionTopic;
struct ConfigState;
struct LoadedConfig;
struct Revocations;

/// For version-get and build-report.
struct ProgramVersion {
    std::string kea;       ///< the Kea version whose API Leasehold implements
    std::string extended;  ///< both Leasehold's version and Kea's
    std::string build;     ///< the compiler and the libraries
    std::string own;       ///< Leasehold's version alone
};

/// This frontend's GSS-TSIG key for one DNS server.
struct GssKeyStatus {
    std::string id, server, principal;
    Duration valid_for;  ///< zero: there is no key
    std::string error;
};

/// What the services report, for status-get, the metrics and the health (service/health.h).
struct FrontendStatus {
    std::string name;  ///< of this node
    int pid = 0;
    Duration uptime, since_reload;
    unsigned workers = 0;
    std::size_t queue_size = 0;
    /// The average queue length that the last 10, 100 and 1000 datagrams found on arrival.
    std::array<double, 3> queue_averages{};
    DisabledBy disabled_by;
    bool has_database = true;
    /// It lacks its database, but answers renewals (serve-during-outage).
    bool renews_in_outage = false;
    std::vector<std::string> socket_errors;
    bool sockets_retried = false;                           ///< the failed sockets will be retried
    std::optional<ServedRevision> revision = std::nullopt;  ///< nullopt without config-control
    std::uint64_t revisions_refused = 0;                    ///< since the start
    std::string config_database_error = {};                 ///< why no revision can be read now
    /// The entries of run_script and legal_log.
    std::vector<ScriptStatus> scripts = {};
    /// For each family with DNS updates, the cluster's backlog as it was read a few seconds ago.
    std::map<Family, DnsBacklog> dns = {};
    EventsStatus events = {};
    /// For each family whose keeper here cannot use the database, the last error.
    std::map<Family, std::string> dns_errors = {};
    std::vector<GssKeyStatus> gss_keys = {};
    /// For each family with RADIUS access: why it fails, or an empty text.
    std::map<Family, std::string> radius_errors = {};
    FailoverStatus failover = {};
    DenialCounts denials = {};  ///< since the start
    /// For each family, the other DHCP servers that raise an alert.
    std::map<Family, std::size_t> unexpected_servers = {};
    std::vector<SharedAddressStatus> shared_addresses = {};
    /// Returns the messages that this frontend has received from each relay. Thread-safe.
    std::function<std::map<Ip, std::uint64_t>()> relay_messages = nullptr;
    /// What is wrong now. A trouble ends when its service no longer reports it.
    std::vector<Trouble> troubles = {};

    /// Adds a trouble of the level Impaired, unless `text` is empty.
    void impair(TroublePart part, std::string text, std::string detail = {}) {
        if (text.empty()) return;
        troubles.push_back({part, HealthLevel::Impaired, std::move(text), std::move(detail)});
    }
};

/// A network interface of this host, for interface-list.
struct HostInterface {
    std::string name;
    unsigned index = 0;
    std::string mac = {};        ///< "02:00:00:00:00:01"
    unsigned hardware_type = 0;  ///< an ARPHRD_ constant
    bool up = false, running = false, loopback = false, multicast = false, broadcast = false;
    bool in_use = false;                ///< the frontend listens for clients on it
    std::vector<Ip> addresses = {};     ///< global IPv6 addresses before link-local ones
    std::vector<Prefix> networks = {};  ///< the same addresses, with their prefix lengths
};

/// The file that lease4-write or lease6-write asks for.
struct LeaseFile {
    std::string name;    ///< as the command gives it
    std::string header;  ///< its first line
    /// Returns more lines at each call, and an empty string after the last.
    std::function<Result<std::string>()> next_lines;
    bool is_dry_run = false;  ///< only check that the file may be written
};

/// The part of the frontend that any thread may use.
class FrontendBasics {
  public:
    virtual ~FrontendBasics() = default;
    /// The configurations in use.
    virtual Configs configs() const = 0;
    /// The host's clock, which operators compare with their own. Leases use the database's.
    virtual WallTime host_time() const = 0;
    /// Logs a command that changes something.
    virtual void log_command(const std::string& text) const = 0;
    virtual AuditSink& audit() const = 0;
};

class StatisticsTopic : public virtual FrontendBasics {
  public:
    /// The counters, under Kea's names.
    virtual std::vector<std::pair<std::string, std::uint64_t>> counters() const = 0;
    /// Response and database times in microseconds, and batch sizes, under their counters' names.
    virtual std::vector<std::pair<std::string_view, const Histogram*>> histograms() const = 0;
    /// The cluster's lease counts, cached for a few seconds. nullptr until they are first read.
    virtual std::shared_ptr<const LeaseCounts> lease_counts() const = 0;
    /// Samples the counters, and then calls `use` with their history.
    virtual void with_history(const std::function<void(StatisticHistory&)>& use) = 0;
};

struct PreparedReload {
    Result<Configs> wanted;  ///< what the frontend would serve, or why it could not
    /// Does what ConfigurationTopic::reload() does, without reading the file once more.
    std::function<Result<void>()> apply;
};

class ConfigurationTopic : public virtual FrontendBasics {
  public:
    /// Reads the configuration file again. After an error nothing has changed.
    virtual Result<void> reload() = 0;
    /// Reads the configuration file, so that a command can review what a reload would serve.
    virtual PreparedReload prepare_reload() = 0;
    /// Uses this configuration until the next reload. After an error nothing has changed. Under
    /// config-control, `tree` replaces MergedFrom::file, and the database's objects are laid over
    /// it.
    virtual Result<void> use(ConfigTree tree) = 0;
    /// Validates a configuration. Returns why it needs a restart, or an empty string if it does
    /// not.
    virtual Result<std::string> check(ConfigTree tree) const = 0;
    /// Loads a tree as use() would, without using it.
    virtual LoadedConfig compile(ConfigTree tree) const = 0;
    /// nullptr: there is no config-control, or its first revision has not been read yet.
    virtual RevisionTopic* revisions() { return nullptr; }
    /// The folders of data, logs and sockets, which Kea's variables may move. Each ends in "/".
    virtual std::vector<std::string> own_folders() const = 0;
    /// The file of remember-interfaces.
    virtual std::string interfaces_file(Family family) const = 0;
    /// The file that reload() reads; empty with --database.
    virtual std::string config_file() const = 0;
    virtual Result<std::string> read_file(const std::string& path) const = 0;
    /// Fails if config-write may not replace this file. The caller must then not read it either.
    virtual Result<void> may_write_configuration(const std::string& path) const = 0;
    /// Replaces the file atomically, and keeps the old one with "~" appended to its name.
    virtual Result<void> write_file(const std::string& path, const std::string& text) = 0;
    /// `look_again`: first opens the configured interfaces that have appeared since the last scan.
    virtual Result<std::vector<HostInterface>> interfaces(bool look_again) = 0;
};

/// The configuration database. Only commands that run on RunsOn::ConfigThread may use it.
class RevisionTopic {
  public:
    virtual ~RevisionTopic() = default;
    virtual ConfigStore& store() = 0;
    /// Switches to this revision, which the caller has just read or written, and tells the other
    /// frontends to look for it. After an error the frontend serves the revision that it had.
    virtual Result<void> follow(std::shared_ptr<const ConfigState> state) = 0;
    /// For ChangeRequest::write_id.
    virtual std::uint64_t random_number() = 0;
};

/// The state of this process, and whether it serves DHCP.
class ServiceTopic : public virtual FrontendBasics {
  public:
    virtual const ProgramVersion& version() const = 0;
    virtual FrontendStatus status() const = 0;
    /// Stops the process as SIGTERM does. The command's answer is still sent.
    virtual void shut_down(int exit_value) = 0;
    /// Forgets the cached verdicts of the family's packet-hook and RADIUS, and returns their
    /// number.
    virtual std::size_t clear_hook_cache(Family) { return 0; }
    /// Disables a family on behalf of `origin`, for `period` or until it is enabled.
    virtual void disable_service(Family family, std::uint32_t origin,
                                 std::optional<Duration> period) = 0;
    virtual void enable_service(Family family, std::uint32_t origin) = 0;
};

class ClusterTopic : public virtual FrontendBasics {
  public:
    /// This frontend's view of its cluster, with the relationships of a served family. Fails if it
    /// has not joined a cluster.
    virtual Result<ClusterStatus> cluster_of(Family family) = 0;
    Result<ClusterStatus> cluster() { return cluster_of(configs().main_family()); }
    /// Applies an ha- command to the family's relationship that contains this server, or to the
    /// only one if the name is empty. Fails like cluster(), or if there is no such relationship.
    virtual Result<HaAnswer> order(Family family, const std::string& server_name,
                                   std::function<HaAnswer(Relationship&, MonotonicTime)> what) = 0;
    /// Waits up to 3 s for the condition, and returns whether it holds.
    virtual bool wait_until(Family family,
                            const std::function<bool(const ClusterStatus&)>& holds) = 0;
    /// The clients about which all frontends log every decision.
    virtual std::vector<ClientTrace> traces() = 0;
    /// Traces a client on every frontend. 0 seconds ends the trace.
    virtual void trace(const HostIdentifier& client, std::uint16_t seconds) = 0;
};

/// The stores other than the lease database. Only a StoreAccess leads here.
class StoreTopic {
  public:
    virtual ~StoreTopic() = default;
    /// The tables of the hosts databases, in the configured order.
    virtual std::vector<HostTable*> host_tables() = 0;
    /// Replaces the file atomically, and returns its full name.
    virtual Result<std::string> write_leases(const LeaseFile& file) = 0;
    /// Reads from DNS servers. The result lives as long as the store thread.
    virtual DnsLookup& dns_lookup() = 0;
    /// This frontend's latest lines of the cluster's log, from memory, dated by the host's clock.
    virtual std::vector<SharedLine> own_lines(const LineQuery& query) = 0;
    /// Why the database lacks those lines; empty if it has them.
    virtual std::string own_lines_error() { return ""; }
    /// As StatisticsTopic::lease_counts().
    virtual std::shared_ptr<const LeaseCounts> latest_counts() { return nullptr; }
    /// Makes the next requests see a change of accounts or credentials. `made` is repeated after a
    /// failover.
    virtual void note_account_change(const Revocations& /*made*/) {}
    /// Writes the entries of the audit trail that wait in this frontend.
    virtual void write_audit(const Stores& /*stores*/) {}
};

/// Everything that a job on the store thread may use.
struct StoreAccess {
    Stores stores;
    StoreTopic& topic;
    LeaseStore& leases = *stores.leases;
    /// Set for an answer that is too long to send at once. Each call returns its next piece, and
    /// an empty piece ends it.
    std::function<std::string(const Stores&)> rest = nullptr;
};

/// The topics of the command thread.
class ControlledFrontend : public StatisticsTopic,
                           public ConfigurationTopic,
                           public ServiceTopic,
                           public ClusterTopic {
  public:
    /// Queues a job for the store thread. Returns false if the queue is full. Thread-safe.
    virtual bool use_store(std::function<void(StoreAccess&)> job) = 0;
    /// The same for the search thread, whose jobs may take seconds.
    virtual bool use_search_store(std::function<void(StoreAccess&)> job) {
        return use_store(std::move(job));
    }
    /// As use_store(), and waits for the job. False: it has not ended in time, and may still run.
    virtual bool wait_for_store(std::function<void(StoreAccess&)> job, Duration patience) = 0;
};

}  // namespace leasehold
