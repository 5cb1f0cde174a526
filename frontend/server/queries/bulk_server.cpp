#include "server/queries/bulk_server.h"

#include <array>
#include <future>
#include <list>
#include <stdexcept>
#include <utility>
// Boost 1.74 needs <utility> before its own headers.
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/ip/v6_only.hpp>
#include <boost/asio/post.hpp>

#include "cluster/member.h"
#include "server/queries/bulk_connection.h"
#include "server/runtime/clock.h"
#include "threads/thread.h"

namespace leasehold {

namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

/// Where accept() fails (no descriptor is left) it is tried again after this.
constexpr Duration kNextAccept = milliseconds(100);

Ip to_ip(const asio::ip::address& address) {
    return *(address.is_v4() ? Ip::from_bytes(address.to_v4().to_bytes())
                             : Ip::from_bytes(address.to_v6().to_bytes()));
}

/// Opened by one thread, used and closed by the server's.
struct BulkPlace {
    BulkPlace(asio::io_context& io, Family its_family, const Endpoint& its_endpoint)
        : family(its_family), endpoint(its_endpoint), acceptor(io), pause(io) {}

    Result<void> open() {
        const tcp::endpoint at(asio::ip::make_address(endpoint.address.text()), endpoint.port);
        error_code error;
        const auto step = [&](auto what) {
            if (!error) what();
        };
        close();
        acceptor.open(at.protocol(), error);
        step([&] { acceptor.set_option(tcp::acceptor::reuse_address(true), error); });
        step([&] {
            if (family == Family::V6) acceptor.set_option(asio::ip::v6_only(true), error);
        });
        step([&] { acceptor.bind(at, error); });
        step([&] { acceptor.listen(tcp::acceptor::max_listen_connections, error); });
        if (!error) return {};
        return fail("cannot take lease queries in bulk at " + endpoint.text() +
                    " (TCP): " + error.message() + "; see lease-query-ip and lease-query-tcp-port");
    }

    void close() {
        error_code ignored;
        acceptor.close(ignored);
        pause.cancel();
    }

    const Family family;
    const Endpoint endpoint;
    tcp::acceptor acceptor;
    asio::steady_timer pause;
};

}  // namespace

class BulkServer::Loop {
  public:
    explicit Loop(QueryContext& context)
        : context_(context), thread_("bulk queries", [this] { io_.run(); }) {}
    ~Loop() { end(); }

    Result<Switch> prepare(const Configs& configs);
    void terminate(Duration patience);
    void end() {
        io_.stop();
        thread_.join();
    }

  private:
    struct PlaceChange {
        std::vector<std::shared_ptr<BulkPlace>> wanted;
        std::vector<std::shared_ptr<BulkPlace>> fresh;      ///< open, but not accepting yet
        std::vector<std::shared_ptr<BulkPlace>> displaced;  ///< closed to make room for a fresh one
    };

    Result<void> open(BulkPlace& place, PlaceChange& change);
    void apply(const PlaceChange& change);
    void undo(const PlaceChange& change);
    void accept(const std::shared_ptr<BulkPlace>& place);
    void welcome(Family family, tcp::socket socket);

    QueryContext& context_;
    asio::io_context io_{1};
    /// Asio opens its own descriptors with the first of anything: now, where that may fail.
    const asio::steady_timer first_{io_};
    const asio::executor_work_guard<asio::io_context::executor_type> more_to_come_{
        io_.get_executor()};
    std::vector<std::shared_ptr<BulkPlace>> places_;  ///< main thread only
    /// Of the loop's thread.
    std::list<std::weak_ptr<BulkConnection>> connections_;
    Thread thread_;
};

Result<Switch> BulkServer::Loop::prepare(const Configs& configs) {
    const auto change = std::make_shared<PlaceChange>();
    for (const Family family : configs.families()) {
        const LeaseQueryConfig& config = configs.of(family)->lease_query;
        if (!config.bulk) continue;
        const Endpoint endpoint{config.address, config.port};
        const auto known = std::ranges::find(places_, endpoint, &BulkPlace::endpoint);
        if (known != places_.end()) {
            change->wanted.push_back(*known);
            continue;
        }
        auto place = std::make_shared<BulkPlace>(io_, family, endpoint);
        if (const auto opened = open(*place, *change); !opened) {
            undo(*change);
            return std::unexpected(opened.error());
        }
        change->wanted.push_back(place);
        change->fresh.push_back(std::move(place));
    }
    return Switch{[this, change] { apply(*change); }, [this, change] { undo(*change); }};
}

