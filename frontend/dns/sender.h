#pragma once
// The keeper's way to the network. server/dns implements it with sockets, and the simulator with a
// model of a zone. The keeper's thread makes all calls, and no call blocks.

#include <cstdint>
#include <string>

#include "base/time.h"
#include "dns/message.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {

/// The end of one send(). The owner of the sender passes it to DnsKeeper::take().
struct DnsReply {
    enum class Kind : std::uint8_t {
        Answered,     ///< an answer came, and its signature is right if the server has a key
        Unreachable,  ///< no answer came in time, or the network reported an error
        BadKey,       ///< the server rejected our signature, or its own was missing or wrong
    };

    std::uint64_t id = 0;
    Kind kind = Kind::Answered;
    DnsCode code = DnsCode::NoError;  ///< with BadKey, that of the unverified answer, if any
    std::string error = {};  ///< unless Answered: the cause and the remedy, without any secret
};

class DnsSender {
  public:
    virtual ~DnsSender() = default;

    /// True for a short time while the first key for this server is negotiated. An update would
    /// fail, so it should wait.
    virtual bool awaits_key(const DnsServer& /*server*/) const { return false; }
    /// Sends an update to one server. It is sent again after `timeout`, and once more after twice
    /// that time. Exactly one DnsReply with this id follows, normally within seven times
    /// `timeout`. It takes longer if the update has to queue, or if the thread is blocked
    /// meanwhile.
    virtual void send(std::uint64_t id, const DnsUpdate& update, const DnsServer& server,
                      Duration timeout) = 0;
    /// Sends a request to kea-dhcp-ddns, which never answers. The reply is Unreachable if the
    /// network reports an error within 100 ms, and Answered after that time. This also paces the
    /// requests, so that its queue does not overflow.
    virtual void send(std::uint64_t id, const NameChange& change, const DhcpDdnsClient& to) = 0;
    /// Abandons everything that is under way: nothing more is sent, and no replies follow.
    virtual void cancel_all() = 0;
};

}  // namespace leasehold
