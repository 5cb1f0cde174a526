#include "server/control/control_server.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <list>
#include <map>
#include <stdexcept>
#include <utility>
// Boost 1.74 needs <utility> before its own headers.
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/post.hpp>

#include "server/control/control_connection.h"
#include "server/control/control_socket.h"
#include "server/control/control_tls.h"
#include "threads/thread.h"

namespace leasehold {

namespace {

namespace asio = boost::asio;
using boost::system::error_code;
using Type = ControlSocketConfig::Type;

/// The delay before accept() is retried when descriptors or memory have run out.
constexpr Duration kAcceptPause = milliseconds(100);
/// The time that pending answers get when the server stops.
constexpr Duration kFinalSendMax = milliseconds(500);

std::string name_of_this_host() {
    std::array<char, 256> name{};
    return gethostname(name.data(), name.size() - 1) == 0 ? name.data() : "";
}

/// The peer's address, or an empty string for a unix socket.
std::string peer_address(int descriptor) {
    sockaddr_storage peer{};
    socklen_t size = sizeof peer;
    std::array<char, INET6_ADDRSTRLEN> text{};
    if (getpeername(descriptor, reinterpret_cast<sockaddr*>(&peer), &size) != 0) return "";
    const void* address = nullptr;
    if (peer.ss_family == AF_INET) address = &reinterpret_cast<sockaddr_in&>(peer).sin_addr;
    if (peer.ss_family == AF_INET6) address = &reinterpret_cast<sockaddr_in6&>(peer).sin6_addr;
    if (address == nullptr) return "";
    return inet_ntop(peer.ss_family, address, text.data(), text.size());
}

/// A listening socket. The main loop opens it, and the connection thread uses and closes it.
struct ListeningSocket {
    ListeningSocket(asio::io_context& io, const ControlSocketConfig& where,
                    std::unique_ptr<ControlSocket> opened)
        : config(where), socket(std::move(opened)), waiting(io), pause(io) {}

    /// Registers the socket with Asio. Fails if no descriptor is left.
    Result<void> watch() {
        const std::string what = "cannot take commands at " + text_of(config);
        const int descriptor = fcntl(socket->descriptor(), F_DUPFD_CLOEXEC, 0);
        if (descriptor < 0) return system_error(what);
        error_code error;
        waiting.assign(descriptor, error);
        if (!error) return {};
        ::close(descriptor);
        return fail(what + ": " + error.message());
    }

    const ControlSocketConfig config;  ///< as it was opened
    std::unique_ptr<ControlSocket> socket;
    asio::posix::stream_descriptor waiting;  ///< a duplicate, because Asio closes what it gets
    asio::steady_timer pause;
    std::shared_ptr<const SocketContext> context;  ///< nullptr before use() and after close()

    void close() {
        context = nullptr;
        error_code ignored;
        waiting.close(ignored);
        pause.cancel();
        socket.reset();
    }
};

}  // namespace

struct ControlServer::Opened {
    struct Endpoint {
        std::shared_ptr<ListeningSocket> listener;
        std::shared_ptr<const SocketContext> context;
    };
    std::vector<Endpoint> endpoints;
};

class ControlServer::Loop {
  public:
    Loop(ControlledFrontend& frontend, Authenticator& authenticator, const Log& log)
        : frontend_(frontend),
          authenticator_(authenticator),
          log_(log),
          thread_("connections", [this] { run(); }) {}
    ~Loop();

    Result<std::shared_ptr<Opened>> open(const std::vector<ControlSocketConfig>& endpoints);
    void use(const std::shared_ptr<Opened>& opened);
    void post_change(std::function<void()> change) { asio::post(changes_, std::move(change)); }

  private:
    void run();
    Result<std::shared_ptr<ListeningSocket>> find_or_open(
        const ControlSocketConfig& config, std::span<const ControlSocketConfig> wanted) const;
    void listen(const std::shared_ptr<ListeningSocket>& listener);
    void accept(const std::shared_ptr<ListeningSocket>& listener);
    void make_room();

