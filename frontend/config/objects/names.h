#pragma once
// Gives options and reservations their object names. Two spellings of one thing, such as an
// option's name and its code, get the same name.

#include <cstdint>
#include <map>
#include <string>

#include "config/document/tree.h"
#include "config/objects/object.h"
#include "domain/reservation.h"

namespace leasehold {

class OptionObjectNames {
  public:
    explicit OptionObjectNames(Family family) : family_(family) {}

    /// Learns the code of an entry of option-def.
    void define(const ConfigNode& definition);
    /// "dhcp4.6", for an entry of option-data or option-def. If the entry has neither a code nor a
    /// known name, the result ends in its name, and the loader will refuse the entry.
    std::string name_of(const ConfigNode& entry) const;

  private:
    std::string space_of(const ConfigNode& entry) const;

    Family family_;
    std::map<std::pair<std::string, std::string>, std::string> codes_;  ///< by space and name
};

ObjectKey reservation_key(Family family, std::uint32_t subnet_id, const HostIdentifier& identifier);
/// The same for an entry of reservations. The loader will refuse one without a valid identifier.
ObjectKey reservation_key(Family family, std::uint32_t subnet_id, const ConfigNode& entry);
/// The beginning of the names of a subnet's reservations, for objects_of().
std::string reservations_prefix(std::uint32_t subnet_id);

}  // namespace leasehold
