#include "server/queries/bulk_connection.h"

#include <boost/asio/buffer.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>

#include "server/runtime/clock.h"

namespace leasehold {

namespace {

namespace asio = boost::asio;
using boost::system::error_code;

/// A query names an identifier or two.
constexpr std::size_t kQuerySizeMax = 4096;
/// The delay before a retry when the store thread's queue is full.
constexpr Duration kPause = milliseconds(100);

}  // namespace

// RFC 6926 §6.1, RFC 5460 §5.1, either way: size[2] message[size]

void BulkConnection::close() {
    patience_.cancel();
    pause_.cancel();
    error_code ignored;
    socket_.close(ignored);
    until_closed_.reset();
}

/// RFC 6926 §8.5, RFC 5460 §7.4. A page that is being written is finished first.
void BulkConnection::terminate(std::shared_ptr<void> until_closed) {
    if (!socket_.is_open()) return;
    terminating_ = true;
    until_closed_ = std::move(until_closed);
    if (writing_) return;
    if (!termination_) return close();
    write({&*termination_, 1}, Next::Close);
}

/// Restarts the idle timeout, after which the connection closes.
void BulkConnection::expect_progress() {
    const auto config = context_.config(family_);
    patience_.expires_after(to_chrono(seconds(config->lease_query.idle_max_s)));
    patience_.async_wait([self = shared_from_this()](const error_code& error) {
        // A replaced timeout may already have been queued, so check the current one.
        const bool is_over = self->patience_.expiry() <= std::chrono::steady_clock::now();
        if (!error && is_over) self->close();
    });
}

void BulkConnection::read() {
    expect_progress();
    asio::async_read(socket_, asio::buffer(size_),
                     [self = shared_from_this()](const error_code& error, std::size_t) {
                         if (error) return self->close();
                         self->read_message(Reader(self->size_).u16());
                     });
}

void BulkConnection::read_message(std::size_t size) {
    if (size > kQuerySizeMax) return close();
    message_.resize(size);
    asio::async_read(socket_, asio::buffer(message_),
                     [self = shared_from_this()](const error_code& error, std::size_t) {
                         if (error) return self->close();
                         self->answer();
                     });
}

void BulkConnection::answer() {
    if (terminating_) return;
    auto query = context_.read(family_, message_, arrival_, /*bulk=*/true);
    if (!query) return close();
    if (!query->search) return send(std::vector{query->refusal}, true);
    run_.emplace(std::move(*query));
    ask();
}

void BulkConnection::ask(bool again) {
    if (!again) {
        expect_progress();
        termination_ = run_->broken_off("the server stops");
        if (terminating_) return write({&*termination_, 1}, Next::Close);
    }
    const std::size_t limit = run_->query().config->lease_query.page_size;
    const bool posted =
        context_.post([self = shared_from_this(), limit](const Stores& stores) mutable {
            auto answers = self->run_->next(*stores.leases, limit);
            asio::io_context& io = self->io_;
            // Move `self`, so that the connection is destroyed on its own thread.
            asio::post(io, [self = std::move(self), answers = std::move(answers)] {
                self->send(answers, self->run_->over());
            });
        });
    if (posted) return;
    pause_.expires_after(to_chrono(kPause));
    pause_.async_wait([self = shared_from_this()](const error_code& error) {
        if (!error && !self->terminating_) self->ask(/*again=*/true);
    });
}

/// Sends a page. After a database error it sends a status and closes instead (RFC 6926 §8.5).
void BulkConnection::send(const Result<std::vector<QueryAnswer>>& answers, bool over) {
    if (terminating_) return;  // the query has been ended already
    termination_.reset();
    if (answers) return write(*answers, over ? Next::Query : Next::Page);
    context_.not_answered(family_, Counter::ProcessingFailed, answers.error().message);
    write(std::vector{run_->broken_off("the database does not answer")}, Next::Close);
}

void BulkConnection::write(std::span<const QueryAnswer> answers, Next next) {
    Writer out;
    for (const QueryAnswer& one : answers) {
        out.u16(static_cast<std::uint16_t>(one.wire.size()));
        out.bytes(one.wire);
        context_.sent(family_, one, arrival_.source);
    }
    out_ = out.take();
    expect_progress();
    writing_ = true;
    asio::async_write(socket_, asio::buffer(out_),
                      [self = shared_from_this(), next](const error_code& error, std::size_t) {
                          self->writing_ = false;
                          if (error || next == Next::Close) return self->close();
                          if (next == Next::Page) return self->ask();
                          self->terminating_ ? self->close() : self->read();
                      });
}

}  // namespace leasehold
