#pragma once
// A bulk lease query connection. It answers one query at a time, and reads the next page from the
// database once the last one is sent. It lives on the server's thread while an operation is
// pending.

#include <array>
#include <memory>
#include <optional>
#include <span>
#include <utility>
// Boost 1.74 needs <utility> before its own headers.
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include "server/queries/query_context.h"
#include "server/queries/query_run.h"

namespace leasehold {

class BulkConnection : public std::enable_shared_from_this<BulkConnection> {
  public:
    /// `arrival` has the requester's address, and the local address that it connected to.
    BulkConnection(boost::asio::io_context& io, boost::asio::ip::tcp::socket socket, Family family,
                   Arrival arrival, QueryContext& context)
        : io_(io),
          socket_(std::move(socket)),
          patience_(io),
          pause_(io),
          family_(family),
          arrival_(std::move(arrival)),
          context_(context) {}

    /// Waits for a query.
    void read();
    void close();
    /// Closes the connection when the frontend stops. A running query ends with QueryTerminated.
    /// Holds `until_closed` until the socket is closed.
    void terminate(std::shared_ptr<void> until_closed);

  private:
    /// The next step after a write.
    enum class Next : std::uint8_t { Query, Page, Close };

    void read_message(std::size_t size);
    void answer();
    void ask(bool again = false);
    void send(const Result<std::vector<QueryAnswer>>& answers, bool over);
    void write(std::span<const QueryAnswer> answers, Next next);
    void expect_progress();

    boost::asio::io_context& io_;
    boost::asio::ip::tcp::socket socket_;
    boost::asio::steady_timer patience_, pause_;
    const Family family_;
    const Arrival arrival_;
    QueryContext& context_;
    std::array<std::uint8_t, 2> size_{};
    Bytes message_, out_;
    /// Only the store thread may use this while it reads a page.
    std::optional<QueryRun> run_;
    /// The message that ends the query if the frontend stops while a page is being read. It is
    /// built before the store thread gets `run_`.
    std::optional<QueryAnswer> termination_;
    bool writing_ = false, terminating_ = false;
    std::shared_ptr<void> until_closed_;
};

}  // namespace leasehold
