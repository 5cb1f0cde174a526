#pragma once
// Keeps one family's rows of the table `device` equal to its leases and reservations. It follows
// the latest changes, and walks through all rows for whatever it has missed: deleted leases, a
// storm of clients, a failover. Each step is bounded, and may be repeated. It belongs to one
// thread.

#include "server/devices/device_rows.h"
#include "server/devices/reserved_devices.h"
#include "store/stores.h"

namespace leasehold {

/// The most changed leases that one step follows, and the rows of one step of the walk.
inline constexpr std::size_t kDeviceChangesAtOnce = 500, kDeviceWalkRows = 1000;

class DeviceIndexer {
  public:
    /// `stores` and `makers` must outlive this object.
    DeviceIndexer(Family family, const Stores& stores, const Makers& makers)
        : family_(family),
          leases_(*stores.leases),
          store_(*stores.devices),
          makers_(makers),
          reserved_(family) {}

    /// Call it before the other functions. It is cheap unless the configuration has changed.
    void read_configuration(const Configs& configs) { reserved_.follow(configs, pending_); }
    /// As ReservedDevices::read_page().
    Result<bool> read_hosts(std::span<HostTable> tables);
    /// Returns false if more leases have changed than it can follow. The walk then finds them.
    Result<bool> follow();
    /// Call it after follow(). Returns true at the end of a round.
    Result<bool> walk();

    /// True until the walk has been through all rows since the indexer last missed many changes.
    bool is_behind() const { return rounds_needed_ > 0; }
    bool is_in_round() const { return !walked_.empty(); }
    bool has_backlog() const { return !pending_.empty() || has_more_sightings_; }

  private:
    /// The rows that one step has read.
    struct Reading {
        std::set<Bytes> keys;  ///< of the rows to bring up to date
        std::vector<Lease> leases = {};
        std::vector<Device> rows = {};
        std::span<const DeviceSighting> sightings = {};
    };

    Result<void> resume();
    Result<void> refresh(std::set<Bytes> keys, std::span<const DeviceSighting> sightings);
    /// Writes the differences, and returns the number of new rows.
    Result<std::size_t> compare(const Reading& reading);
    std::optional<Device> wanted_row(const Bytes& key, DeviceSources from);
    void fall_behind();
    Result<void> write_progress();

    Family family_;
    LeaseStore& leases_;
    DeviceStore& store_;
    const Makers& makers_;
    ReservedDevices reserved_;
    std::set<Bytes> pending_;                   ///< keys of reservations that have changed
    std::map<Bytes, DatabaseTime> used_until_;  ///< for reservations without an address
    DatabaseTime now_, followed_until_, complete_until_;
    Bytes walked_;  ///< the last key of this round; empty between rounds
    unsigned rounds_needed_ = 0;
    bool has_more_sightings_ = false;
};

}  // namespace leasehold
