#pragma once
// One connection of the control server, whatever it speaks. Lives on the server's thread, for as
// long as something is awaited on it.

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

#include "control/http/credentials.h"
#include "server/control/control_memory.h"
#include "server/control/control_server.h"
#include "server/runtime/clock.h"
#include "server/runtime/rare_line.h"

namespace leasehold {

/// How long a short request may take to come in, and a short answer to go out: Kea's.
inline constexpr Duration kReceiveMax = seconds(10);
/// The same for so many octets. Some lines carry no more than 100 kB a second.
constexpr Duration time_for(std::uint64_t size) {
    return kReceiveMax + Duration{static_cast<std::int64_t>(size) * 10};
}
/// How long a connection may be silent between two requests. Kea's 30 s are Stork's interval, too:
/// its request would meet the end of the connection. Proxies keep theirs for 60 s.
inline constexpr Duration kIdleMax = seconds(75);
/// How long a command may wait for the lease store, and for its answer.
inline constexpr Duration kStoreMax = seconds(60);
/// The same on the thread for commands, where a large configuration takes its time.
inline constexpr Duration kCommandMax = seconds(600);
/// A caller that was refused may still be sending. That is read and dropped for so long, because
/// closing a socket with unread data can destroy the answer.
inline constexpr Duration kLingerMax = seconds(5);
/// Of all endpoints together; the next one takes the place of another.
inline constexpr std::size_t kConnectionsMax = 64;

/// Tells people why programs are not let in, which may try it all day long.
class RefusedCallers {
  public:
    explicit RefusedCallers(const Log& log) : log_(log) {}
    void had_wrong_password(const std::string& address, const ControlSocketConfig& socket);
    /// `why`: OpenSSL's words.
    void could_not_use_tls(const std::string& address, const ControlSocketConfig& socket,
                           const std::string& why);

  private:
    void tell(RareLine& line, const std::string& address, const ControlSocketConfig& socket,
              const std::string& what) const;

    const Log& log_;
    RareLine passwords_, handshakes_;
};

/// By what an endpoint answers. A reload makes new ones; connections that began with others end.
struct ControlTerms {
    ControlSocketConfig socket;
    Credentials credentials;
    std::shared_ptr<boost::asio::ssl::context> tls;  ///< of Https
    ControlledFrontend& frontend;
    std::string own_name;                ///< of this host
    std::size_t& memory_used;            ///< by all connections
    RefusedCallers& refused;             ///< likewise
    boost::asio::thread_pool& commands;  ///< the one thread that runs them
};

class ControlConnection : public std::enable_shared_from_this<ControlConnection> {
  public:
    ControlConnection(boost::asio::io_context& io, std::shared_ptr<const ControlTerms> terms)
        : terms_(std::move(terms)), share_(terms_->memory_used), timer_(io) {}
    virtual ~ControlConnection() = default;

    virtual void start() = 0;
    /// An answer is on its way; else somebody else may have its place.
    bool answering() const { return answering_; }
    /// Its endpoint is closed, or has other rules: after the answer that is on its way it ends.
    void expire() {
        expired_ = true;
        if (!answering_) close();
    }
    const ControlTerms& terms() const { return *terms_; }
    void close() {
        timer_.cancel();
        shut();
    }

  protected:
    /// Runs the handler on the command thread, and on the store thread if it needs that, and then
    /// sends its answer. The handler does not run if the connection closes before its turn.
    void answer(RequestHandler handler, ControlRequest request);
    /// Sends it.
    virtual void tell(HttpAnswer answer) = 0;
    /// Does the answer go on behind what tell() was given?
    bool has_rest() const { return rest_ != nullptr; }
    /// Has the thread of the store read the next piece, for tell_more(). Closes if it cannot.
    void fetch_more();
    /// Sends it. An empty one ends the answer.
    virtual void tell_more(std::string piece) = 0;
    /// Accounts for the answer's memory. False: there is no room, and the answer is given up.
    bool hold_answer(std::size_t size) {
        if (share_.hold(size)) return true;
        rest_ = nullptr;
        return false;
    }
    /// A piece has been sent. An answer that goes on keeps room for its next piece, because it can
    /// no longer be refused.
    void release_piece() { (void)share_.hold(has_rest() ? kPieceRoom : 0); }
    /// Refuses the command for now, because too many wait or memory is short.
    virtual void turn_away(const std::string& why) = 0;
    /// `sender`: for the log.
    Caller caller(std::string sender, Role role) const {
        return {std::move(sender), role, terms_->socket.restricted};
    }

    /// Closes the socket: whatever is awaited on it ends with an error.
    virtual void shut() = 0;

    /// Closes unless the time is set anew before.
    void end_after(Duration patience) {
        timer_.expires_after(to_chrono(patience));
        timer_.async_wait([self = shared_from_this()](const boost::system::error_code&) {
            // A new time cancels this one, which may have been on its way already.
            if (self->timer_.expiry() <= std::chrono::steady_clock::now()) self->shut();
        });
    }

    std::shared_ptr<const ControlTerms> terms_;
    ControlShare share_;
    bool answering_ = false, expired_ = false;

  private:
    class Errand;
    struct Pending {
        RequestHandler handler;
        ControlRequest request;
    };
    using Rest = decltype(StoreAccess::rest);

    // Other threads hold these two only while they run them.
    std::shared_ptr<Pending> pending_;
    std::shared_ptr<const Rest> rest_;
    boost::asio::steady_timer timer_;
};

/// For a descriptor that accept() gave. nullptr: it cannot be served, and is closed.
std::shared_ptr<ControlConnection> unix_connection(boost::asio::io_context& io, int descriptor,
                                                   std::shared_ptr<const ControlTerms> terms);
std::shared_ptr<ControlConnection> http_connection(boost::asio::io_context& io, int descriptor,
                                                   std::shared_ptr<const ControlTerms> terms);

/// Gives the descriptor to an Asio socket; else closes it.
template <class Socket, class Protocol>
bool adopt(Socket& socket, const Protocol& protocol, int descriptor) {
    boost::system::error_code error;
    socket.assign(protocol, descriptor, error);
    if (error) ::close(descriptor);
    return !error;
}

}  // namespace leasehold
