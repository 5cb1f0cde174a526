#pragma once
// A node of the tree read as the value that its keyword wants. A quoted scalar is a text and
// nothing else, so that "valid-lifetime": "4000" is noticed.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "base/ip.h"
#include "base/result.h"
#include "config/document/tree.h"

namespace leasehold {

/// nullopt: not an integer of at most 64 bits.
std::optional<std::int64_t> integer_of(const ConfigNode& node);
std::optional<double> real_of(const ConfigNode& node);
std::optional<bool> boolean_of(const ConfigNode& node);
/// YAML takes an unquoted word for a text; JSON does not.
bool is_text(const ConfigNode& node, bool json);
/// Of a longer text messages show the first octets only.
constexpr std::size_t kShownMax = 60;
/// For messages: what stands there, "the text '4000'", "a list".
std::string describe(const ConfigNode& node);
/// The first address of the network of this length that has the address.
Ip first_of_network(const Ip& address, std::uint8_t length);
/// network = address "/" length, with blanks anywhere. As in Kea, any address of a network names
/// it.
Result<Prefix> network_of(const std::string& typed);
/// The address that such a text names its network by.
Result<Ip> written_address_of(const std::string& typed);
/// pool = address "-" address | prefix, with blanks anywhere. As in Kea, a prefix begins with its
/// first address: 192.0.2.100/24 may be meant as one address or as all of the network.
Result<IpRange> pool_range(const std::string& typed);
bool equal_ignoring_case(std::string_view left, std::string_view right);

}  // namespace leasehold
