#pragma once
// The relays that the frontends have heard. It belongs to one thread, and every write may be
// repeated.

#include <span>
#include <string>
#include <vector>

#include "base/ip.h"
#include "store/sql/database.h"

namespace leasehold {

/// The tables keep a relay, and each of its subnets, for this long after its last message.
inline constexpr Duration kRelayKept = seconds(7L * 86'400);
/// A frontend hears a relay if it has got a message at most this long before the relay's last one.
/// An older rate counts as 0. The view relay_status has the same rule.
inline constexpr Duration kRelayRecent = seconds(120);

/// A relay's traffic at one frontend since that frontend last wrote its row.
struct RelayNews {
    Ip relay;
    Duration age = {};  ///< of the last message
    std::uint64_t per_minute = 0;
};

struct RelaySubnet {
    Ip relay;
    std::uint32_t subnet_id = 0;
    auto operator<=>(const RelaySubnet&) const = default;
};

struct RelayStatus {
    struct Hearer {
        std::string frontend;
        DatabaseTime last_seen;
        std::uint64_t per_minute = 0;
    };
    Ip relay;
    std::vector<std::uint32_t> subnet_ids = {};
    DatabaseTime first_seen = {}, last_seen = {};
    std::uint64_t per_minute = 0;      ///< the highest of its hearers, who may all get copies
    std::vector<Hearer> hearers = {};  ///< ascending by name
};

class RelayStore {
  public:
    /// `database` must outlive this object.
    explicit RelayStore(Database& database) : database_(database) {}

    /// Ascending by address.
    Result<std::vector<RelayStatus>> read();
    Result<void> add(const std::string& frontend, std::span<const RelayNews> news);
    /// `subnets` must be ascending, so that two frontends cannot deadlock.
    Result<void> add(std::span<const RelaySubnet> subnets);
    Result<void> forget_old();

  private:
    Database& database_;
};

}  // namespace leasehold
