#include "config/objects/names.h"

#include "codec/option_value.h"
#include "config/document/section.h"
#include "domain/option_schema.h"

namespace leasehold {

std::string OptionObjectNames::space_of(const ConfigNode& entry) const {
    const std::string_view space = entry.text_at("space");
    return space.empty() ? numbered("dhcp", family_) : std::string(space);
}

void OptionObjectNames::define(const ConfigNode& definition) {
    codes_[{space_of(definition), std::string(definition.text_at("name"))}] =
        definition.text_at("code");
}

std::string OptionObjectNames::name_of(const ConfigNode& entry) const {
    const std::string space = space_of(entry), name(entry.text_at("name"));
    if (entry.has("code")) return space + "." + std::string(entry.text_at("code"));
    if (const auto own = codes_.find({space, name}); own != codes_.end()) {
        return space + "." + own->second;
    }
    const auto standard = OptionSchema({}, nullptr, family_).find(space, name);
    return space + "." + (standard ? std::to_string(standard->code) : name);
}

std::string reservations_prefix(std::uint32_t subnet_id) { return std::to_string(subnet_id) + "/"; }

ObjectKey reservation_key(Family family, std::uint32_t subnet_id,
                          const HostIdentifier& identifier) {
    return {family, ObjectKind::Reservation, reservations_prefix(subnet_id) + identifier.text()};
}

ObjectKey reservation_key(Family family, std::uint32_t subnet_id, const ConfigNode& entry) {
    using enum IdentifierType;
    for (const IdentifierType type : {HwAddress, Duid, CircuitId, ClientId, FlexId}) {
        const ConfigNode* text = entry.find(name_of(type));
        if (text == nullptr) continue;
        return reservation_key(family, subnet_id,
                               HostIdentifier{type, option_from_hex(text->text).value_or(Bytes())});
    }
    return reservation_key(family, subnet_id, HostIdentifier{});
}

}  // namespace leasehold
