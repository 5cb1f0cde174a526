#pragma once
// Tells how the addresses of one subnet are used. It reads the subnet's reservations once, and the
// leases for each question. Used on the store thread or the search thread.

#include <map>
#include <set>
#include <vector>

#include "control/command.h"
#include "control/devices/reserved_device.h"

namespace leasehold {

struct AddressUse {
    enum class State : std::uint8_t { Free, Leased, Reserved, Declined, Excluded, Conflict };
    Ip address;
    State state = State::Free;
    std::string reason = {};     ///< for Excluded and Conflict
    bool is_reservable = false;  ///< nobody has it, and a host can use it
    std::optional<Lease> lease = std::nullopt;
    const ReservedDevice* reservation = nullptr;  ///< lives as long as the SubnetAddresses
};

inline constexpr std::size_t kAddressesAtOnce = 1024;

class SubnetAddresses {
  public:
    /// The arguments must outlive the result.
    static Result<SubnetAddresses> read(const StoreAccess& access, const Config& config,
                                        const Subnet& subnet);

    /// The first addresses of the range, `limit` at most, which may be up to kAddressesAtOnce.
    Result<std::vector<AddressUse>> uses(const IpRange& range, std::size_t limit) const;

  private:
    SubnetAddresses(LeaseStore& leases, const Subnet& subnet) : leases_(leases), subnet_(subnet) {}
    void note_special_addresses(const Config& config);
    AddressUse use_of(const Ip& address, const Facts& facts) const;

    LeaseStore& leases_;
    const Subnet& subnet_;
    std::multimap<Ip, ReservedDevice> reserved_;
    std::set<Ip> disputed_;  ///< the configuration and a hosts database name different clients
    std::map<Ip, std::string_view> special_;  ///< each with its role
};

}  // namespace leasehold
