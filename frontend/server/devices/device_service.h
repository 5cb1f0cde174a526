#pragma once
// Keeps the lists of devices, relays and other DHCP servers. Every frontend writes its sightings,
// and the holder of a duty runs the indexers. Clients come first: under load the service pauses for
// a multiple of the time that it has worked. The reports thread calls tick().

#include <list>

#include "server/database/served_family.h"
#include "server/devices/device_indexer.h"
#include "server/devices/other_server_watch.h"
#include "server/devices/relay_list.h"
#include "server/devices/sightings.h"
#include "server/runtime/service.h"
#include "store/duties/duty.h"

namespace leasehold {

class DeviceService final : public Service {
  public:
    /// `configs` returns the configurations in use, and must be thread-safe.
    DeviceService(const std::string& frontend, Stores stores, std::vector<ServedFamily> served,
                  std::function<Configs()> configs, const Log& log);

    Sightings& sightings() { return sightings_; }
    RelayList& relays() { return relays_; }
    /// Does the work that is due, and returns the wait until the next call.
    Duration tick();
    void report(FrontendStatus& status) override;

  private:
    struct FamilyWork {
        Family family = Family::V4;
        DeviceIndexer indexer;
        MonotonicTime follow_due = {}, walk_due = {}, hosts_due = {};
        Duration hosts_took = {};  ///< by the reading that is under way

        bool is_in_hurry() const {
            return indexer.is_behind() || indexer.has_backlog() || hosts_took.us > 0;
        }
    };

    /// A list that the service writes.
    struct Task {
        const std::string name;
        unsigned failures = 0;  ///< in a row
        SharedValue<Error> lasting_error = {};
    };

    bool is_idle() const;
    bool has_news(const Configs& configs, MonotonicTime now);
    bool is_own(const OtherServer& server) const;
    void watch_servers(const Configs& configs);
    Result<void> keep_lists(const Configs& configs);
    Result<void> keep_duty(const Configs& configs);
    void read_hosts(FamilyWork& work, const Configs& configs);
    Result<void> index(FamilyWork& work, const Configs& configs);
    void note_outcome(Task& task, const Result<void>& done);
    void log_error(const std::string& task, const Error& error);

    const Stores stores_;
    const std::vector<ServedFamily> served_;
    const std::function<Configs()> configs_;
    const Log& log_;
    Sightings sightings_;
    RelayList relays_;
    std::vector<DeviceSighting> unwritten_;  ///< kept for the next try after an error
    OtherServerWatch servers_;
    SharedValue<OtherServerWatch::Counts> unexpected_;
    Task listing_{"update the list of devices"}, recording_{"record other DHCP servers"};
    Duty duty_;
    // These three are empty unless this frontend holds the duty.
    Makers makers_;
    std::vector<HostTable> host_tables_;
    std::list<FamilyWork> work_;
    MonotonicTime due_, idle_due_, servers_due_, forget_due_;
    std::map<std::string, MonotonicTime> log_due_;  ///< by task
    MonotonicTime counted_at_, active_until_, busy_until_;
};

}  // namespace leasehold
