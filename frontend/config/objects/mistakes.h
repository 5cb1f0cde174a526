#pragma once
// Finds settings that load, but are probably mistakes, such as a subnet without a router. Some
// networks need them, so only the review of a change warns of them.

#include <string>
#include <vector>

#include "config/objects/object.h"
#include "domain/configs.h"

namespace leasehold {

struct Configs;
struct Reservation;

/// One warning for each mistake in the subnets and reservations that the changes affect. `config`
/// is the result of the changes.
std::vector<std::string> likely_mistakes(const Config& config, const ConfigObjects& changes);

/// The same for a whole configuration. It omits those that the loader warns of, unless
/// `repeats_notes`.
std::vector<std::string> likely_mistakes(const Configs& configs, bool repeats_notes = false);
/// The same for a reservation in a hosts database.
std::vector<std::string> likely_mistakes(const Config& config, const Reservation& host);

}  // namespace leasehold
