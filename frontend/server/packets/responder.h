#pragma once
// The life of every packet, on one screen: decode → ask → look_up → decide → commit → encode. One
// Responder belongs to one worker. The only place that releases replies, so promise P2 (nothing is
// acknowledged before it is durable) is kept here or nowhere. Both families go the same rounds,
// each by its own rules.

#include <functional>
#include <memory>
#include <set>
#include <span>
#include <vector>

#include "server/database/shared_pool_view.h"
#include "server/packets/rules4.h"
#include "server/packets/rules6.h"
#include "server/runtime/datagram.h"
#include "server/runtime/shared_value.h"
#include "store/host_store.h"
#include "store/lease_store.h"

namespace leasehold {

/// A monotonic clock; the simulator has its own.
using Clock = std::function<MonotonicTime()>;
/// Sends them, in this order.
using Send = std::function<void(std::span<const Outgoing>)>;

/// Lets a DISCOVER wait until it is known whether anybody replies to a ping to the address; then it
/// comes again as a datagram. False: there is no room. Thread-safe.
using WaitForPing =
    std::function<bool(const Datagram& discover, const Ip& address, const PingCheck& check)>;

/// What is asked of databases for clients.
enum class DatabaseCall : std::uint8_t { Read, Write, ReadReservations };

/// Hears of everything that happens to a packet; the one interface for logs and counters. Called
/// from every worker: implementations are thread-safe.
class Observer {
  public:
    virtual ~Observer() = default;
    virtual void received(const Datagram& datagram) = 0;
    /// The datagram is no DHCP message: `error` says where it breaks.
    virtual void malformed(const Datagram& datagram, const Error& error) = 0;
    virtual void decided(const Request& request, const Event& event) = 0;
    /// `waited`: since the message came.
    virtual void sent(const Request& request, const Reply4& reply, Duration waited) = 0;
    virtual void sent(const Request& request, const Reply6& reply, Duration waited) = 0;
    /// The database refused this exchange's writes for good: counted, logged, dropped.
    virtual void refused(const Request& request, const std::string& why) = 0;
    virtual void store_failed(const Error& error, std::size_t exchanges) = 0;
    virtual void asked(DatabaseCall call, Duration took, bool answered) = 0;
    /// A race for an address was lost; the exchange goes round again.
    virtual void conflict(const Request& request) = 0;
    virtual void batch(std::size_t size) = 0;
    /// Too many wait for pings: the address is offered without one.
    virtual void ping_skipped(const Request& request, const Ip& address) = 0;

    // On the way there, for who follows one client.
    /// Its subnet, classes and reservation are known.
    virtual void understood(const Request&) {}
    /// What the database says of each grant is known, and the next thing is a decision.
    virtual void looked_up(const Request&, std::span<const Grant>) {}
    /// The answer waits for a ping to this address.
    virtual void pinging(const Request&, const Ip&) {}
    /// These are durable.
    virtual void committed(const Request&, const Writes&) {}
    /// One of those that store_failed() counts.
    virtual void unserved(const Request&, const Error&) {}
};

/// How long an offered address is kept from other clients.
inline constexpr Duration kOfferHold = seconds(10);

/// Rounds of look_up → decide → commit before an exchange is given up.
inline constexpr unsigned kAttemptsMax = 4;

/// Claims of one DHCPv6 association that the store may refuse before the association gives up. Each
/// refusal teaches the frontend of a lease, so these rounds do not count among the above.
inline constexpr unsigned kLossesOfGrantMax = 8;

/// Times that an exchange is led to addresses found free in a pool that seemed full, each time for
/// so many rounds: others may take them first.
inline constexpr unsigned kSearchesMax = 4;

/// Pings that one DISCOVER waits for: if somebody uses all these addresses, it is not answered, and
/// its client asks again.
inline constexpr std::size_t kPingsMax = 4;

template <class Rules>
class ResponderBy {
  public:
    /// `hosts`: the hosts databases; nullptr: there are none. `wait_for_ping` is called where the
    /// configuration wants pings.
    ResponderBy(LeaseStore& store, const ConfigHolder& config, SharedPoolView& view,
                const ClusterHolder& cluster, Observer& observer, Clock clock,
                HostStore* hosts = nullptr, WaitForPing wait_for_ping = {});

    /// Answers a batch of at most kBatchMax datagrams; a second one about the leases of a client is
    /// dropped. Replies go to `send` as soon as they may: those that write nothing right after they
    /// are decided, the others once their lease is durable. Returns an error if the store failed;
    /// then the exchanges that needed it got no answer.
    Result<void> respond(std::span<const Datagram> batch, const Send& send);
    /// Was there no address left for anybody in the last batch?
    bool in_vain() const { return in_vain_; }

