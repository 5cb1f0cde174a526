#pragma once
// Spells a client's identifiers in RADIUS attributes, as Kea does. Pure.

#include <string>

#include "domain/hooks/radius_settings.h"

namespace leasehold {

/// The User-Name for an identifier, by canonical-mac-address, extract-duid, client-id-pop0 and
/// client-id-printable. It is empty if the identifier is, and may be too long for an attribute.
std::string radius_name_of(const HostIdentifier& identifier, Family family,
                           const RadiusSettings& settings);

/// Appends the attribute unless its text is empty. A text that is too long is cut.
void add_radius_text(RadiusAttributes& attributes, std::uint8_t type, std::string_view text);

}  // namespace leasehold
