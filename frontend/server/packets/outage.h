#pragma once
// Handles the exchanges of a batch whose database has failed. Runs on the worker's thread.

#include "server/packets/batch_context.h"
#include "server/runtime/shared_value.h"

namespace leasehold {

/// serve-during-outage: answers renewals of leases that this frontend knows, with the time that is
/// left. Writes nothing.
template <class Rules>
void renew_known_leases(Exchanges<Rules>& open, const ClusterView& cluster, BatchContext& context);

/// Reports the exchanges that are not done as unserved. RFC 2131 §4.3.2 allows silence.
template <class Rules>
void report_unserved(Exchanges<Rules>& open, const Error& error, BatchContext& context) {
    remove_done(open);
    for (const auto& exchange : open) context.observer.unserved(exchange.request, error);
    context.replies.note_undecided();
    context.observer.store_failed(Rules::kFamily, error, open.size());
}

}  // namespace leasehold
