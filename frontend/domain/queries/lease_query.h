#pragma once
// Lease queries: relays and tools ask which leases an address, a client or a relay has, one by one
// over UDP (RFC 4388, RFC 5007), or in bulk over TCP (RFC 6926, RFC 5460). Pure functions read a
// query, say which rows it is about, and make the answers of them.

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <variant>
#include <vector>

#include "domain/exchange.h"

namespace leasehold {

/// The rows that a query is about.
struct LeaseSearch {
    enum class By : std::uint8_t { Address, HwAddress, ClientId, RelayId, RemoteId, Subnet, All };
    By by = By::All;
    Bytes value;                         ///< of the identifiers, as the lease has it
    std::vector<Ip> addresses;           ///< rows that are looked at besides; of Address all
    std::vector<const Subnet*> subnets;  ///< only rows of these; empty: of all
};

/// What the store has found, all of it or a page.
struct FoundLeases {
    DatabaseTime now;
    std::vector<Lease> rows;
    bool first = true;  ///< nothing has been answered yet
    bool last = true;   ///< no more pages follow
};

/// One message.
struct QueryAnswer {
    std::uint8_t type = 0;  ///< MessageType4 or MessageType6
    Bytes wire;
};

struct LeaseQuery {
    std::shared_ptr<const Config> config;  ///< `search` points into it
    std::variant<Packet4, Packet6> packet;
    bool bulk = false;
    Bytes server_identifier;  ///< for the answers: an IPv4 address, or a DUID
    /// Nothing: it is refused, and `refusal` is the answer.
    std::optional<LeaseSearch> search;
    QueryAnswer refusal;
    /// Only leases that were given, renewed or ended then (RFC 6926 §8.2).
    DatabaseTime changed_from, changed_to = DatabaseTime::never();
    /// Where the answer goes. Over TCP the connection knows.
    Ip destination;
    std::uint16_t destination_port = 0;
};

/// A message of this type asks for leases; `type` as Peek has it.
bool is_lease_query(Family family, std::uint8_t type);
bool may_ask(const LeaseQueryConfig& config, const Ip& requester);

/// `bulk`: it came over TCP, from arrival.source. Error: it is discarded. The kind says why:
/// Dropped, its sender may not ask; NotForUs, it names another server; Malformed.
std::expected<LeaseQuery, Event> read_lease_query(ByteView wire, const Arrival& arrival, bool bulk,
                                                  std::shared_ptr<const Config> config,
                                                  const ServerIdentifiers& identifiers);

/// What is to be looked for behind the first search: RFC 5007 §4.1.2.2, who asks for an address
/// hears of all leases that its client has on the link.
std::optional<LeaseSearch> further_search(const LeaseQuery& query, const FoundLeases& found);

/// Over UDP one message. In bulk as many as it takes, perhaps none for a page but the last.
std::vector<QueryAnswer> answers_to(const LeaseQuery& query, const FoundLeases& found);
/// In bulk: QueryTerminated, the last message if a query cannot go on. `first` as in FoundLeases.
QueryAnswer broken_off(const LeaseQuery& query, bool first, std::string_view why);

}  // namespace leasehold
