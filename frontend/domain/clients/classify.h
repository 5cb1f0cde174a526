#pragma once
// Which classes a client is in, and what that opens to it, in Kea's order: HA_…, ALL,
// STASH_AGENT_OPTIONS, VENDOR_CLASS_…, the tests, the subnet; then KNOWN or UNKNOWN and the tests
// that ask about them; the pool; at last, for the answer only, the additional lists. With several
// relationships the subnet tells which HA_… it is, so that this class follows it. A configuration
// without classes costs a look at a flag.

#include "domain/exchange.h"

namespace leasehold {

/// Before the subnet is chosen. `recalled`: option 82 is the lease's (stashed_information.h).
/// The classes of `verdict` come before the tests, which may ask about them.
ClassSet classify(AnyPacket packet, const Arrival& arrival, const Config& config,
                  bool recalled = false, const Verdict* verdict = nullptr);
/// The client's reservation puts it into these: what its tests said before is said again, since
/// they may ask about them.
void classify_again(Request& request, const ClassNames& reserved);
/// After it, and after the reservations: is there one for the client?
void classify_known(Request& request, bool known);
/// The classes that pool, subnet and shared network want evaluated for the answer, behind those
/// that the client is in.
ClassSet classes_of_answer(const Request& request, const PoolPlace& place);

/// At the end, if it is not there.
void add_class(ClassSet& classes, std::string name);
bool is_in(const ClassSet& classes, std::string_view name);
/// Does the guard let a client of these classes in?
bool admits(const ClassNames& guard, const ClassSet& classes);
/// Do the guards of the subnet and of its network?
bool lets_in(const Subnet& subnet, const ClassSet& classes);

/// The pool that holds the address, if the client may have addresses from it; else nullptr.
const Pool* allowed_pool(const Request& request, const Ip& address);
/// The pools of the client's subnet that it may have addresses from; without options where some are
/// guarded.
std::span<const Pool> allowed_pools(const Request& request);

/// The class that decides this lifetime for the client; nullptr: the subnet does.
const ClientClass* class_with_lifetimes(const Request& request, const PoolPlace& place,
                                        std::optional<Lifetimes> ClientClass::* which);
/// The valid lifetimes of the client's first class that sets valid-lifetime, else those of the
/// subnet. The limits of earlier classes apply to them.
Lifetimes lifetimes_of(const Request& request, const PoolPlace& place);
/// The same for the preferred lifetimes of DHCPv6.
Lifetimes preferred_of(const Request& request, const PoolPlace& place);
const OfferLifetime& offer_lifetime_of(const Request& request, const Subnet& subnet);

}  // namespace leasehold
