#include "cluster/gossip_codec.h"

#include <bit>

#include "base/check.h"

namespace leasehold {

namespace {

constexpr std::uint8_t kVersion = 1;
constexpr std::uint8_t kServing = 1, kDatabase = 1, kDhcp6Alone = 2, kServesPartly = 4;
constexpr std::size_t kPartSize = 4 + 4 + 1 + 4, kRevisionSize = 4 + 8;
// "LHG", version, type, stamp, count and mac.
constexpr std::size_t kFixedSize = 3 + 1 + 1 + 8 + 1 + kGossipMacSize;

bool is_name(ByteView bytes) {
    return !bytes.empty() && bytes.size() <= kMemberNameMax && is_storable_text(to_string(bytes));
}

std::size_t size_of(const std::string& name) { return 1 + name.size(); }
std::size_t size_of(const Endpoint& endpoint) { return 1 + endpoint.address.bytes().size() + 2; }

std::size_t body_size(const GossipMessage& message) {
    switch (message.type) {
        case GossipType::Ping:
            return 8 + size_of(message.target);
        case GossipType::Ack:
            return 8;
        case GossipType::PingRequest:
            return 8 + size_of(message.target) + size_of(message.target_endpoint);
        default:
            return 0;
    }
}

bool has_nonce(GossipType type) {
    return type == GossipType::Ping || type == GossipType::Ack || type == GossipType::PingRequest;
}
bool has_target(GossipType type) {
    return type == GossipType::Ping || type == GossipType::PingRequest;
}

void write_name(Writer& out, const std::string& name) {
    check(is_name(as_bytes(name)), "a member's name is 1 to 255 octets of UTF-8");
    out.u8(static_cast<std::uint8_t>(name.size()));
    out.bytes(as_bytes(name));
}

void write_endpoint(Writer& out, const Endpoint& endpoint) {
    out.u8(endpoint.address.is_v4() ? 4 : 6);
    out.bytes(endpoint.address.bytes());
    out.u16(endpoint.port);
}

void write_update(Writer& out, const Member& update) {
    out.u8(static_cast<std::uint8_t>(update.state));
    out.u8(update.serving ? kServing : 0);
    out.u64(update.incarnation);
    write_name(out, update.name);
    write_endpoint(out, update.endpoint);
}

std::size_t size_of(const MemberReport& report) {
    return 1 + 1 + 2 + 8 + 4 + 4 + 1 + report.version.size() + 1 + report.parts.size() * kPartSize +
           (report.revision ? kRevisionSize : 0);
}

void write_report(Writer& out, const MemberReport& report) {
    check(report.version.size() <= kMemberVersionMax && report.parts.size() <= kMemberPartsMax,
          "a report has room in every datagram");
    out.u8(static_cast<std::uint8_t>(size_of(report) - 1));
    out.u8(static_cast<std::uint8_t>((report.database ? kDatabase : 0) |
                                     (report.dhcp6_alone ? kDhcp6Alone : 0) |
                                     (report.serves_partly ? kServesPartly : 0)));
    out.u16(report.weight);
    out.u64(report.configuration);
    out.u32(static_cast<std::uint32_t>(report.clock_offset_ms));
    out.u32(report.load);
    out.u8(static_cast<std::uint8_t>(report.version.size()));
    out.bytes(as_bytes(report.version));
    out.u8(static_cast<std::uint8_t>(report.parts.size()));
    for (const MemberPart& part : report.parts) {
        out.u32(part.relationship);
        out.u32(part.name);
        out.u8(static_cast<std::uint8_t>(part.state));
        out.u32(part.maintains);
    }
    if (!report.revision) return;
    out.u32(report.revision->tags);
    out.u64(report.revision->number);
}

void write_trace(Writer& out, const ClientTrace& trace) {
    out.u8(static_cast<std::uint8_t>(trace.client.type));
    out.u8(static_cast<std::uint8_t>(trace.client.value.size()));
    out.bytes(trace.client.value);
    out.u64(trace.order);
    out.u16(trace.seconds_left);
    out.u8(trace.ended ? 1 : 0);
}

enum class Extra : std::uint8_t {
    Sightings = 1,
    SubnetsWanted = 2,
    Subnets = 3,
    Condition = 4,
    Claims = 5,
    RecentAnswers = 6
};

Bytes encode_claims(std::span<const AddressClaim> claims) {
    Writer out;
    for (const AddressClaim& claim : claims) {
        out.u8(static_cast<std::uint8_t>(claim.address.bytes().size()));
        out.bytes(claim.address.bytes());
        out.u8(static_cast<std::uint8_t>(claim.fitness));
        out.u8(static_cast<std::uint8_t>(claim.hold));
    }
    return out.take();
}

std::optional<std::vector<AddressClaim>> read_claims(Reader in) {
    std::vector<AddressClaim> claims;
    while (in.remaining() > 0) {
        const auto address = Ip::from_bytes(in.bytes(in.u8()));
        const auto fitness = std::min(static_cast<Fitness>(in.u8()), Fitness::Well);
        const auto hold = std::min(static_cast<AddressHold>(in.u8()), AddressHold::Holding);
        if (!address || !in.ok()) return std::nullopt;
        claims.push_back({*address, fitness, hold});
    }
    return claims;
}

Bytes encode_extras(const GossipMessage& message) {
    Writer out;
    const auto begin = [&](Extra kind, std::size_t length) {
        out.u8(static_cast<std::uint8_t>(kind));
        out.u16(static_cast<std::uint16_t>(length));
    };
    if (!message.sightings.empty()) begin(Extra::Sightings, message.sightings.size() * (8 + 2 + 1));
    for (const Sighting& sighting : message.sightings) {
        out.u64(sighting.message);
        out.u16(sighting.age_ms);
        out.u8(sighting.is_answer ? 1 : 0);
    }
    if (const auto& place = message.subnets_wanted) {
        begin(Extra::SubnetsWanted, 8 + 4);
        out.u64(place->configuration);
        out.u32(place->first);
    }
    if (const auto& page = message.subnets) {
        begin(Extra::Subnets, 8 + 4 + 4 + page->keys.size() * 8);
        out.u64(page->place.configuration);
        out.u32(page->place.first);
        out.u32(page->total);
        for (const std::uint64_t key : page->keys) out.u64(key);
    }
    if (const auto& condition = message.condition) {
        std::size_t length = 8 + 8;
        for (const Trouble& trouble : condition->troubles) length += encoded_size(trouble);
        begin(Extra::Condition, length);
        out.u64(static_cast<std::uint64_t>(condition->epoch.number));
        out.u64(static_cast<std::uint64_t>(condition->epoch.began_at.us));
        for (const Trouble& trouble : condition->troubles) {
            out.u8(static_cast<std::uint8_t>(trouble.part));
            out.u8(static_cast<std::uint8_t>(trouble.level));
            out.u16(static_cast<std::uint16_t>(trouble.text.size()));
            out.bytes(as_bytes(trouble.text));
        }
    }
    if (message.claims) {
        const Bytes claims = encode_claims(*message.claims);
        begin(Extra::Claims, claims.size());
        out.bytes(claims);
    }
    if (message.recent_answers) {
        begin(Extra::RecentAnswers, 8);
        out.u64(std::bit_cast<std::uint64_t>(*message.recent_answers));
    }
    return out.take();
}

/// A part of a later release becomes Other, and its level Impaired.
std::optional<MemberCondition> read_condition(Reader in) {
    MemberCondition condition;
    condition.epoch.number = static_cast<std::int64_t>(in.u64());
    condition.epoch.began_at.us = static_cast<std::int64_t>(in.u64());
    while (in.ok() && in.remaining() > 0) {
        Trouble& trouble = condition.troubles.emplace_back();
        const std::uint8_t part = in.u8();
        if (part < std::size(kTroubleParts)) trouble.part = static_cast<TroublePart>(part);
        if (static_cast<HealthLevel>(in.u8()) == HealthLevel::Down)
            trouble.level = HealthLevel::Down;
        trouble.text = to_string(in.bytes(in.u16()));
        if (!is_storable_text(trouble.text)) in.fail();
    }
    return in.ok() ? std::optional(condition) : std::nullopt;
}

/// Skips an extra that is unknown or breaks off.
void read_extras(Reader all, GossipMessage& message) {
    while (all.ok() && all.remaining() > 0) {
        const auto kind = static_cast<Extra>(all.u8());
        Reader in(all.bytes(all.u16()));
        if (kind == Extra::Condition) message.condition = read_condition(in);
        if (kind == Extra::Claims) message.claims = read_claims(in);
        if (kind == Extra::RecentAnswers) {
            const auto count = std::bit_cast<double>(in.u64());
            if (in.ok() && count >= 0 && count < 1e18) message.recent_answers = count;
        }
        while (kind == Extra::Sightings && in.remaining() >= 8 + 2 + 1) {
            message.sightings.push_back({in.u64(), in.u16(), in.u8() != 0});
        }
        const SubnetPlace place{in.u64(), in.u32()};
        if (kind == Extra::SubnetsWanted && in.ok()) message.subnets_wanted = place;
        if (kind != Extra::Subnets || in.remaining() < 4 || !in.ok()) continue;
        message.subnets = SubnetPage{place, in.u32(), {}};
        while (in.remaining() >= 8) message.subnets->keys.push_back(in.u64());
    }
}

/// None, if they break off: what stands there is another release's.
std::vector<ClientTrace> read_traces(Reader& in) {
    std::vector<ClientTrace> traces;
    for (std::size_t left = in.u8(); left > 0 && in.ok(); --left) {
        ClientTrace trace;
        const std::uint8_t type = in.u8();
        trace.client = {static_cast<IdentifierType>(type), to_bytes(in.bytes(in.u8()))};
        trace.order = in.u64();
        trace.seconds_left = in.u16();
        trace.ended = in.u8() != 0;
        if (type <= static_cast<std::uint8_t>(IdentifierType::FlexId)) traces.push_back(trace);
    }
    return in.ok() ? traces : std::vector<ClientTrace>();
}

/// Reads on after an error (the Reader's sticks) and remembers the first thing that was wrong.
class Decoder {
  public:
    explicit Decoder(ByteView payload) : size_(payload.size()), in_(payload) {}

