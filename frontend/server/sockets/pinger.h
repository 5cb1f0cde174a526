#pragma once
// Pings addresses on a thread of its own, while the DISCOVERs that would be offered them wait
// (ping_table.h). It has no socket or thread until a configuration enables pings. Thread-safe.

#include <functional>
#include <mutex>
#include <optional>
#include <vector>

#include "server/observer/counters.h"
#include "server/runtime/service.h"
#include "server/sockets/ping_table.h"
#include "threads/descriptor.h"
#include "threads/loop_thread.h"

namespace leasehold {

class Pinger final : public Service {
  public:
    /// `go_on` is called on the pinger's thread with the DISCOVERs whose pings have ended. It must
    /// outlive this object, and so must `counters`.
    Pinger(std::function<void(std::vector<Datagram>)> go_on, Counters& counters);

    /// Calls open() if any subnet wants pings. An idle pinger has no effect, so it is not undone.
    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    /// Opens the socket and starts the thread, once. Fails without CAP_NET_RAW.
    Result<void> open();
    /// Drops the DISCOVERs that still wait. Their clients retry, and another frontend answers.
    bool stop(Duration patience) override;
    /// Queues a DISCOVER until its address has been pinged. Implements WaitForPing.
    bool wait(const Datagram& discover, const Ip& address, const PingCheck& check);

    /// The most DISCOVERs that may wait at a time.
    static constexpr std::size_t kWaitingMax = 1024;

  private:
    void run();
    void send_due();
    void receive();

    std::function<void(std::vector<Datagram>)> go_on_;
    Counters& counters_;
    std::optional<Descriptor> socket_;
    std::uint16_t identifier_ = 0;  ///< distinguishes this process's pings from others on the host
    std::mutex mutex_;
    PingTable table_{kWaitingMax};
    LoopThread thread_;
};

}  // namespace leasehold