    ControlledFrontend& frontend_;
    Authenticator& authenticator_;
    const Log& log_;
    const std::string own_name_ = name_of_this_host();
    std::size_t memory_used_ = 0;   ///< before io_, whose handlers may keep connections alive
    RefusedCallers refused_{log_};  ///< likewise
    mutable asio::io_context io_{1};
    /// Asio opens internal descriptors for its first I/O object. This timer makes that happen in
    /// the constructor, where a failure is handled.
    asio::steady_timer first_{io_};
    std::vector<std::shared_ptr<ListeningSocket>>
        listeners_;  ///< only open() and use() touch the list
    struct TrackedConnection {
        std::weak_ptr<ControlConnection> connection;
        std::string from;
        std::shared_ptr<ControlConnection> lock() const { return connection.lock(); }
    };
    /// Oldest first. Only the connection thread uses it.
    std::list<TrackedConnection> connections_;
    asio::thread_pool changes_{1};
    asio::thread_pool commands_{1};
    Thread thread_;
};

ControlServer::Loop::~Loop() {
    use(std::make_shared<Opened>());
    // The answers of commands that are under way, such as shutdown, are posted before the stop.
    commands_.join();
    changes_.stop();  // each queued change might wait for a dead database
    changes_.join();
    asio::post(io_, [this] {
        for (const auto& known : connections_) {
            const auto connection = known.lock();
            if (connection && !connection->answering()) connection->close();
        }
        io_.stop();
    });
    thread_.join();
}

void ControlServer::Loop::run() {
    asio::post(changes_, [] { name_this_thread("config"); });
    asio::post(commands_, [] { name_this_thread("commands"); });
    {
        const auto more_to_come = asio::make_work_guard(io_);
        // If a handler runs out of memory, keep running. Its connection ends at its timeout.
        while (!has_memory_for([this] { io_.run(); })) continue;
    }
    // Finish sending the pending answers.
    io_.restart();
    (void)has_memory_for([this] { io_.run_for(to_chrono(kFinalSendMax)); });
}

Result<std::shared_ptr<ControlServer::Opened>> ControlServer::Loop::open(
    const std::vector<ControlSocketConfig>& endpoints) {
    auto opened = std::make_shared<Opened>();
    for (const ControlSocketConfig& endpoint : endpoints) {
        std::shared_ptr<asio::ssl::context> tls;
        if (endpoint.type == Type::Https) {
            auto made = control_tls(endpoint);
            if (!made) return std::unexpected(made.error());
            tls = std::move(*made);
        }
        auto listener = find_or_open(endpoint, endpoints);
        if (!listener) return std::unexpected(listener.error());
        opened->endpoints.push_back(
            {std::move(*listener), std::make_shared<const SocketContext>(SocketContext{
                                       endpoint, authenticator_, std::move(tls), frontend_,
                                       own_name_, memory_used_, refused_, commands_, changes_})});
    }
    return opened;
}

Result<std::shared_ptr<ListeningSocket>> ControlServer::Loop::find_or_open(
    const ControlSocketConfig& config, std::span<const ControlSocketConfig> wanted) const {
    const ControlSocket* leaving = nullptr;
    for (const auto& listener : listeners_) {
        if (same_place(listener->config, config)) return listener;
        const bool stays = std::ranges::any_of(wanted, [&](const ControlSocketConfig& endpoint) {
            return same_place(endpoint, listener->config);
        });
        const bool overlaps = listener->config.type != Type::Unix && config.type != Type::Unix &&
                              listener->config.port == config.port;
        if (!stays && overlaps) leaving = listener->socket.get();
    }
    auto socket = ControlSocket::open(config, leaving);
    if (!socket) return std::unexpected(socket.error());
    auto listener = std::make_shared<ListeningSocket>(io_, config, std::move(*socket));
    return listener->watch().transform([&] { return listener; });
}

void ControlServer::Loop::use(const std::shared_ptr<Opened>& opened) {
    std::vector<std::shared_ptr<ListeningSocket>> before = std::exchange(listeners_, {});
    for (const auto& [listener, context] : opened->endpoints) {
        listeners_.push_back(listener);
        const bool fresh = std::erase(before, listener) == 0;
        if (fresh) {
            log_.info(LogTopic::Server, "LEASEHOLD_CONTROL_OPEN",
                      "takes commands at " + text_of(context->socket));
        }
        asio::post(io_, [this, fresh, listener = listener, context = context] {
            listener->context = context;
            if (fresh) listen(listener);
        });
    }
    asio::post(io_, [this, opened] {
        for (const auto& known : connections_) {
            const auto connection = known.lock();
            // HTTPS connections always end, because the certificate files may have changed.
            const auto has_it = [&](const Opened::Endpoint& endpoint) {
                return endpoint.context.get() == &connection->context() ||
                       (endpoint.context->tls == nullptr &&
                        endpoint.context->socket == connection->context().socket);
            };
            if (connection && std::ranges::none_of(opened->endpoints, has_it)) connection->expire();
        }
    });
    for (const auto& listener : before) {
        log_.info(LogTopic::Server, "LEASEHOLD_CONTROL_CLOSED",
                  "no longer takes commands at " + text_of(listener->config));
        asio::post(io_, [listener] { listener->close(); });
    }
}

void ControlServer::Loop::listen(const std::shared_ptr<ListeningSocket>& listener) {
    listener->waiting.async_wait(asio::posix::stream_descriptor::wait_read,
                                 [this, listener](const error_code& error) {
                                     if (error || listener->context == nullptr) return;
                                     if (!has_memory_for([&] { accept(listener); }))
                                         listen(listener);
                                 });
}

void ControlServer::Loop::accept(const std::shared_ptr<ListeningSocket>& listener) {
    const int descriptor =
        accept4(listener->socket->descriptor(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (descriptor >= 0) {
        const std::string from = peer_address(descriptor);
        make_room();
        const bool over_unix = listener->config.type == Type::Unix;
        const auto connection = over_unix ? unix_connection(io_, descriptor, listener->context)
                                          : http_connection(io_, descriptor, listener->context);
        if (connection != nullptr) {
            connections_.push_back({connection, from});
            connection->start();
        }
    } else if (errno == EMFILE || errno == ENFILE || errno == ENOBUFS || errno == ENOMEM) {
        // The connection stays queued in the kernel, so listening again at once would spin.
        listener->pause.expires_after(to_chrono(kAcceptPause));
        return listener->pause.async_wait(
            [this, listener](const error_code&) { listen(listener); });
    }
    listen(listener);
}

void ControlServer::Loop::make_room() {
    connections_.remove_if(
        [](const TrackedConnection& known) { return known.connection.expired(); });
    if (connections_.size() < kConnectionsMax) return;
    // The address with the most connections loses its oldest idle one, so that a flood from one
    // address does not lock out the others.
    std::map<std::string_view, std::size_t> counts;
    for (const TrackedConnection& known : connections_) ++counts[known.from];
    const auto largest =
        std::ranges::max_element(counts, {}, [](const auto& count) { return count.second; });
    const auto is_idle = [&](const TrackedConnection& known) {
        return known.from == largest->first && !known.lock()->answering();
    };
    // Behind a proxy, a log-in has the same address as a flood of wrong passwords.
    auto oldest = std::ranges::find_if(connections_, [&](const TrackedConnection& known) {
        return is_idle(known) && !known.lock()->is_being_checked();
    });
    if (oldest == connections_.end()) oldest = std::ranges::find_if(connections_, is_idle);
    if (oldest == connections_.end()) oldest = connections_.begin();
    if (const auto connection = oldest->lock()) connection->close();
    connections_.erase(oldest);
}

ControlServer::ControlServer(ControlledFrontend& frontend, Authenticator& authenticator,
                             const Log& log)
    : frontend_(frontend), authenticator_(authenticator), log_(log) {}
ControlServer::~ControlServer() = default;

Result<std::shared_ptr<ControlServer::Opened>> ControlServer::open(
    const std::vector<ControlSocketConfig>& endpoints) {
    if (loop_ == nullptr) {
        try {
            loop_ = std::make_unique<Loop>(frontend_, authenticator_, log_);
        } catch (const std::runtime_error& problem) {
            return fail(std::string("cannot take commands: no thread or descriptor is left: ") +
                        problem.what());
        }
    }
    return loop_->open(endpoints);
}

void ControlServer::use(const std::shared_ptr<Opened>& opened) { loop_->use(opened); }

void ControlServer::post_change(std::function<void()> change) {
    loop_->post_change(std::move(change));
}

}  // namespace leasehold
