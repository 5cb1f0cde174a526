#include "domain/lease_context.h"

#include <algorithm>

#include "codec/context/relay_context.h"

namespace leasehold {

void keep_user_context(Lease& next, const Lease* own, const Facts& facts, bool keeps_relay_data) {
    if (own == nullptr || own->address != next.address) {
        const auto mine = std::ranges::find(facts.mine, next.address, &Lease::address);
        own = mine != facts.mine.end() ? &*mine : facts.at(next.address);
        if (own == nullptr || own->owner != next.owner) return;
    }
    if (keeps_relay_data && next.user_context.empty()) {
        next.user_context = own->user_context;
        return;
    }
    next.user_context = with_relay_information(own->user_context, next.user_context);
    // The database would refuse the lease. The tool's part counts more than the relay's.
    if (next.user_context.size() > kUserContextMax) {
        next.user_context = with_relay_information(own->user_context, {});
    }
    if (next.user_context.size() > kUserContextMax) next.user_context = own->user_context;
    if (next.user_context != own->user_context) next.write_id = own->write_id;
}

}  // namespace leasehold
