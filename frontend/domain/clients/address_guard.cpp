#include "domain/clients/address_guard.h"

#include <algorithm>

#include "domain/clients/subnet_ends.h"
#include "domain/lease_marks.h"

namespace leasehold {

bool may_have_address(const Subnet& subnet, LeaseKind kind, const Ip& address, AddressSource source,
                      const Facts& facts) {
    if (kind != LeaseKind::Pd && is_unusable_end(subnet.prefix, address)) return false;
    if (source != AddressSource::Pool) return true;
    return !subnet.used.contains(address) && !std::ranges::contains(facts.in_use, address);
}

bool is_deleted_lease_of(const Lease& row, const Bytes& owner, DatabaseTime now) {
    return now < end_of_deleted(row) && deleted_mark(deleted_owner_of(owner)).is_on(row.write_id);
}

bool is_last_resort(const Lease& row, const Bytes& owner, DatabaseTime now) {
    if (row.state == LeaseState::Registered) return now < row.expires_at;
    return now < end_of_deleted(row) && !is_deleted_lease_of(row, owner, now);
}

}  // namespace leasehold
