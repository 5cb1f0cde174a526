#include "domain/clients/promised_end.h"

#include <algorithm>

#include "codec/context/shortened_lifetime.h"
#include "domain/ending_changes.h"
#include "domain/late_messages.h"
#include "domain/lease_context.h"
#include "domain/lease_marks.h"
#include "domain/lease_reuse.h"

namespace leasehold {
namespace {

/// A client that missed the reply repeats its transaction. One that got it begins a new renewal,
/// neither at once nor after the shorter lifetime has ended.
bool has_heard(const ShortenedLifetime& told, const ClientTransaction& transaction,
               const RenewalTimes& times, Duration age) {
    const std::uint32_t renew_s = std::min(told.lifetime / 2, times.renew.value_or(told.lifetime));
    const Duration since_begin = age - transaction.waited;
    return transaction.is_renewal && transaction.id != told.transaction &&
           since_begin.us >= seconds(renew_s).us / 2 && age < seconds(told.lifetime);
}

/// The lifetime with which a claim keeps the row's end; 0: the client was promised nothing.
std::uint32_t promised_seconds(const Lease& row, const Lease& lease, const Facts& facts) {
    if (!is_live(row, facts) || row.prefix_length != lease.prefix_length) return 0;
    if (is_open_offer(row) || is_fixed_offer(row)) return 0;
    // More than its lifetime is left only if the database's clock was set back. An infinite row
    // would not show when it was renewed.
    return std::min(
        {hold_until_end(row, facts.now).hold_seconds, row.valid_lifetime, kInfiniteLifetime - 1});
}

}  // namespace

void keep_promised_end(const ClientTransaction& transaction, const RenewalTimes& times,
                       const Facts& facts, Lease& lease) {
    const Lease* row = row_at(lease.address, facts);
    if (row == nullptr) return;
    // The store shortens a lease only if nobody has written its row since the look-up.
    if (row->owner == lease.owner && row->valid_lifetime > lease.valid_lifetime) {
        lease.write_id = row->write_id;
    }
    const auto told = shortened_lifetime_in(lease.user_context);
    const std::uint32_t promised = promised_seconds(*row, lease, facts);
    const DatabaseTime written = begun_at(*row);
    std::optional<ShortenedLifetime> shortened;
    if (promised > lease.valid_lifetime &&
        !(told && has_heard(*told, transaction, times, facts.now - facts.waited - written))) {
        // Another frontend may just have answered this message with the longer lifetime.
        const bool is_only_reply = told || !may_predate(written, facts, seconds(1));
        // Some clients use one id for all their messages. A renewal repeats no other request.
        const std::uint32_t id = transaction.is_renewal ? transaction.id : ~transaction.id;
        if (is_only_reply) shortened = {lease.valid_lifetime, id};
        lease.valid_lifetime = promised;
    }
    if (shortened != told) {
        change_user_context(lease, with_shortened_lifetime(lease.user_context, shortened), facts);
    }
    const DatabaseTime noted = promised_end_of(lease);
    if (noted != DatabaseTime{} && noted <= facts.now + seconds(lease.valid_lifetime)) {
        change_user_context(lease, with_promised_end(lease.user_context, std::nullopt), facts);
    }
}

void note_promised_end(const Lease& row, DatabaseTime now, Lease& lease) {
    if (row.owner.empty() || lease.state != LeaseState::Assigned) return;
    const bool was_told = row.state == LeaseState::Assigned && !is_open_offer(row);
    const DatabaseTime promised =
        std::max(promised_end_of(row), was_told ? row.expires_at : DatabaseTime{});
    if (promised <= now + seconds(lease.valid_lifetime) + kSkewMargin) return;
    lease.user_context = with_promised_end(lease.user_context, promised.us / seconds(1).us);
}

}  // namespace leasehold
