#pragma once
// The side of a frontend that has more messages than it can answer in time. Each client has one
// helper, and its message goes there if that frontend has less to do. The messages are kept until
// the helper has finished with them, and are taken back if it falls silent.
//
// No heir hears a shared address. So a client that waits there for long, perhaps because only this
// frontend's hook fails, is also given to the helpers in turn (promise P8).
//
// choose() is thread-safe; the rest belongs to the thread of WorkSharing.

#include <array>
#include <list>
#include <map>
#include <mutex>

#include "base/log_limiter.h"
#include "server/observer/counters.h"
#include "server/observer/observer_log.h"
#include "server/sharing/late_clients.h"
#include "server/sharing/sharing_context.h"
#include "server/sharing/work_connection.h"

namespace leasehold {

class Helpers {
  public:
    /// A frontend keeps all messages while fewer are waiting. Splitting a lighter load would only
    /// make the batches smaller.
    static constexpr std::size_t kKeptMin = 512;
    /// A helper has no more messages than this.
    static constexpr std::size_t kPendingMax = 200'000;

    Helpers(const SharingContext& context, Counters& counters, const Log& log)
        : context_(context), counters_(counters), log_(log) {}

    /// Removes the messages that helpers will answer. Returns true if send() has something to do.
    bool choose(std::vector<Queued>& queued, std::optional<std::size_t> load);

    /// Connects, and sends the chosen messages. Returns true if there were any.
    bool send(MonotonicTime now);
    void add_awaited(std::vector<pollfd>& all) const;
    /// Passes the helpers' replies on, and takes back the work of silent ones. `polled` is what
    /// add_awaited() has added, after poll().
    void receive(std::span<const pollfd> polled, MonotonicTime now);
    /// Takes all work back.
    void close_all();

  private:
    struct Helper {
        Member member;
        WorkConnection connection;
        MonotonicTime heard_at;  ///< or when it was last idle
        std::map<std::uint32_t, Work> sent = {};
        // These need the mutex.
        std::vector<Work> chosen = {};
        std::size_t pending = 0;  ///< the messages in `chosen` and `sent`
        bool is_ready = false;
    };
    using Place = std::list<Helper>::iterator;

    bool copy_late(std::span<const Queued> queued);
    /// Needs the mutex.
    static void give(Helper& helper, const Datagram& datagram);
    void connect(const ClusterView& cluster, MonotonicTime now);
    Result<void> read(Helper& helper, MonotonicTime now);
    /// An empty `error` is not logged.
    Place close(Place helper, const std::string& error, MonotonicTime now);
    void note_failure(const Member& member, const std::string& error, bool had_work,
                      MonotonicTime now);
    /// Needs the mutex.
    void assign_clients();

    const SharingContext& context_;
    Counters& counters_;
    const Log& log_;
    std::list<Helper> helpers_;
    std::map<std::string, MonotonicTime> failed_at_;  ///< by name
    std::uint32_t next_number_ = 0;
    LogLimiter failures_, starts_;

    std::mutex mutex_;
    std::array<Helper*, kBuckets> by_client_{};  ///< all nullptr if none is ready
    bool needs_help_ = false;                    ///< since the last send()
    LateClients late_;
    std::uint8_t next_late_ = 0;  ///< the bucket whose helper gets the next late client
};

}  // namespace leasehold
