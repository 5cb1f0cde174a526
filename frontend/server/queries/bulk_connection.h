#pragma once
// A requester's connection. It answers one query after the other, and asks the database for the
// next page once the last one is sent. Lives on the server's thread for as long as something is
// awaited on it.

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
    /// `arrival`: the requester's address, and the one that it has called.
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
    /// The frontend stops: a query that is under way ends with QueryTerminated, and the connection
    /// is closed. `until_closed` is kept for so long.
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
    /// The desk's, while it has it.
    std::optional<QueryRun> run_;
    /// While a page is awaited: how the query ends at a stop. Made before the desk has `run_`.
    std::optional<QueryAnswer> termination_;
    bool writing_ = false, terminating_ = false;
    std::shared_ptr<void> until_closed_;
};

}  // namespace leasehold
