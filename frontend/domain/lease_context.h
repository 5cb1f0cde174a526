#pragma once
// The user_context of a lease stays for as long as its client keeps the address. A renewal replaces
// only what relays said, and conflicts if a tool has written another context since the look-up.

#include <cstddef>

#include "domain/exchange.h"

namespace leasehold {

/// In bytes.
inline constexpr std::size_t kUserContextMax = 65535;

/// Gives `next` the context of its client's row at that address, if there is one. Before the call
/// next.user_context is what the relays of this message said, or empty. `own`: a row that is the
/// client's, perhaps under another key, or nullptr. `keeps_relay_data`: what relays said earlier
/// stays if they say nothing now; otherwise it is outdated, and removed.
void keep_user_context(Lease& next, const Lease* own, const Facts& facts, bool keeps_relay_data);

/// The row at this address, whether or not it is the client's; nullptr: there is none.
const Lease* row_at(const Ip& address, const Facts& facts);
/// Gives `next` this context, unless it is too large. Call it after keep_user_context().
void change_user_context(Lease& next, std::string context, const Facts& facts);

/// The end that the client was told before a command shortened its lease, or the zero time.
DatabaseTime promised_end_of(const Lease& row);

}  // namespace leasehold
