#include "events/radius/radius_names.h"

#include <algorithm>

#include "domain/v4/reserved.h"

namespace leasehold {

std::string radius_name_of(const HostIdentifier& identifier, Family family,
                           const RadiusSettings& settings) {
    ByteView bytes = identifier.value;
    if (identifier.type == IdentifierType::HwAddress) {
        return to_hex(bytes, settings.canonical_mac_address ? '-' : ':');
    }
    const bool is_client_id = identifier.type == IdentifierType::ClientId;
    const auto duid =
        is_client_id && settings.extracts_duid ? duid_of(identifier.value) : std::nullopt;
    if (duid) bytes = *duid;
    // flex_id puts the type 0 before its value: one byte in a client identifier, two in a DUID.
    const std::size_t zeros = family == Family::V4 ? 1 : 2;
    const bool may_have_zeros =
        family == Family::V4 ? is_client_id && !duid : identifier.type == IdentifierType::Duid;
    if (settings.pops_zeros && may_have_zeros && bytes.size() > zeros &&
        equal(bytes.first(zeros), Bytes(zeros))) {
        bytes = bytes.subspan(zeros);
    }
    const auto is_printable = [](std::uint8_t byte) { return byte >= ' ' && byte <= '~'; };
    const bool is_text = settings.prefers_text && std::ranges::all_of(bytes, is_printable);
    return is_text ? to_string(bytes) : to_hex(bytes, ':');
}

void add_radius_text(RadiusAttributes& attributes, std::uint8_t type, std::string_view text) {
    if (text.empty()) return;
    attributes.push_back({type, to_bytes(as_bytes(text.substr(0, kRadiusValueSizeMax)))});
}

}  // namespace leasehold
