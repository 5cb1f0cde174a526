#include "cluster/member.h"

#include <algorithm>

#include "base/hash.h"
#include "base/text.h"

namespace leasehold {

std::uint32_t name_hash(std::string_view name) {
    return static_cast<std::uint32_t>(hash64(as_bytes(name), HashSeed::Name));
}

const MemberPart* MemberReport::part(std::uint32_t relationship) const {
    const auto found = std::ranges::find(parts, relationship, &MemberPart::relationship);
    return found == parts.end() ? nullptr : &*found;
}

std::string Endpoint::text() const {
    const std::string host = address.is_v4() ? address.text() : "[" + address.text() + "]";
    return host + ":" + std::to_string(port);
}

std::string some_names(std::span<const std::string> names) {
    const std::size_t shown = std::min<std::size_t>(names.size(), 5);
    std::string text = join(names.first(shown), ", ");
    if (shown < names.size()) text += " and " + std::to_string(names.size() - shown) + " more";
    return text;
}

bool revisions_differ(const Member& one, const Member& other) {
    const auto &its = one.report.revision, &others = other.report.revision;
    return its && others && its->number != others->number;
}

bool is_in_maintenance(const Member& member) {
    return std::ranges::contains(member.report.parts, HaState::InMaintenance, &MemberPart::state);
}

bool is_alone(const Member& self, std::span<const Member> members) {
    return std::ranges::none_of(members, [&](const Member& member) {
        return member.state == MemberState::Alive && member.name != self.name;
    });
}

}  // namespace leasehold
