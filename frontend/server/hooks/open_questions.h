#pragma once
// The questions that RADIUS or packet-hook has not answered yet, and the messages that wait for
// them. Their number is bounded for each client, for each relay or interface, and in all. Not
// thread-safe.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "events/hooks/question.h"
#include "server/runtime/datagram.h"

namespace leasehold {

class OpenQuestions {
  public:
    /// A message takes one place, and another for each 4 KiB of itself and its question. A relay or
    /// interface gets a further place only while it has fewer than are free. So one alone takes at
    /// most half of them, and several always leave room for the next.
    static constexpr std::size_t kPlaces = 2048;
    static constexpr std::size_t kMessagesOfClientMax = 8;

    /// The hashes of a client's identifier, and of its relay or interface.
    struct Sender {
        std::uint64_t client = 0, origin = 0;
    };
    struct Waiter {
        Datagram datagram;
        Sender sender;
        std::size_t places = 1;
    };
    struct Entry {
        HookQuestion question;
        MonotonicTime asked_at;
        std::uint64_t cache_epoch = 0;
        std::vector<Waiter> waiters = {};  ///< never empty
        MonotonicTime turn_at = asked_at;  ///< see oldest_turn_at()
    };
    enum class Admission : std::uint8_t {
        Waits,
        Copy,    ///< the same datagram is already waiting
        Greedy,  ///< the client has kMessagesOfClientMax
        Full,
    };

    /// Also refuses a new question while this many are open; 0: no such limit.
    void limit_to(std::size_t questions_max) { questions_max_ = questions_max; }
    /// Lets the message wait. If the same question is open already, the message joins it.
    Admission add(const HookQuestion& question, Datagram datagram, Sender sender,
                  std::uint64_t cache_epoch, MonotonicTime now);

    /// Calls send(id, question) for the unsent questions, oldest first, while has_room().
    template <class HasRoom, class Send>
    void send_while(const HasRoom& has_room, const Send& send) {
        auto next = by_id_.lower_bound(first_unsent_);
        for (; next != by_id_.end() && has_room(); ++next) {
            send(next->first, next->second.question);
            first_unsent_ = next->first + 1;
        }
    }
    /// For a new connection.
    void mark_all_unsent() { first_unsent_ = 0; }
    bool was_sent(std::uint64_t id) const { return id < first_unsent_; }

    /// The id of the oldest question.
    std::optional<std::uint64_t> oldest() const;
    /// The start of the oldest question's timeout: when it was asked, or when an earlier one was
    /// last answered. So a storm cannot make the questions of a working authority time out in the
    /// queue. never() if there is no question.
    MonotonicTime oldest_turn_at() const;
    /// Call it for each valid answer, even a late one.
    void note_answer(std::uint64_t id, MonotonicTime now) { delay_successor(id, now); }
    /// Removes the question, if it is open.
    std::optional<Entry> take(std::uint64_t id);

  private:
    using Counts = std::map<std::uint64_t, std::size_t>;

    /// Only the next question is marked. take() passes the mark on to those behind it.
    void delay_successor(std::uint64_t id, MonotonicTime until);

    std::map<std::uint64_t, Entry> by_id_;
    std::map<std::string_view, Entry*> by_text_;
    std::uint64_t next_id_ = 1, first_unsent_ = 0;
    Counts messages_of_client_, places_of_origin_;
    std::size_t places_ = 0, questions_max_ = 0;
};

}  // namespace leasehold
