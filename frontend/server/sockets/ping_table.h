#pragma once
// Holds DISCOVERs while their addresses are pinged (ping_check.h), and notices subnets in which
// every address answers (ping_witnesses.h). Its size is bounded. The caller supplies the time and
// the replies. Not thread-safe.

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "server/runtime/datagram.h"

namespace leasehold {

class PingTable {
  public:
    /// Sends an echo request. False: it could not be sent.
    using SendPing = std::function<bool(const Ip& address)>;

    /// The least time between two surveys of a subnet, in which its witnesses are pinged.
    static constexpr Duration kSurveyPause = seconds(5);

    PingTable(std::size_t size_max, SendPing send) : size_max_(size_max), send_(std::move(send)) {}

    /// Sends the first ping. Returns false if that fails, or the table is full. A second DISCOVER
    /// for the same address replaces the first, because a client that retransmits expects an answer
    /// to its last message.
    bool add(Datagram discover, const PingOrder& order, MonotonicTime now);
    /// Repeats the pings that have timed out. An address whose pings have all timed out is free.
    void tick(MonotonicTime now);
    /// When tick() next has work; never() if the table is empty.
    MonotonicTime next_due() const;
    /// Records an echo reply.
    void replied(const Ip& address);

    /// Removes and returns the DISCOVERs whose pings have ended, each with its result.
    std::vector<Datagram> take_done();

    /// The ids of the subnets in which every address answers, so that a reply proves nothing. A
    /// subnet leaves this set when one of its addresses stays silent.
    const std::set<std::uint32_t>& answering_subnets() const { return answering_; }
    void forget_subnets_unless(const std::function<bool(std::uint32_t id)>& is_pinged);

  private:
    struct Waiting {
        Datagram discover;
        PingCheck check;
        std::uint32_t subnet_id = 0;
        std::uint32_t sent = 1;
        bool has_replied = false;
        MonotonicTime due;
    };
    struct Survey {
        Ip address;           ///< of the DISCOVER that waits for it
        std::set<Ip> silent;  ///< the witnesses that have not replied yet
        MonotonicTime begun;
        /// So many may stay silent, because their pings are lost or their hosts drop them.
        std::size_t excused = silent.size() / 16;

        bool have_all_replied() const { return silent.size() <= excused; }
    };

    void begin_survey(const PingOrder& order, MonotonicTime now);
    bool awaits_survey(const Ip& address, const Waiting& waiting) const;
    void finish(const Ip& address);

    std::size_t size_max_;
    SendPing send_;
    std::map<Ip, Waiting> waiting_;
    std::set<std::pair<MonotonicTime, Ip>> due_;  ///< one for each of `waiting_`
    std::map<std::uint32_t, Survey> surveys_;     ///< of the last kSurveyPause, by subnet id
    std::set<std::uint32_t> answering_;
    std::vector<Datagram> done_;
};

}  // namespace leasehold
