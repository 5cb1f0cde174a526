#pragma once
// Staggers the reconnect attempts of a frontend's database sessions, so that one tries soon
// although each waits long. The session that succeeds wakes the others. The schedule is
// thread-safe, and must outlive its slots. Each ReconnectSlot belongs to one thread.

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "base/time.h"

namespace leasehold {

/// What a session has verified, or needs: that the database answers, or that it also accepts
/// writes. With a full disk it only answers.
enum class Proof : std::uint8_t { Answers, Writes };

class ReconnectSchedule {
  private:
    friend class ReconnectSlot;
    struct Post {
        std::function<void()> wake;
        std::optional<MonotonicTime> turn;  ///< the next attempt; nullopt while connected
        Proof wanted = Proof::Answers;
        /// Allows one wake-up between two turns, so that a database that accepts connections and
        /// then fails causes no reconnect storm.
        bool may_be_called = false;
        std::atomic<bool> called = false;
    };

    MonotonicTime next_turn(Post& post, MonotonicTime now, Duration wait);

    std::mutex mutex_;
    std::vector<Post*> posts_;
};

/// One session's entry in a ReconnectSchedule.
class ReconnectSlot {
  public:
    /// A slot without a schedule, for a session that retries on its own.
    ReconnectSlot() = default;
    /// When another session reconnects, `wake` runs on that session's thread.
    ReconnectSlot(ReconnectSchedule& all, std::function<void()> wake);
    ReconnectSlot(ReconnectSlot&&) noexcept = default;
    ReconnectSlot& operator=(ReconnectSlot&&) = delete;
    ~ReconnectSlot();

    /// Call this for each attempt. Returns when to retry if it fails, at most `wait` later. The
    /// turns of the waiting sessions are spread evenly.
    MonotonicTime next_turn(MonotonicTime now, Duration wait);
    /// Records that the session is down until it retries at `turn`. A proof weaker than `wanted`
    /// does not wake it.
    void wait(MonotonicTime turn, Proof wanted);
    /// Records that the session has reconnected, and wakes the sessions that `proof` satisfies.
    void found(Proof proof);
    /// True if another session has reconnected, so this one should retry at once. Takes no lock.
    bool called() const;
    /// Like called(), but clears the flag.
    bool take_call();

  private:
    ReconnectSchedule* all_ = nullptr;
    std::unique_ptr<ReconnectSchedule::Post> post_;
};

}  // namespace leasehold
