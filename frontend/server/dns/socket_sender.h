#pragma once
// The DnsSender with real sockets. Its thread alternates between wait() and collect().

#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "server/dns/exchange.h"
#include "server/dns/gss_keys.h"
#include "server/dns/kea_channel.h"

namespace leasehold {

/// Each update has a socket of its own, for an unpredictable port. Beyond this many, updates wait
/// for their turn, and their timeout starts then.
inline constexpr std::size_t kDnsExchangesMax = 128;

class SocketDnsSender final : public DnsSender {
  public:
    /// `keys` must outlive this object. Only servers with GSS-TSIG need it.
    explicit SocketDnsSender(std::function<MonotonicTime()> clock, const GssKeys* keys = nullptr)
        : clock_(std::move(clock)), keys_(keys) {}

    bool awaits_key(const DnsServer& server) const override;
    void send(std::uint64_t id, const DnsUpdate& update, const DnsServer& server,
              Duration timeout) override;
    void send(std::uint64_t id, const NameChange& change, const DhcpDdnsClient& to) override;
    void cancel_all() override;

    /// Blocks until collect() has work, `waker` is readable, or `deadline` has come.
    void wait(int waker, MonotonicTime deadline) const;
    /// Reads answers and retransmits requests. Returns the replies that are ready.
    std::vector<DnsReply> collect();
    /// Call it before the thread blocks, so that others can use the GSS-TSIG keys meanwhile. It
    /// waits briefly for the updates that have a turn, and returns as collect() does. No further
    /// update takes a turn until resume().
    std::vector<DnsReply> suspend();
    void resume();
    /// Returns and resets the sum of DnsExchange::ignored() over the exchanges that have ended.
    std::uint64_t take_ignored() { return std::exchange(ignored_, 0); }

  private:
    struct Waiting {
        std::uint64_t id = 0;
        DnsUpdate update;
        DnsServer server;
        Duration timeout;
    };
    struct Running {
        std::uint64_t id = 0;
        DnsExchange exchange;
        std::shared_ptr<const GssServer> gss;
        SharedSigner signer;
    };
    /// The updates for one server with GSS-TSIG, which take turns with the other users of its key.
    struct GssLane {
        std::deque<Waiting> waiting;
        std::unique_ptr<KeyTurn> turn;
        std::optional<std::uint64_t> running_id;  ///< of the update that has the turn
        MonotonicTime started_at;                 ///< of that update
    };
    void start(const Waiting& update);
    void start_waiting();
    void advance(GssLane& lane);

    const std::function<MonotonicTime()> clock_;
    const GssKeys* keys_;
    std::uint64_t ignored_ = 0;
    bool is_suspended_ = false;
    std::deque<Waiting> waiting_;
    std::list<Running> running_;
    Waker turn_waker_;
    std::map<std::string, GssLane> lanes_;  ///< by GssServer::id
    std::list<KeaDdnsChannel> channels_;    ///< more than one only just after a reload
};

}  // namespace leasehold
