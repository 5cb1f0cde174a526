#pragma once
// The parts of `option[N].text` for options that have a format of their own in Kea 3.0.

#include <optional>
#include <string>

#include "domain/expression/options.h"

namespace leasehold {

/// The name at `offset`, which moves behind it, with a final dot and Kea's escapes. Nothing: there
/// is no uncompressed name.
std::optional<std::string> dns_name_text(ByteView data, std::size_t& offset);
std::string upper_case_hex(ByteView data);
/// "type=00061, len=00002", or "type=00003(IA_NA), len=00012" with a `name`. DHCPv4 has three
/// digits.
std::string option_head(Family family, std::uint16_t code, std::size_t length,
                        std::string_view name = {});
/// `hex`, and the data in quotes if it is all printable ASCII.
std::string with_quoted_data(const std::string& hex, ByteView data);
/// The whole text of an option whose type is unknown, or whose data does not fit its type.
std::string untyped_text(Family family, std::uint16_t code, ByteView data);

/// The whole text of an option without sub-options. Nothing: it has no format of its own.
std::optional<std::string> text_in_own_format(Family family, const FoundOption& option);

}  // namespace leasehold
