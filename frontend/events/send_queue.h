#pragma once
// Chooses the events that a receiver gets next, from the oldest part of its backlog.
//
// A rejected batch is halved until one event is left. That event becomes a suspect: it waits, with
// the later events of its address, while all others go on. It is dropped after kTriesMax
// rejections, but only if the receiver accepted a new event just before the last one. So a receiver
// that rejects everything loses nothing. A receiver may accept a repeat without doing any work, so
// a repeat of the last accepted event is proof only while a few addresses fill the whole queue.
// An event whose answer is pending waits in the same way, but that counts as no try. Nor does a
// rejection that may be an outage.

#include <map>
#include <optional>
#include <vector>

#include "events/receiver.h"
#include "store/events/event_store.h"

namespace leasehold {

class SendQueue {
  public:
    static constexpr unsigned kTriesMax = 5;
    /// The most events that are read only to be passed over, because they wait behind a suspect.
    static constexpr std::size_t kHeldMax = 2000;

    struct Attempt {
        enum class Purpose : std::uint8_t { Batch, Retry, LastTry, Proof };
        Purpose purpose = Purpose::Batch;
        std::vector<LeaseEvent> events = {};
        std::vector<std::uint64_t> ids = {};  ///< ascending; empty for a proof
    };
    struct Settled {
        std::vector<std::uint64_t> delivered = {};
        std::optional<StoredEvent> dropped = std::nullopt;
        bool failed = false;        ///< false for a rejected batch, which is only halved
        bool should_pause = false;  ///< the receiver seems to take nothing at all
    };

    explicit SendQueue(std::size_t batch_max) : batch_max_(batch_max), batch_size_(batch_max) {}

    /// The number of events that refill() wants.
    std::size_t read_limit() const;
    /// Replaces the queue. `events` must come from a single read of the lowest ids: a second page
    /// could have a later event of an address whose earlier one the first page had not seen yet.
    void refill(std::vector<StoredEvent> events);
    /// Some event is neither a suspect nor held up by one.
    bool has_fresh() const;

    /// Nothing: the queue is empty, or only has suspects that are not due.
    std::optional<Attempt> next(MonotonicTime now) const;
    /// Takes the result of the attempt from next(), which lasted from `begun` to `now`.
    Settled settle(const Attempt& attempt, const Delivery& delivery, MonotonicTime begun,
                   MonotonicTime now);

  private:
    struct Suspect {
        std::uint64_t id = 0;
        unsigned tries = 0;
        std::uint64_t proofs_seen = 0;  ///< `proofs_` at its last try
        MonotonicTime due = {};
        /// After a drop, the waiting events of the same address get one try each until this time.
        /// Otherwise a client that keeps causing such events would fill the queue.
        MonotonicTime convicted_until = {};
        unsigned silences = 0;  ///< the rejections that have counted as no try
        bool is_last_try_pending = false;
    };

    bool is_held(const StoredEvent& stored) const;
    std::size_t held_count() const;
    bool doubts_receiver() const;
    /// The events of a few suspects' addresses keep all others out of the queue.
    bool is_jammed() const;
    std::optional<Attempt> next_retry(MonotonicTime now) const;
    void accept(const Attempt& attempt, std::size_t count, MonotonicTime now);
    void note_rejection(const Ip& address, std::uint64_t id, const Delivery& delivery,
                        MonotonicTime now);
    StoredEvent drop_suspect(const Ip& address, MonotonicTime now);

    std::size_t batch_max_, batch_size_;
    std::vector<StoredEvent> events_;
    std::map<Ip, Suspect> suspects_;
    /// While a batch is halved: the rejected event is among so many next fresh ones.
    std::size_t searched_ = 0;
    bool is_retrys_turn_ = false;
    unsigned suspects_in_a_row_ = 0;
    /// The last accepted event. The receiver has no later one of its address, so a repeat is safe.
    std::optional<LeaseEvent> witness_;
    std::uint64_t proofs_ = 0;  ///< counts the attempts of which something was accepted
    MonotonicTime proven_at_;
};

}  // namespace leasehold
