#include "cluster/gossip_seal.h"

#include <algorithm>

#include "base/check.h"

namespace leasehold {

namespace {

/// Datagrams of a sender that overtake each other are few; it sends some ten a second at most.
constexpr std::size_t kWindow = 128;
// "LHG", version, type, stamp, a name of one octet, count and mac.
constexpr std::size_t kDatagramMin = 3 + 1 + 1 + 8 + 2 + 1 + kGossipMacSize;

/// True after a silence, and after the database's clock was set back.
bool far_apart(DatabaseTime one, DatabaseTime other) {
    return one - other > kGossipAgeMax || other - one > kGossipAgeMax;
}

/// False if the stamp was seen, or is below a full window.
bool take(std::vector<DatabaseTime>& stamps, DatabaseTime stamp) {
    const auto at = std::lower_bound(stamps.begin(), stamps.end(), stamp);
    if (at != stamps.end() && *at == stamp) return false;
    if (at == stamps.begin() && stamps.size() >= kWindow) return false;
    stamps.insert(at, stamp);
    if (stamps.size() > kWindow) stamps.erase(stamps.begin());
    return true;
}

}  // namespace

GossipSeal::GossipSeal(const std::vector<Bytes>& keys) { replace_keys(keys, DatabaseTime{}); }
GossipSeal::~GossipSeal() = default;
GossipSeal::GossipSeal(GossipSeal&&) noexcept = default;
GossipSeal& GossipSeal::operator=(GossipSeal&&) noexcept = default;

void GossipSeal::replace_keys(const std::vector<Bytes>& keys, DatabaseTime now) {
    check(!keys.empty(), "gossip needs a key");
    const Bytes used = keys_.empty() ? Bytes() : keys_[sealing_].text;
    for (Key& before : keys_) {
        if (std::ranges::find(keys, before.text) != keys.end()) continue;
        before.retired = now;
        retired_.push_back(std::move(before));
    }
    keys_.clear();
    for (const Bytes& key : keys) {
        check(key.size() >= kGossipKeyMin, "a gossip key has at least 16 octets");
        keys_.push_back({key, std::make_unique<Hmac>(key), {}});
    }
    const auto place = std::ranges::find(keys_, used, &Key::text) - keys_.begin();
    sealing_ = std::min(static_cast<std::size_t>(place), keys_.size() - 1);
}

Bytes GossipSeal::seal(const GossipMessage& message, DatabaseTime now) {
    last_stamp_ = std::max(now, last_stamp_ + Duration{1});
    Bytes out = encode_gossip(message, last_stamp_);
    const Hmac::Digest mac = keys_[sealing_].mac->of({out});
    out.insert(out.end(), mac.begin(), mac.end());
    return out;
}

bool GossipSeal::authentic(ByteView datagram, DatabaseTime now) {
    const ByteView payload = datagram.first(datagram.size() - kGossipMacSize);
    const ByteView mac = datagram.last(kGossipMacSize);
    const auto fits = [&](const Key& key) { return key.mac->verifies({payload}, mac); };
    const auto found = std::ranges::find_if(keys_, fits);
    if (found != keys_.end()) {
        sealing_ = std::min(sealing_, static_cast<std::size_t>(found - keys_.begin()));
        return true;
    }
    std::erase_if(retired_, [now](const Key& key) { return far_apart(key.retired, now); });
    return std::ranges::any_of(retired_, fits);
}

GossipSeal::Window* GossipSeal::window_of(const WindowKey& key, DatabaseTime now) {
    const auto known = windows_.find(key);
    if (known != windows_.end()) return &known->second;
    const auto idle = [now](const auto& entry) { return far_apart(entry.second.heard, now); };
    if (windows_.size() >= kGossipSendersMax) std::erase_if(windows_, idle);
    return windows_.size() >= kGossipSendersMax ? nullptr : &windows_[key];
}

std::expected<GossipMessage, GossipRefusal> GossipSeal::open(ByteView datagram, DatabaseTime now) {
    const auto refused = [](GossipRefusal why) { return std::unexpected<GossipRefusal>(why); };
    if (datagram.size() < kDatagramMin || datagram.size() > kGossipDatagramMax ||
        !equal(datagram.first(3), as_bytes("LHG")))
        return refused(GossipRefusal::Malformed);
    if (!authentic(datagram, now)) return refused(GossipRefusal::WrongKey);
    Result<StampedGossip> gossip = decode_gossip(datagram.first(datagram.size() - kGossipMacSize));
    if (!gossip) return refused(GossipRefusal::Malformed);
    if (now - gossip->stamp > kGossipAgeMax) return refused(GossipRefusal::Replayed);
    const bool from_the_future = gossip->stamp - now > kGossipAgeMax;
    Window* window = window_of({gossip->message.sender, from_the_future}, now);
    if (!window) return refused(GossipRefusal::Replayed);
    if (far_apart(window->heard, now)) window->stamps.clear();
    if (!take(window->stamps, gossip->stamp)) return refused(GossipRefusal::Replayed);
    window->heard = now;
    return std::move(gossip->message);
}

}  // namespace leasehold
