#pragma once
// The base of unix and HTTP connections. It passes requests to the command thread, and their
// answers back. A connection lives on the connection thread, as long as an operation is pending.

#include <unistd.h>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
// Boost 1.74 needs <utility> before its own headers.
#include <boost/asio/io_context.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>

#include "base/log_limiter.h"
#include "server/access/authenticator.h"
#include "server/control/control_memory.h"
#include "server/control/control_server.h"
#include "server/runtime/clock.h"

namespace leasehold {

/// Kea's timeout for receiving a short request, or for sending a short answer.
inline constexpr Duration kReceiveMax = seconds(10);
/// The timeout for `size` octets. It allows for links as slow as 100 kB a second.
constexpr Duration time_for(std::uint64_t size) {
    return kReceiveMax + Duration{static_cast<std::int64_t>(size) * 10};
}
/// The idle time allowed between two requests. Kea's 30 s equal Stork's polling interval, so
/// Stork's request would race with the close. Proxies keep their connections for 60 s.
inline constexpr Duration kIdleMax = seconds(75);
/// The time that a command may take on the store thread, including its wait in the queue.
inline constexpr Duration kStoreMax = seconds(60);
/// The same for the command and config threads, where loading a large configuration is slow.
inline constexpr Duration kCommandMax = seconds(600);
/// How long input from a refused caller is read and discarded. Closing a socket with unread data
/// can destroy the answer.
inline constexpr Duration kLingerMax = seconds(5);
/// The limit for all sockets together. A further connection replaces an older one.
inline constexpr std::size_t kConnectionsMax = 64;

/// Logs failed logins and handshakes. The lines are rate-limited, because programs retry all day.
class RefusedCallers {
  public:
    explicit RefusedCallers(const Log& log) : log_(log) {}
    void had_wrong_password(const std::string& address, const ControlSocketConfig& socket);
    /// `why` is OpenSSL's message.
    void could_not_use_tls(const std::string& address, const ControlSocketConfig& socket,
                           const std::string& why);

  private:
    void log_refusal(LogLimiter& line, const std::string& address,
                     const ControlSocketConfig& socket, const std::string& what) const;

    const Log& log_;
    LogLimiter passwords_, handshakes_;
};

/// The settings and shared state of one control socket. A reload creates new ones, and closes the
/// connections whose settings have changed.
struct SocketContext {
    ControlSocketConfig socket;
    Authenticator& authenticator;
    std::shared_ptr<boost::asio::ssl::context> tls;  ///< nullptr without HTTPS
    ControlledFrontend& frontend;
    std::string own_name;                ///< of this host
    std::size_t& memory_used;            ///< shared by all connections
    RefusedCallers& refused;             ///< likewise
    boost::asio::thread_pool& commands;  ///< the command thread
    boost::asio::thread_pool& changes;   ///< the config thread
};

class ControlConnection : public std::enable_shared_from_this<ControlConnection> {
  public:
    ControlConnection(boost::asio::io_context& io, std::shared_ptr<const SocketContext> context)
        : context_(std::move(context)), share_(context_->memory_used), timer_(io) {}
    virtual ~ControlConnection() = default;

    virtual void start() = 0;
    /// Whether a request is being answered. At the connection limit, idle connections close first.
    bool answering() const { return answering_; }
    /// Whether a request waits for the check of its caller.
    virtual bool is_being_checked() const { return false; }
    /// Closes the connection after any pending answer, because its socket is gone or has changed.
    void expire() {
        expired_ = true;
        if (!answering_) close();
    }
    const SocketContext& context() const { return *context_; }
    void close() {
        timer_.cancel();
        shut();
    }

  protected:
    /// Runs the handler on the command thread, then on another if it needs that, and sends its
    /// answer. The handler does not run if the connection closes before its turn.
    void answer(RequestHandler handler, ControlRequest request);
    /// Sends the answer, or its first piece.
    virtual void send_answer(HttpAnswer answer) = 0;
    /// Whether more pieces follow the one that send_answer() received.
    bool has_rest() const { return rest_ != nullptr; }
    /// Has the store thread read the next piece for send_more(). Closes if its queue is full.
    void fetch_more();
    /// Sends a further piece. An empty piece ends the answer.
    virtual void send_more(std::string piece) = 0;
    /// Reserves memory for the answer. If there is none, it drops the rest and returns false.
    bool hold_answer(std::size_t size) {
        if (share_.hold(size)) return true;
        rest_ = nullptr;
        return false;
    }
    /// Called after a piece is sent. An unfinished answer keeps memory for its next piece, because
    /// it can no longer be refused.
    void release_piece() { (void)share_.hold(has_rest() ? kPieceRoom : 0); }
    /// Refuses the command for now, because too many wait or memory is short.
    virtual void refuse_for_now(const std::string& why) = 0;

    /// Closes the socket, which fails all pending operations.
    virtual void shut() = 0;

    /// Sets the timeout after which the connection closes, replacing the previous one.
    void close_after(Duration patience) {
        timer_.expires_after(to_chrono(patience));
        timer_.async_wait([self = shared_from_this()](const boost::system::error_code&) {
            // A replaced timeout may already have been queued, so check the current one.
            if (self->timer_.expiry() <= std::chrono::steady_clock::now()) self->shut();
        });
    }

    std::shared_ptr<const SocketContext> context_;
    ControlShare share_;
    bool answering_ = false, expired_ = false;

  private:
    class RequestJob;
    struct Pending {
        RequestHandler handler = nullptr;
        ControlRequest request;
    };
    using Rest = decltype(StoreAccess::rest);

    // Other threads hold these two only while they run them.
    std::shared_ptr<Pending> pending_;
    std::shared_ptr<const Rest> rest_;
    boost::asio::steady_timer timer_;
};

/// These two take over an accepted descriptor. If that fails, they close it and return nullptr.
std::shared_ptr<ControlConnection> unix_connection(boost::asio::io_context& io, int descriptor,
                                                   std::shared_ptr<const SocketContext> context);
std::shared_ptr<ControlConnection> http_connection(boost::asio::io_context& io, int descriptor,
                                                   std::shared_ptr<const SocketContext> context);

/// Gives the descriptor to an Asio socket, or closes it and returns false.
template <class Socket, class Protocol>
bool adopt(Socket& socket, const Protocol& protocol, int descriptor) {
    boost::system::error_code error;
    socket.assign(protocol, descriptor, error);
    if (error) ::close(descriptor);
    return !error;
}

}  // namespace leasehold
