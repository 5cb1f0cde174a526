#pragma once
// Host reservations: how a client is found, and what is kept for whom.

#include <functional>
#include <span>

#include "base/result.h"
#include "domain/exchange.h"

namespace leasehold {

struct Request6;

/// What a host identifier of this type would be of the client; nothing: it has none.
std::optional<Bytes> identifier_of(const Request4& request, IdentifierType type);
std::optional<Bytes> identifier_of(const Request6& request, IdentifierType type);
/// True for a client in the class DROP, or one that the hook drops. It needs no reservation.
bool is_dropped(const Request& request);
/// The subnets whose reservations count for the client: the selected one, then the others of its
/// shared network.
std::vector<const Subnet*> subnets_with_hosts(const Request& request);
/// All that it keeps, by first addresses.
std::vector<Ip> addresses_of(const Reservation& host);
/// In which subnets hosts databases may have something for it, the global ones among them if those
/// count. Empty: they are not asked.
std::vector<std::uint32_t> ids_with_stored_hosts(const Request& request);
/// Do reservations of this subnet (or the global ones) keep others from the address?
bool keeps_others_off(const Request& request, std::uint32_t subnet_id, const Ip& address);
/// What the expression of flex_id says of the client; nothing: there is none, or it says nothing.
std::optional<Bytes> flex_id_of(const Request& request);

/// Finds the client's reservation, by request.identifiers, and the classes and pools that follow
/// from it. `found`: the answer to request.host_question. `select_subnet` finds the subnet anew
/// where a global reservation has changed the classes. `of_hook`, unless it is nullptr, replaces
/// all other reservations of the client.
Result<void> settle_host(Request& request, std::span<const Reservation> found,
                         const std::function<Result<void>()>& select_subnet,
                         const std::shared_ptr<const Reservation>& of_hook);

/// Is the address reserved, and not for this client?
bool is_kept_for_other(const Request& request, const Ip& address, const Facts& facts);
/// DHCPv6: the addresses and prefixes that hosts databases reserve for other clients and that
/// overlap `wanted`. A lease may lie in the excluded part of a prefix (RFC 6603); `excluded` is
/// that of `wanted`.
std::vector<Prefix> reserved_in_way(const Request& request, const Prefix& wanted,
                                    const std::optional<Prefix>& excluded, const Facts& facts);

}  // namespace leasehold
