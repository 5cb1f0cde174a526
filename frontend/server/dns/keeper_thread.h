#pragma once
// Runs the DnsKeeper of one family on a thread, with a database session of its own. Only stop() and
// the destructor wait for that thread. Thread-safe.

#include <condition_variable>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "domain/config.h"
#include "domain/dns/dns_settings.h"
#include "server/database/reconnecting_store.h"
#include "server/observer/counters.h"
#include "server/runtime/descriptor.h"
#include "store/dns_store.h"

namespace leasehold {

class DnsKeeper;

/// The references must outlive every keeper.
struct KeeperSetup {
    std::string frontend;
    OpenStore open_store;
    const Log& log;
    Counters& counters;
};

class KeeperThread {
  public:
    /// The thread stays idle, without a session, until the first configure().
    static Result<std::shared_ptr<KeeperThread>> make(Family family, KeeperSetup setup);
    ~KeeperThread();

    /// See DnsKeeper::configure().
    void configure(std::shared_ptr<const Config> config, std::shared_ptr<const DnsSettings> zones);
    /// As it was read at most 5 s ago. Nothing if that failed.
    std::optional<DnsBacklog> backlog() const;
    /// See DnsKeeper::lasting_store_error().
    std::string store_error() const;
    /// Makes the keeper resign and the thread end. False: it has not ended within `patience`.
    bool stop(Duration patience);

  private:
    struct Settings {
        std::shared_ptr<const Config> config;
        std::shared_ptr<const DnsSettings> zones;
    };
    KeeperThread(Family family, KeeperSetup setup, Descriptor waker);
    void run();
    void keep();
    void read_backlog(DnsStore& store, const DnsKeeper& keeper);
    /// Takes the latest settings, if there are new ones. False: the thread must end.
    bool take_orders(std::optional<Settings>& settings);

    const Family family_;
    const KeeperSetup setup_;
    const Descriptor waker_;
    mutable std::mutex mutex_;
    std::condition_variable changed_;
    std::optional<Settings> new_settings_;
    std::optional<DnsBacklog> backlog_;
    std::string store_error_;
    bool stopping_ = false, ended_ = false;
    std::thread thread_;
};

}  // namespace leasehold
