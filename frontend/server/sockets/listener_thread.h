#pragma once
// Runs the Listener of each family on a thread of its own: it follows the kernel's events about
// interfaces, and retries sockets that could not be opened. Opening and closing a socket can wait
// for the kernel's locks, so the thread that reads packets does neither. Thread-safe.

#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "server/runtime/shared_value.h"
#include "server/sockets/interface_watch.h"
#include "server/sockets/listener.h"
#include "threads/loop_thread.h"

namespace leasehold {

/// The state of all listeners at one moment.
struct Listening {
    Hearing hearing;
    std::vector<Family> heard;        ///< the families that some interface can receive
    std::vector<Ip> addresses4;       ///< those of DHCPv4 that are served, ascending
    std::vector<std::string> errors;  ///< Listener::errors()
    bool retries = false;
    bool gave_up = false;  ///< the last retry has failed, and was logged
};

class ListenerThread {
  public:
    /// Subscribes to interface changes at once. The listeners must outlive this object, and only it
    /// may call them.
    ListenerThread(const std::vector<Listener*>& listeners, const Log& log);

    /// Listener::listen() for each family. The first call that succeeds starts the thread.
    Result<void> listen(const std::function<const InterfacesConfig&(Family)>& config_of);
    /// Reads all interfaces again, and updates the sockets before it returns.
    void look_again();

    /// Readable when there is a new state; clear() resets that.
    int descriptor() const { return news_.descriptor(); }
    void clear() const { news_.clear(); }
    /// Never waits for the thread. A new state is a new object.
    std::shared_ptr<const Listening> state() const { return state_.current(); }

  private:
    struct Followed {
        Listener* listener = nullptr;
        std::vector<Interface> all = {};  ///< of this host, ascending by index
    };

    void run();
    // These need `mutex_`.
    MonotonicTime due() const;
    void follow(const InterfaceEvents& events);
    void retry();
    void publish();

    const Log& log_;
    Waker news_;
    std::optional<InterfaceWatch> watch_;
    SharedValue<Listening> state_{Listening{}};

    std::mutex mutex_;
    std::vector<Followed> families_;
    /// When to read all interfaces again. Set while Followed::all may be out of date.
    std::optional<MonotonicTime> read_all_at_;
    bool gave_up_ = false;
    LoopThread thread_;
};

}  // namespace leasehold
