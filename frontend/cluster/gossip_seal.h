#pragma once
// Seals and opens gossip datagrams: HMAC-SHA256 (RFC 2104) over everything, a stamp that grows, and
// for each sender a window of the stamps it used, so that a recorded datagram says nothing twice.

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "cluster/gossip_codec.h"
#include "cluster/hmac.h"

namespace leasehold {

/// Why a datagram was not accepted; one counter for each.
enum class GossipRefusal : std::uint8_t {
    Malformed,  ///< too short, too long, not "LHG", another version, or a payload that breaks off
    WrongKey,   ///< the mac fits none of our keys
    Replayed,   ///< this stamp of this sender was seen, or is too old to tell
};

inline constexpr std::size_t kGossipKeyMin = 16;
/// Datagrams older than this are refused, so that a frontend that starts cannot be told old news.
inline constexpr Duration kGossipAgeMax = seconds(60);
/// Windows of senders. Beyond them, a new sender is refused (Replayed) until another was silent for
/// kGossipAgeMax. Only a sender that has the key gets here.
inline constexpr std::size_t kGossipSendersMax = 2000;

/// Seals and opens datagrams of one frontend. One thread.
class GossipSeal {
  public:
    /// The newest first. All of them open; the oldest seals until somebody is heard to use a newer
    /// one, which those may not have yet who were not told of it: so a key can be changed under
    /// way, one frontend after the other. At least one; each of at least kGossipKeyMin octets
    /// (checked).
    explicit GossipSeal(const std::vector<Bytes>& keys);
    ~GossipSeal();
    GossipSeal(GossipSeal&&) noexcept;
    GossipSeal& operator=(GossipSeal&&) noexcept;

    /// A key that is no longer among them opens for another kGossipAgeMax: others may seal with it
    /// until they hear this frontend use a newer one. `now`: as for open().
    void replace_keys(const std::vector<Bytes>& keys, DatabaseTime now);

    /// `now`: the database's time as this frontend reckons it. Stamps grow strictly, whatever `now`
    /// does.
    Bytes seal(const GossipMessage& message, DatabaseTime now);

    /// The message, if it is authentic and new: from this sender no datagram of this stamp was
    /// opened before (a window below the highest one), and it is not older than kGossipAgeMax.
    ///
    /// The database's clock may be set back. A sender goes on with its later stamps, and begins
    /// with earlier ones when it restarts. So stamps from the future (by more than kGossipAgeMax)
    /// are accepted, and have a window of their own. A datagram from the future can therefore be
    /// replayed once, when its time has come. A window starts anew after a silence of
    /// kGossipAgeMax, and if its sender was heard last at a time that is in the future now.
    std::expected<GossipMessage, GossipRefusal> open(ByteView datagram, DatabaseTime now);

  private:
    /// The latest stamps of a sender, ascending, and when the last of them was accepted.
    struct Window {
        std::vector<DatabaseTime> stamps;
        DatabaseTime heard;
    };

    struct Key {
        Bytes text;
        std::unique_ptr<Hmac> mac;
        DatabaseTime retired;  ///< when it was replaced, if it was
    };
    /// A sender's name, and whether the stamps are from the future.
    using WindowKey = std::pair<std::string, bool>;

    bool authentic(ByteView datagram, DatabaseTime now);
    Window* window_of(const WindowKey& key, DatabaseTime now);

    std::vector<Key> keys_;
    std::vector<Key> retired_;
    std::size_t sealing_ = 0;  ///< which of keys_ seals
    DatabaseTime last_stamp_;
    std::map<WindowKey, Window> windows_;
};

}  // namespace leasehold
