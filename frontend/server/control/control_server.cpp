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
#include <thread>
#include <utility>
// Boost 1.74 needs <utility> before its own headers.
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/post.hpp>

#include "server/control/control_connection.h"
#include "server/control/control_socket.h"
#include "server/control/control_tls.h"

namespace leasehold {

namespace {

namespace asio = boost::asio;
using boost::system::error_code;
using Type = ControlSocketConfig::Type;

/// Where accept() fails (no descriptor is left) it is tried again after this.
constexpr Duration kAcceptPause = milliseconds(100);
/// What the answers on their way get when the server ends.
constexpr Duration kLastWords = milliseconds(500);

std::string name_of_this_host() {
    std::array<char, 256> name{};
    return gethostname(name.data(), name.size() - 1) == 0 ? name.data() : "";
}

/// The other side's address; "" over a unix socket.
std::string address_behind(int descriptor) {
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

/// An endpoint that listens. Opened by one thread, used and closed by the server's.
struct Place {
    Place(asio::io_context& io, const ControlSocketConfig& where,
          std::unique_ptr<ControlSocket> opened)
        : config(where), socket(std::move(opened)), waiting(io), pause(io) {}

    /// Error: there is no descriptor left.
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
    asio::posix::stream_descriptor waiting;  ///< the same socket; Asio closes what it is given
    asio::steady_timer pause;
    std::shared_ptr<const ControlTerms> terms;  ///< nullptr: not used yet, or not any more

    void close() {
        terms = nullptr;
        error_code ignored;
        waiting.close(ignored);
        pause.cancel();
        socket.reset();
    }
};

}  // namespace

struct ControlServer::Opened {
    struct Endpoint {
        std::shared_ptr<Place> place;
        std::shared_ptr<const ControlTerms> terms;
    };
    std::vector<Endpoint> endpoints;
};

class ControlServer::Loop {
  public:
    Loop(ControlledFrontend& frontend, const Log& log)
        : frontend_(frontend), log_(log), thread_([this] { run(); }) {}
    ~Loop();

    Result<std::shared_ptr<Opened>> open(const std::vector<ControlSocketConfig>& endpoints);
    void use(const std::shared_ptr<Opened>& opened);

  private:
    void run();
    Result<std::shared_ptr<Place>> find_or_open(const ControlSocketConfig& config,
                                                std::span<const ControlSocketConfig> wanted) const;
    void listen(const std::shared_ptr<Place>& place);
    void accept(const std::shared_ptr<Place>& place);
    void make_room();

