#include "domain/lease_context.h"

#include <algorithm>
#include <utility>

#include "codec/context/relay_context.h"
#include "codec/context/shortened_lifetime.h"

namespace leasehold {

void keep_user_context(Lease& next, const Lease* own, const Facts& facts, bool keeps_relay_data) {
    if (own == nullptr || own->address != next.address) {
        own = row_at(next.address, facts);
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

const Lease* row_at(const Ip& address, const Facts& facts) {
    const auto mine = std::ranges::find(facts.mine, address, &Lease::address);
    return mine != facts.mine.end() ? &*mine : facts.at(address);
}

void change_user_context(Lease& next, std::string context, const Facts& facts) {
    if (context.size() > kUserContextMax) return;
    next.user_context = std::move(context);
    // A claim changes the context of its client's row only if nobody has written the row since.
    const Lease* row = row_at(next.address, facts);
    if (row != nullptr && row->owner == next.owner && row->user_context != next.user_context) {
        next.write_id = row->write_id;
    }
}

DatabaseTime promised_end_of(const Lease& row) {
    return DatabaseTime{} + seconds(promised_end_in(row.user_context).value_or(0));
}

}  // namespace leasehold