    Result<StampedGossip> run() {
        StampedGossip out;
        GossipMessage& message = out.message;
        if (to_string(in_.bytes(3)) != "LHG") wrong("\"LHG\"");
        if (in_.u8() != kVersion) wrong("version 1");
        const std::uint8_t type = in_.u8();
        if (type < 1 || type > 6) wrong("a type from 1 to 6");
        message.type = static_cast<GossipType>(type);
        const std::uint64_t stamp = in_.u64();
        if (stamp >> 63) wrong("a stamp below 2^63");
        out.stamp.us = static_cast<std::int64_t>(stamp);
        message.sender = name();
        if (has_nonce(message.type)) message.nonce = in_.u64();
        if (has_target(message.type)) message.target = name();
        if (message.type == GossipType::PingRequest) message.target_endpoint = endpoint();
        const std::size_t count = in_.u8();
        for (std::size_t i = 0; i < count && in_.ok(); ++i) message.updates.push_back(update());
        if (in_.remaining() > 0) {
            for (Member& member : message.updates) member.report = report();
        }
        Reader rest = in_;  // no error in what follows refuses the datagram
        if (rest.remaining() > 0) message.traces = read_traces(rest);
        read_extras(rest, message);
        if (!in_.ok() && expected_.empty()) expected_ = "more octets";
        if (expected_.empty()) return out;
        return fail("gossip: expected " + expected_ + " before octet " + std::to_string(at_) +
                    " of " + std::to_string(size_));
    }

