#pragma once
// Finds objects by something other than their name, such as a subnet by its prefix. Each such
// property is a label: a text that is the same for all spellings of the property.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/ip.h"
#include "config/objects/object.h"
#include "control/envelope.h"

namespace leasehold {

/// The key in a subnet's body that names its shared network.
inline constexpr auto kNetworkOfSubnet = "shared-network-name";

/// The string under this key. Empty if there is none, or if `map` is not a map.
std::string text_at(const Json& map, const std::string& key);

/// "192.0.2.0/24" for the `subnet` of a body. A malformed prefix is returned as it is.
std::string prefix_text(const Json& subnet);

// Labels of subnets.
std::string prefix_label(const Json& subnet);
std::string network_label(const std::string& network);
/// These take an entry of `pools` and of `pd-pools`, and fail if it names no pool.
Result<std::string> pool_label(const Json& pool);
Result<std::string> pd_pool_label(const Json& pool);

/// The label of the reservations of an address or prefix.
std::string address_label(std::uint32_t subnet_id, const Ip& address);

/// Indexes the objects of a kind when it is first asked about that kind.
class LabelIndex {
  public:
    /// `objects` must outlive the index.
    explicit LabelIndex(const ConfigObjects& objects) : objects_(objects) {}

    std::vector<ObjectKey> find(Family family, ObjectKind kind, const std::string& label);
    /// Call it for every change to the objects. Either pointer may be nullptr.
    void update(const ObjectKey& key, const ObjectPtr& before, const ObjectPtr& after);

  private:
    using Entries = std::set<std::pair<std::string, std::string>>;  ///< a label and a name

    const ConfigObjects& objects_;
    std::map<std::pair<Family, ObjectKind>, Entries> entries_;
};

}  // namespace leasehold
