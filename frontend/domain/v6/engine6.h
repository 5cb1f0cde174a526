#pragma once
// The rules of DHCPv6 (RFC 9915 §18.3): what to ask the store about a message, and what to answer.
// Pure: no socket, clock, dice, log or lock.

#include <span>

#include "base/result.h"
#include "domain/pools/pool_view.h"
#include "domain/v6/request6.h"

namespace leasehold {

/// Reads a client's message against the configuration. Error: no message that a server may answer
/// (its type, no client identifier); the text says which rule. `verdict` is the answer of
/// packet-hook, if it was asked.
Result<Request6> read_request6(Packet6 packet, Arrival arrival, const Config& config,
                               const ServerIdentifiers& identifiers,
                               std::shared_ptr<const Verdict> verdict = nullptr);

/// As of DHCPv4 (v4/engine4.h).
Result<Request6> read_for_election(Packet6 packet, Arrival arrival, const Config& config,
                                   const ServerIdentifiers& identifiers);
/// As of DHCPv4 (v4/engine4.h).
Result<void> settle_hosts(Request6& request, std::span<const Reservation> found,
                          const ServerIdentifiers& identifiers);
/// Whose that is which request.ias[index] may be given, as far as the first question did not ask.
HostQuestion ask_hosts(const Request6& request, std::size_t index, const Question& question,
                       const Facts& facts);

/// False if the message can be decided without the store: a CONFIRM and an INFORMATION-REQUEST, and
/// whatever gets no answer. Then decide() takes no grants.
bool needs_facts(const Request6& request);

/// What to ask for request.ias[index]. `attempt` counts from 0; each asks about further addresses.
Question ask(const Request6& request, std::size_t index, const PoolView& view, unsigned attempt,
             Share share = {});

/// One grant for each of request.ias, with its question and facts. Says in each what became of it.
/// An association for which nothing was found free stays without, and its grant wants more
/// candidates; the decision stands as it is if there are none.
Decision6 decide(const Request6& request, std::span<Grant> grants);

/// The REPLY to a RENEW or REBIND while no database answers: it tells the client how much is left
/// of those leases that are `known` to be its own, and adds an event for each. Nothing: none is.
std::optional<Reply6> renew_in_outage(const Request6& request, const KnownLeases& known,
                                      MonotonicTime now, std::vector<Event>& events);

/// The address or prefix of an ADVERTISE that the client takes for request.ias[index]; nothing for
/// every other message.
std::optional<Ip> chosen_offer(const Request6& request, std::size_t index);

/// The key of the lease of request.ias[index], wherever in the network it is.
Bytes owner_of(const Request6& request, std::size_t index);

/// For a message without a subnet: its link has subnets here, but none lets the client in.
bool is_on_closed_link(const Request6& request);

}  // namespace leasehold
