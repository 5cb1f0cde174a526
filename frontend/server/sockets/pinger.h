#pragma once
// Pings addresses, and reads the replies on a thread of its own, while the DISCOVERs that would be
// offered them wait (ping_table.h). It has no socket or thread unless a subnet wants pings.
// Thread-safe.

#include <functional>
#include <mutex>
#include <optional>
#include <vector>

#include "server/observer/counters.h"
#include "server/observer/observer_log.h"
#include "server/runtime/service.h"
#include "server/sockets/ping_table.h"
#include "threads/descriptor.h"
#include "threads/loop_thread.h"

namespace leasehold {

class Pinger final : public Service {
  public:
    /// `go_on` is called on the pinger's thread with the DISCOVERs whose pings have ended. It must
    /// outlive this object, and so must `log` and `counters`.
    Pinger(std::function<void(std::vector<Datagram>)> go_on, const Log& log, Counters& counters);

    /// Opens the socket if any subnet wants pings. If the kernel refuses, the frontend says so
    /// once, and serves without pings. An idle pinger has no effect, so this is not undone.
    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    void report(FrontendStatus& status) override;
    /// Drops the DISCOVERs that still wait. Their clients retry, and another frontend answers.
    bool stop(Duration patience) override;
    /// Queues a DISCOVER until its address has been pinged. Implements WaitForPing.
    bool wait(const Datagram& discover, const PingOrder& order);

    /// The most DISCOVERs that may wait at a time.
    static constexpr std::size_t kWaitingMax = 1024;

  private:
    void open();
    void run();
    bool send(const Ip& address);
    void receive();

    std::function<void(std::vector<Datagram>)> go_on_;
    const Log& log_;
    Counters& counters_;
    bool has_tried_to_open_ = false;
    std::optional<Descriptor> socket_;
    bool is_raw_ = false;
    std::uint16_t identifier_ = 0;  ///< distinguishes this process's pings from others on the host
    std::uint16_t sequence_ = 0;
    std::mutex mutex_;
    PingTable table_;
    LoopThread thread_;
};

}  // namespace leasehold
