#pragma once
// Runs the DnsKeeper of one family on a thread. Only stop() and the destructor wait for that
// thread. Thread-safe.

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "cluster/client_traces.h"
#include "domain/config.h"
#include "domain/dns/dns_settings.h"
#include "server/database/shared_reservations.h"
#include "server/dns/gss_keys.h"
#include "server/observer/counters.h"
#include "server/observer/observer_log.h"
#include "server/runtime/shared_value.h"
#include "store/dns/dns_store.h"
#include "store/stores.h"
#include "threads/loop_thread.h"

namespace leasehold {

class DnsKeeper;

/// The references and pointers must outlive every keeper.
struct KeeperSetup {
    std::string frontend;
    MakeStores make_stores;
    const Log& log;
    Counters& counters;
    const GssKeys* gss_keys = nullptr;
    ClientTraces* traces = nullptr;
    const SharedReservations* stored_reservations = nullptr;
    /// Says whether another frontend reports no trouble with its hosts databases.
    std::function<bool()> has_peer_with_reservations = [] { return false; };
};

class KeeperThread {
  public:
    /// The thread stays idle, without a session, until the first configure().
    KeeperThread(Family family, KeeperSetup setup);

    /// See DnsKeeper::configure().
    void configure(std::shared_ptr<const Config> config, std::shared_ptr<const DnsSettings> zones);
    /// As it was read at most 5 s ago. Nothing if that failed.
    std::optional<DnsBacklog> backlog() const;
    /// See DnsKeeper::lasting_store_error().
    std::string store_error() const;
    /// See DnsKeeper::refusing_zone().
    std::string refusing_zone() const;
    /// True: another frontend can read the hosts databases, and this one cannot.
    void set_lacks_reservations(bool lacks) { lacks_reservations_ = lacks; }
    /// Makes the keeper resign and the thread end. False: it has not ended within `patience`.
    bool stop(Duration patience) { return thread_.stop(patience); }

  private:
    struct Settings {
        std::shared_ptr<const Config> config;
        std::shared_ptr<const DnsSettings> zones;
    };
    void run();
    void read_backlog(DnsStore& store);
    void note_troubles(const DnsKeeper& keeper);
    /// See DnsKeeper::set_lack().
    std::string_view lack() const;
    std::optional<Settings> take_new_settings();

    const Family family_;
    const KeeperSetup setup_;
    mutable std::mutex mutex_;
    std::optional<Settings> new_settings_;
    std::optional<DnsBacklog> backlog_;
    std::string store_error_, refusing_zone_;
    std::atomic<bool> lacks_reservations_ = false;
    LoopThread thread_;
};

}  // namespace leasehold