    ControlledFrontend& frontend_;
    const Log& log_;
    const std::string own_name_ = name_of_this_host();
    std::size_t memory_used_ = 0;   ///< by connections, which io_ may keep
    RefusedCallers refused_{log_};  ///< likewise
    mutable asio::io_context io_{1};
    /// Asio opens its own descriptors with the first of anything: now, where that may fail.
    asio::steady_timer first_{io_};
    std::vector<std::shared_ptr<Place>> places_;  ///< as open() and use() know them
    struct Known {
        std::weak_ptr<ControlConnection> connection;
        std::string from;
        std::shared_ptr<ControlConnection> lock() const { return connection.lock(); }
    };
    /// Of the loop's thread; the oldest first.
    std::list<Known> connections_;
    asio::thread_pool commands_{1};
    std::thread thread_;
};

ControlServer::Loop::~Loop() {
    use(std::make_shared<Opened>());
    // The answers of commands that are under way, such as shutdown, are posted before the stop.
    commands_.join();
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
    {
        const auto more_to_come = asio::make_work_guard(io_);
        // A connection whose handler ran out of memory ends when its time is up.
        while (!has_memory_for([this] { io_.run(); })) continue;
    }
    // What is left are answers on their way.
    io_.restart();
    (void)has_memory_for([this] { io_.run_for(to_chrono(kLastWords)); });
}

Result<std::shared_ptr<ControlServer::Opened>> ControlServer::Loop::open(
    const std::vector<ControlSocketConfig>& endpoints) {
    auto opened = std::make_shared<Opened>();
    for (const ControlSocketConfig& endpoint : endpoints) {
        std::shared_ptr<asio::ssl::context> tls;
        if (endpoint.type == Type::Https) {
            auto made = control_tls(endpoint);
            if (!made) return tl::unexpected(made.error());
            tls = std::move(*made);
        }
        auto place = find_or_open(endpoint, endpoints);
        if (!place) return tl::unexpected(place.error());
        opened->endpoints.push_back(
            {std::move(*place),
             std::make_shared<const ControlTerms>(ControlTerms{
                 endpoint, Credentials(endpoint.clients, endpoint.role), std::move(tls), frontend_,
                 own_name_, memory_used_, refused_, commands_})});
    }
    return opened;
}

Result<std::shared_ptr<Place>> ControlServer::Loop::find_or_open(
    const ControlSocketConfig& config, std::span<const ControlSocketConfig> wanted) const {
    const ControlSocket* leaving = nullptr;
    for (const auto& place : places_) {
        if (same_place(place->config, config)) return place;
        const bool stays = std::ranges::any_of(wanted, [&](const ControlSocketConfig& endpoint) {
            return same_place(endpoint, place->config);
        });
        const bool overlaps = place->config.type != Type::Unix && config.type != Type::Unix &&
                              place->config.port == config.port;
        if (!stays && overlaps) leaving = place->socket.get();
    }
    auto socket = ControlSocket::open(config, leaving);
    if (!socket) return tl::unexpected(socket.error());
    auto place = std::make_shared<Place>(io_, config, std::move(*socket));
    return place->watch().map([&] { return place; });
}

void ControlServer::Loop::use(const std::shared_ptr<Opened>& opened) {
    std::vector<std::shared_ptr<Place>> before = std::exchange(places_, {});
    for (const auto& [place, terms] : opened->endpoints) {
        places_.push_back(place);
        const bool fresh = std::erase(before, place) == 0;
        if (fresh) {
            log_.info(LogTopic::Server, "LEASEHOLD_CONTROL_OPEN",
                      "takes commands at " + text_of(terms->socket));
        }
        asio::post(io_, [this, fresh, place = place, terms = terms] {
            place->terms = terms;
            if (fresh) listen(place);
        });
    }
    asio::post(io_, [this, opened] {
        for (const auto& known : connections_) {
            const auto connection = known.lock();
            // Over https everybody shows a certificate again: the files may be others.
            const auto has_it = [&](const Opened::Endpoint& endpoint) {
                return endpoint.terms.get() == &connection->terms() ||
                       (endpoint.terms->tls == nullptr &&
                        endpoint.terms->socket == connection->terms().socket);
            };
            if (connection && std::ranges::none_of(opened->endpoints, has_it)) connection->expire();
        }
    });
    for (const auto& place : before) {
        log_.info(LogTopic::Server, "LEASEHOLD_CONTROL_CLOSED",
                  "no longer takes commands at " + text_of(place->config));
        asio::post(io_, [place] { place->close(); });
    }
}

void ControlServer::Loop::listen(const std::shared_ptr<Place>& place) {
    place->waiting.async_wait(asio::posix::stream_descriptor::wait_read,
                              [this, place](const error_code& error) {
                                  if (error || place->terms == nullptr) return;
                                  if (!has_memory_for([&] { accept(place); })) listen(place);
                              });
}

void ControlServer::Loop::accept(const std::shared_ptr<Place>& place) {
    const int descriptor =
        accept4(place->socket->descriptor(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (descriptor >= 0) {
        const std::string from = address_behind(descriptor);
        make_room();
        const bool over_unix = place->config.type == Type::Unix;
        const auto connection = over_unix ? unix_connection(io_, descriptor, place->terms)
                                          : http_connection(io_, descriptor, place->terms);
        if (connection != nullptr) {
            connections_.push_back({connection, from});
            connection->start();
        }
    } else if (errno == EMFILE || errno == ENFILE || errno == ENOBUFS || errno == ENOMEM) {
        // It waits in the kernel, and would wake us at once.
        place->pause.expires_after(to_chrono(kAcceptPause));
        return place->pause.async_wait([this, place](const error_code&) { listen(place); });
    }
    listen(place);
}

void ControlServer::Loop::make_room() {
    connections_.remove_if([](const Known& known) { return known.connection.expired(); });
    if (connections_.size() < kConnectionsMax) return;
    // Whoever has most of them loses one: a crowd from one address leaves the others heard.
    std::map<std::string_view, std::size_t> crowds;
    for (const Known& known : connections_) ++crowds[known.from];
    const auto largest =
        std::ranges::max_element(crowds, {}, [](const auto& crowd) { return crowd.second; });
    auto oldest = std::ranges::find_if(connections_, [&](const Known& known) {
        return known.from == largest->first && !known.lock()->answering();
    });
    if (oldest == connections_.end()) oldest = connections_.begin();
    if (const auto connection = oldest->lock()) connection->close();
    connections_.erase(oldest);
}

ControlServer::ControlServer(ControlledFrontend& frontend, const Log& log)
    : frontend_(frontend), log_(log) {}
ControlServer::~ControlServer() = default;

Result<std::shared_ptr<ControlServer::Opened>> ControlServer::open(
    const std::vector<ControlSocketConfig>& endpoints) {
    if (loop_ == nullptr) {
        try {
            loop_ = std::make_unique<Loop>(frontend_, log_);
        } catch (const std::runtime_error& problem) {
            return fail(std::string("cannot take commands: no thread or descriptor is left: ") +
                        problem.what());
        }
    }
    return loop_->open(endpoints);
}

void ControlServer::use(const std::shared_ptr<Opened>& opened) { loop_->use(opened); }

}  // namespace leasehold