  private:
    struct Exchange;
    using Exchanges = std::vector<Exchange>;

    /// One address or prefix of an exchange.
    struct Place {
        Exchange* exchange;
        std::size_t index;

        Grant& grant() const { return exchange->grants[index]; }
    };

    /// Subnets whose pools of one kind were searched for this batch.
    using Searched = std::set<std::pair<std::uint32_t, LeaseKind>>;

    /// Asks a database, and tells the observer how long that took.
    template <class Ask>
    auto timed(DatabaseCall call, const Ask& ask);
    Exchanges read(std::span<const Datagram> batch, const Config& config,
                   const ClusterView& cluster);
    /// Asks hosts databases who the clients are, and settles it. Who cannot be told is not
    /// answered.
    void find_hosts(Exchanges& open, const ClusterView& cluster);
    /// Asks them whose the addresses are that may be given now.
    Result<void> find_reserved(std::span<const Place> asking);
    void answer_without_store(Exchanges& open, const ClusterView& cluster);
    Result<void> gather_facts(Exchanges& open, const ClusterView& cluster);
    Result<void> look_up(Exchanges& open);
    /// Reads a renewal again if its lease knows more about it: the stashed option 82, or the
    /// subnet. Returns true if there was such a message.
    static bool recall(Exchanges& open, const ClusterView& cluster);
    static bool is_known_newcomer(const Place& place, const PoolView& view);
    /// Tells each DECLINE how much of its client's limit is left, and moves the exchanges that need
    /// count_leases() to `uncounted`.
    void read_usage(Exchanges& open, Exchanges& uncounted);
    Result<void> count_leases(Exchanges& open);
    void decide_all(Exchanges& open);
    void choose_stage(Exchange& exchange);
    Result<void> commit(Exchanges& open);
    /// Decides how the exchange goes on after the store has reported a conflict.
    void after_conflict(Exchange& exchange, const Outcome& outcome);
    /// Where pools are filled in order, a second round means that other frontends have taken the
    /// lowest addresses. Reads which ones.
    Result<void> catch_up_with_others(const Exchanges& open);
    /// Tells the view what was in the way of the claims that the last round lost.
    Result<void> learn_from_conflicts(Exchanges& open);
    /// Adds to the facts of an IPv6 grant that certain candidates overlap other leases.
    static void block_overlapped(const Place& place, const PoolView& view);
    /// Makes candidates look taken that are registered, or that the client has declined, unless the
    /// pools were searched and have nothing else.
    static void block_unwanted(const Place& place, PoolView& view);
    Result<void> search_full_pools(Exchanges& open);
    /// Has it an address for each of its grants, or is something left for those without?
    Result<bool> search_for(Exchange& exchange, Searched& searched);
    /// Reads the grant's pools from the store, unless that was done in the last second.
    Result<void> refresh(const Place& place, Searched& searched);
    /// Asks the hosts databases whether the prefixes that cover the grant's pools of addresses
    /// exclude the link. Returns true if one does.
    Result<bool> find_excluded_links(const Place& place);
    Result<void> look_at_changes(const Place& place);
    /// Is there an address that the view believes free?
    static bool believes_left(const Place& place, const PoolView& view, bool with_unwanted = true);
    /// An address to try once the pools seemed full: found in the search, or offered to another.
    bool something_left(const Place& place);
    bool held_by_other(Exchange& exchange);
    /// True: the exchange goes on when the ping to its address is over.
    bool waits_for_ping(Exchange& exchange);
    /// Gives an offer the writes that keep it in the database, if it needs them.
    bool needs_written_offer(Exchange& exchange);
    /// No database answers: who renews a lease that is known to be its own hears for how long it
    /// still is. `cluster` as the batch began with it.
    void renew_in_outage(Exchanges& open, const ClusterView& cluster);
    /// Its answer may leave, with the others of this step.
    void queue_reply(Exchange& exchange);
    void flush(const Send& send);

    LeaseStore& store_;
    const ConfigHolder& config_;
    SharedPoolView& view_;
    const ClusterHolder& cluster_;
    Observer& observer_;
    Clock clock_;
    HostStore* hosts_;
    WaitForPing wait_for_ping_;
    std::vector<Outgoing> released_;
    /// When a database was asked last; when it answered, or the batch began.
    MonotonicTime asked_, now_;
    bool in_vain_ = false;
};

using Responder = ResponderBy<Rules4>;
using Responder6 = ResponderBy<Rules6>;

}  // namespace leasehold
