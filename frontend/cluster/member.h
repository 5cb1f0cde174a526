#pragma once
// Who is in the cluster, as gossip tells it. A member is known by its name; its incarnation starts
// at the database's time of its start and grows when it speaks for itself, so that a restarted
// frontend outranks what was said of it before (SWIM, section 4.2).

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/ip.h"
#include "domain/high_availability.h"

namespace leasehold {

/// Where a frontend listens for gossip (UDP).
struct Endpoint {
    Ip address;
    std::uint16_t port = 0;
    /// "192.0.2.1:7946", "[2001:db8::1]:7946"
    std::string text() const;
    auto operator<=>(const Endpoint&) const = default;
};

/// Numbers on the wire: only append.
enum class MemberState : std::uint8_t {
    Alive = 1,
    Suspect = 2,  ///< did not answer a probe: not counted on, but may still refute
    Dead = 3,
    Left = 4,  ///< said that it leaves: not a failure
};

/// A name in few octets: any two that meet in a configuration differ, or cost a packet.
std::uint32_t name_hash(std::string_view name);

/// What a frontend says of itself in one relationship (`high-availability`).
struct MemberPart {
    std::uint32_t relationship = 0;  ///< name_hash() of its primary; 0: there is no such block
    std::uint32_t name = 0;          ///< name_hash() of this-server-name there
    HaState state = HaState::Waiting;
    std::uint32_t maintains = 0;  ///< name_hash() of the partner that is to be in maintenance
    bool operator==(const MemberPart&) const = default;
};

inline constexpr std::size_t kMemberPartsMax = 8, kMemberVersionMax = 24;

/// The part of a report that only frontends with config-control send.
struct MemberRevision {
    std::uint32_t tags = 0;  ///< a hash of the server tags of both families; 0: there is no tag
    std::uint64_t number = 0;
    bool operator==(const MemberRevision&) const = default;
};

/// What a frontend says of itself besides that it lives and serves: for people, tools, and the
/// states of high availability. Frontends of an earlier release say nothing of it.
struct MemberReport {
    bool database = false;  ///< it has a session, whether it serves or not
    std::uint16_t weight = 100;
    std::uint64_t configuration = 0;   ///< of its hash, the first octets; 0: not told
    std::int32_t clock_offset_ms = 0;  ///< how far its host's clock is ahead of the database's
    std::uint32_t load = 0;            ///< messages answered a second, about
    std::string version;               ///< at most kMemberVersionMax octets
    std::vector<MemberPart> parts;     ///< at most kMemberPartsMax
    bool dhcp6_alone = false;          ///< it serves no DHCPv4: its configuration is another one
    std::optional<MemberRevision> revision = std::nullopt;
    /// It misses an interface, so Member::serving is false, but it gives out leases on the others.
    bool serves_partly = false;
    bool operator==(const MemberReport&) const = default;

    /// nullptr: it has no part in it.
    const MemberPart* part(std::uint32_t relationship) const;
};

struct Member {
    std::string name;  ///< 1 to kMemberNameMax octets
    Endpoint endpoint;
    std::uint64_t incarnation = 0;
    MemberState state = MemberState::Alive;
    /// It has a session with the database and is not disabled: it can lease addresses.
    bool serving = false;
    MemberReport report = {};
    bool operator==(const Member&) const = default;

    bool gives_leases() const { return serving || report.serves_partly; }
};

inline constexpr std::size_t kMemberNameMax = 255;

/// "a, b, c", or the first five names and the number of the others.
std::string some_names(std::span<const std::string> names);

/// True if both follow the configuration database, and serve different revisions.
bool revisions_differ(const Member& one, const Member& other);
/// True after ha-maintenance-start, in any of its relationships.
bool is_in_maintenance(const Member& member);
/// True if no member but `self` is alive.
bool is_alone(const Member& self, std::span<const Member> members);

/// What changed in the view of one frontend: for its log, its counters, and its election.
struct MemberEvent {
    enum class Kind : std::uint8_t {
        Joined,  ///< heard of for the first time, or back from Suspect, Dead or Left
        Suspected,
        Died,
        Left,
        ServingChanged,  ///< it lost its database, or has it again
        /// Somebody at `other` uses this frontend's own name.
        NameConflict,
        ReportChanged,  ///< what it says of itself, besides whether it serves
    };
    Kind kind = Kind::Joined;
    Member member;
    Endpoint other;
    bool operator==(const MemberEvent&) const = default;
};

}  // namespace leasehold
