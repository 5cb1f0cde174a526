#pragma once
// Where host reservations are read besides the configuration file: hosts-databases, all of them, in
// their order. Belongs to one thread (its worker). Read only; calls block. An error says that
// nothing is known of the batch's reservations: whoever needed them is not answered.

#include <span>
#include <vector>

#include "base/result.h"
#include "codec/family.h"
#include "domain/reservation.h"

namespace leasehold {

class HostStore {
  public:
    virtual ~HostStore() = default;
    /// Asks each database many questions at a time, and takes any number. Returns one answer
    /// for each question, as HostQuestion says. Its addresses are, of prefixes, the first ones.
    virtual Result<std::vector<std::vector<Reservation>>> look_up(
        Family family, std::span<const HostQuestion> questions) = 0;
};

}  // namespace leasehold