  private:
    void wrong(std::string expected) {
        if (!expected_.empty()) return;
        at_ = size_ - in_.remaining();
        expected_ = in_.ok() ? std::move(expected) : "more octets";
        in_.fail();
    }

    std::string name() {
        const ByteView bytes = in_.bytes(in_.u8());
        if (!is_name(bytes)) wrong("a name of 1 to 255 octets of UTF-8");
        return to_string(bytes);
    }

    Endpoint endpoint() {
        const std::uint8_t family = in_.u8();
        if (family != 4 && family != 6) wrong("an address family, 4 or 6");
        const ByteView address = in_.bytes(family == 4 ? 4 : 16);
        Endpoint out;
        if (const Result<Ip> ip = Ip::from_bytes(address)) out.address = *ip;
        out.port = in_.u16();
        return out;
    }

    Member update() {
        Member out;
        const std::uint8_t state = in_.u8();
        if (state < 1 || state > 4) wrong("a state from 1 to 4");
        out.state = static_cast<MemberState>(state);
        out.serving = (in_.u8() & kServing) != 0;
        out.incarnation = in_.u64();
        out.name = name();
        out.endpoint = endpoint();
        return out;
    }

    /// What it does not hold has not been said.
    MemberReport report() {
        Reader in(in_.bytes(in_.u8()));
        MemberReport out;
        const std::uint8_t flags = in.u8();
        out.database = (flags & kDatabase) != 0;
        out.dhcp6_alone = (flags & kDhcp6Alone) != 0;
        out.serves_partly = (flags & kServesPartly) != 0;
        out.weight = in.u16();
        out.configuration = in.u64();
        out.clock_offset_ms = static_cast<std::int32_t>(in.u32());
        out.load = in.u32();
        out.version = to_string(in.bytes(in.u8()));
        const std::size_t count = in.u8();
        if (!in.ok() || count > kMemberPartsMax || out.version.size() > kMemberVersionMax ||
            !is_storable_text(out.version)) {
            wrong("a report");
            return {};
        }
        for (std::size_t i = 0; i < count; ++i) {
            MemberPart part{in.u32(), in.u32()};
            const std::uint8_t state = in.u8();
            part.maintains = in.u32();
            if (!in.ok()) wrong("a report");
            // A state of a later release: whoever is in it is not counted on.
            part.state =
                state >= 1 && state <= kHaStates ? static_cast<HaState>(state) : HaState::Waiting;
            out.parts.push_back(part);
        }
        if (in.ok() && in.remaining() >= kRevisionSize) {
            out.revision = MemberRevision{in.u32(), in.u64()};
        }
        return out;
    }

