#pragma once
// The answers of DHCPv6 (RFC 9915 §18.3.9 to §18.3.11), with the options that the client asked for.

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "domain/v6/request6.h"

namespace leasehold {

/// The relay messages around an answer.
std::vector<Relay6> way_back(const Packet6& asked);

/// ADVERTISE or REPLY to a message that asks for leases: `answers` are its identity associations,
/// whose T1 and T2 are filled in here, and `leases` what they have got.
Reply6 lease_reply(const Request6& request, std::span<const Lease> leases, std::vector<Ia> answers);
/// REPLY to CONFIRM, RELEASE and DECLINE.
Reply6 status_reply(const Request6& request, StatusCode6 code, std::string_view message,
                    const std::vector<Ia>& answers);
/// REPLY to an INFORMATION-REQUEST.
Reply6 information_reply(const Request6& request);

/// ADDR-REG-REPLY (RFC 9686 §4.3), with the address as the client sent it.
Reply6 registration_reply(const Request6& request, const Lease& lease);
/// Why no answer carries what is configured under this code, for people; nothing: it is sent.
std::optional<std::string_view> why_never_sent6(std::uint16_t code);

void add_status(StatusCode6 code, std::string_view message, Ia& answer);
/// What stands beside the lifetimes of an address or prefix: the part of it that is left out (RFC
/// 6603), for who asks for it.
OptionMap options_of(const Request6& request, const Lease& lease);

}  // namespace leasehold
