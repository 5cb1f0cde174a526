#pragma once
// Takes the section Dhcp4 or Dhcp6 apart into the trees of its objects, and puts it together again.
// The nodes keep their origins, and the lists their order.

#include <vector>

#include "config/document/tree.h"
#include "config/objects/object.h"
#include "config/objects/object_error.h"

namespace leasehold {

/// An object as a tree. The key of a per-tag object has the tag "all".
struct Piece {
    ObjectKey key;
    ConfigNode node;
};

/// Moves everything that the database may hold out of `dhcp`, which must come from a WrittenConfig.
/// Subnets get the ids that the loader gives them.
std::vector<Piece> take_apart(ConfigNode& dhcp, Family family);

/// The reverse. It drops the reservations of subnets that are not among the pieces. It fails for a
/// subnet whose network is missing, and for a piece that must not be in the database.
ObjectResult<void> put_together(ConfigNode& dhcp, Family family, std::vector<Piece> pieces);

}  // namespace leasehold