    std::size_t size_;
    std::size_t at_ = size_;
    Reader in_;
    std::string expected_;
};

}  // namespace

Bytes encode_gossip(const GossipMessage& message, DatabaseTime stamp) {
    check(message.updates.size() <= kUpdatesMax, "at most 255 updates in a datagram");
    check(stamp.us >= 0, "a stamp is not before 1970");
    Writer out;
    out.reserve(kGossipDatagramMax);
    out.bytes(as_bytes("LHG"));
    out.u8(kVersion);
    out.u8(static_cast<std::uint8_t>(message.type));
    out.u64(static_cast<std::uint64_t>(stamp.us));
    write_name(out, message.sender);
    if (has_nonce(message.type)) out.u64(message.nonce);
    if (has_target(message.type)) write_name(out, message.target);
    if (message.type == GossipType::PingRequest) write_endpoint(out, message.target_endpoint);
    out.u8(static_cast<std::uint8_t>(message.updates.size()));
    for (const Member& update : message.updates) write_update(out, update);
    for (const Member& update : message.updates) write_report(out, update.report);
    const Bytes extras = encode_extras(message);
    if (!message.traces.empty() || !extras.empty()) {
        out.u8(static_cast<std::uint8_t>(message.traces.size()));
    }
    for (const ClientTrace& trace : message.traces) write_trace(out, trace);
    out.bytes(extras);
    check(out.size() + kGossipMacSize <= kGossipDatagramMax, "a datagram fits every MTU");
    return out.take();
}

Result<StampedGossip> decode_gossip(ByteView payload) {
    if (payload.size() + kGossipMacSize > kGossipDatagramMax)
        return fail("gossip: expected at most " +
                    std::to_string(kGossipDatagramMax - kGossipMacSize) + " octets, not " +
                    std::to_string(payload.size()));
    return Decoder(payload).run();
}

std::size_t encoded_size(const Member& update) {
    return 1 + 1 + 8 + size_of(update.name) + size_of(update.endpoint) + size_of(update.report);
}

std::size_t encoded_size(const ClientTrace& trace) {
    return 1 + 1 + trace.client.value.size() + 8 + 2 + 1;
}

std::size_t encoded_size(const Trouble& trouble) { return 1 + 1 + 2 + trouble.text.size(); }

std::size_t room_for_updates(const GossipMessage& message) {
    std::size_t used = kFixedSize + size_of(message.sender) + body_size(message);
    for (const Member& update : message.updates) used += encoded_size(update);
    const std::size_t extras = encode_extras(message).size();
    if (!message.traces.empty() || extras > 0) used += 1 + extras;
    for (const ClientTrace& trace : message.traces) used += encoded_size(trace);
    return used < kGossipDatagramMax ? kGossipDatagramMax - used : 0;
}

}  // namespace leasehold
