#pragma once
// The side of a frontend that answers the messages of others. It queues them like its own, and
// returns the replies to their caller, which has the address that clients and relays expect. When
// it cannot answer, it closes the connections, so that the callers take their work back.
//
// send_back() is thread-safe; the rest belongs to the thread of WorkSharing.

#include <map>
#include <memory>

#include "base/log_limiter.h"
#include "server/observer/observer_log.h"
#include "server/sharing/sharing_context.h"
#include "server/sharing/work_connection.h"
#include "threads/loop_thread.h"

namespace leasehold {

class Callers {
  public:
    /// Further connections displace the oldest one that has not proved the key.
    static constexpr std::size_t kStrangersMax = 64;

    Callers(const SharingContext& context, const Log& log);

    /// Takes the replies that have an Outgoing::connection.
    void send_back(std::span<const Outgoing> all);

    /// Listens once the cluster has another frontend that could call, and sends the replies.
    void send(MonotonicTime now);
    void add_awaited(std::vector<pollfd>& all) const;
    /// `polled` has what add_awaited() has added, after poll().
    void receive(std::span<const pollfd> polled, MonotonicTime now);
    void close_all();

  private:
    /// Replies and acknowledgements for the callers. Queued messages keep it alive.
    struct Mail;
    struct Caller {
        WorkConnection connection;
        MonotonicTime since;
    };

    void listen(MonotonicTime now);
    void accept(MonotonicTime now);
    bool read(std::uint64_t number, WorkConnection& connection, MonotonicTime now);

    const SharingContext& context_;
    const Log& log_;
    const std::shared_ptr<Mail> mail_;
    std::optional<Descriptor> listener_;
    MonotonicTime listen_due_;
    LogLimiter failures_{1, seconds(3600)};
    std::map<std::uint64_t, Caller> callers_;  ///< by Handover::connection
    std::uint64_t last_number_ = 0;
};

}  // namespace leasehold