/// One address and the wildcard address cannot share a port, so the old socket has to close first.
Result<void> BulkServer::Loop::open(BulkPlace& place, PlaceChange& change) {
    Result<void> opened = place.open();
    for (const auto& old : places_) {
        const bool same_port =
            old->family == place.family && old->endpoint.port == place.endpoint.port;
        if (opened || !same_port) continue;
        std::promise<void> closed;
        asio::post(io_, [&] {
            old->close();
            closed.set_value();
        });
        closed.get_future().wait();
        change.displaced.push_back(old);
        opened = place.open();
    }
    return opened;
}

void BulkServer::Loop::apply(const PlaceChange& change) {
    for (const auto& place : change.fresh) {
        context_.listens(place->endpoint.text());
        asio::post(io_, [this, place] { accept(place); });
    }
    for (const auto& place : std::exchange(places_, change.wanted)) {
        if (std::ranges::find(places_, place) != places_.end()) continue;
        asio::post(io_, [place] { place->close(); });
    }
}

void BulkServer::Loop::undo(const PlaceChange& change) {
    // The loop's thread has not seen the fresh sockets yet.
    for (const auto& place : change.fresh) place->close();
    for (const auto& old : change.displaced) {
        if (old->open()) asio::post(io_, [this, old] { accept(old); });
    }
}

void BulkServer::Loop::terminate(Duration patience) {
    // Never set: the future is ready once the last connection has dropped the promise.
    auto open_ones = std::make_shared<std::promise<void>>();
    const std::future<void> all_closed = open_ones->get_future();
    asio::post(io_, [this, places = std::exchange(places_, {}), token = std::move(open_ones)] {
        for (const auto& place : places) place->close();
        for (const auto& known : connections_) {
            if (const auto connection = known.lock()) connection->terminate(token);
        }
    });
    all_closed.wait_for(to_chrono(patience));
}

void BulkServer::Loop::accept(const std::shared_ptr<BulkPlace>& place) {
    place->acceptor.async_accept([this, place](const error_code& error, tcp::socket socket) {
        if (!place->acceptor.is_open()) return;
        if (!error) {
            welcome(place->family, std::move(socket));
            return accept(place);
        }
        place->pause.expires_after(to_chrono(kNextAccept));
        place->pause.async_wait([this, place](const error_code& cancelled) {
            if (!cancelled) accept(place);
        });
    });
}

void BulkServer::Loop::welcome(Family family, tcp::socket socket) {
    error_code error, gone;
    const tcp::endpoint there = socket.remote_endpoint(gone), here = socket.local_endpoint(error);
    if (error || gone) return;
    const Ip from = to_ip(there.address()), own = to_ip(here.address());
    const auto config = context_.config(family);
    const LeaseQueryConfig& rules = config->lease_query;
    if (!may_ask(rules, from)) {
        return context_.rejected(from, "it is not among the 'requesters' of libdhcp_lease_query");
    }
    connections_.remove_if([](const auto& known) { return known.expired(); });
    if (connections_.size() >= rules.connections_max) {
        return context_.rejected(
            from, "there are max-requester-connections, " + std::to_string(rules.connections_max));
    }
    const auto connection = std::make_shared<BulkConnection>(
        io_, std::move(socket), family, Arrival{from, there.port(), own, {}, own}, context_);
    connections_.push_back(connection);
    connection->read();
}

BulkServer::BulkServer(QueryContext& context) : context_(context) {}
BulkServer::~BulkServer() = default;

Result<Switch> BulkServer::prepare(const Configs& configs) {
    if (loop_ == nullptr) {
        const auto is_asked = [](const auto& config) {
            return config != nullptr && config->lease_query.bulk;
        };
        if (!is_asked(configs.v4) && !is_asked(configs.v6)) return Switch{};
        try {
            loop_ = std::make_unique<Loop>(context_);
        } catch (const std::runtime_error& problem) {
            return fail(std::string("cannot take lease queries in bulk: ") + problem.what());
        }
    }
    return loop_->prepare(configs);
}

void BulkServer::terminate(Duration patience) {
    if (loop_ != nullptr) loop_->terminate(patience);
}

void BulkServer::end() {
    if (loop_ != nullptr) loop_->end();
}

}  // namespace leasehold
