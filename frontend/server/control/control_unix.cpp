// Commands over a unix socket: one JSON map comes in, one goes out, and the connection is closed.
#include <sys/socket.h>

#include <array>
#include <utility>
// Boost 1.74 needs <utility> before its own headers.
#include <boost/asio/buffer.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/write.hpp>

#include "control/json_scan.h"
#include "server/control/control_connection.h"

namespace leasehold {

namespace {

namespace asio = boost::asio;
using boost::system::error_code;

class UnixConnection : public ControlConnection {
  public:
    UnixConnection(asio::io_context& io, asio::local::stream_protocol::socket socket,
                   std::shared_ptr<const SocketContext> context)
        : ControlConnection(io, std::move(context)), socket_(std::move(socket)) {}

    void start() override {
        close_after(kReceiveMax);
        read();
    }

  private:
    void shut() override {
        error_code ignored;
        socket_.close(ignored);
    }

    void read() {
        socket_.async_read_some(
            asio::buffer(piece_),
            [this, self = shared_from_this()](const error_code& error, std::size_t size) {
                const std::string_view piece(piece_.data(), size);
                // A client may close its sending side after the request.
                const bool ended = error == asio::error::eof && !request_.empty();
                if (error && !ended) return close();
                if (request_.size() + size > size_max_) {
                    return refuse_for_now(std::string(kRequestTooLarge));
                }
                if (!share_.hold(request_.size() + size)) return refuse_for_now(kNoRoom);
                if (!has_memory_for([&] { request_ += piece; })) return refuse_for_now(kNoMemory);
                state_ = scan_.add(piece);
                if (state_ == JsonScan::State::Open && !ended) return read();
                answer(answer_unix, {sender(), std::exchange(request_, {})});
            });
    }

    void refuse_for_now(const std::string& why) override { send_answer({503, unix_refusal(why)}); }

    Caller sender() {
        ucred peer{};
        socklen_t size = sizeof peer;
        getsockopt(socket_.native_handle(), SOL_SOCKET, SO_PEERCRED, &peer, &size);
        const std::string uid = std::to_string(peer.uid);
        return {.name = "user " + uid + " of this host",
                .role = context_->socket.role,
                .user = "uid " + uid,
                .method = AuthMethod::UnixSocket};
    }

    void send_answer(HttpAnswer answer) override {
        answering_ = true;
        std::string().swap(request_);
        const bool fits = hold_answer(answer.body.size());
        send_more(fits ? std::move(answer.body) : unix_refusal(kNoRoom));
    }

    void send_more(std::string piece) override {
        answer_ = std::move(piece);
        close_after(time_for(answer_.size()));
        asio::async_write(socket_, asio::buffer(answer_),
                          [this, self = shared_from_this()](const error_code& error, std::size_t) {
                              error ? close() : go_on();
                          });
    }

    void go_on() {
        std::string().swap(answer_);
        release_piece();
        if (has_rest()) return fetch_more();
        state_ == JsonScan::State::Complete ? close() : linger();
    }

    /// After an early refusal, discards the rest of the request so the client can read the answer.
    void linger() {
        answering_ = false;
        error_code ignored;
        socket_.shutdown(asio::socket_base::shutdown_send, ignored);
        close_after(kLingerMax);
        drain();
    }

    void drain() {
        socket_.async_read_some(asio::buffer(piece_), [this, self = shared_from_this()](
                                                          const error_code& error, std::size_t) {
            error ? close() : drain();
        });
    }

    asio::local::stream_protocol::socket socket_;
    std::array<char, 16384> piece_{};
    const std::size_t size_max_ = request_size_max({"", context_->socket.role});
    JsonScan scan_;
    JsonScan::State state_ = JsonScan::State::Open;
    std::string request_, answer_;
};

}  // namespace

std::shared_ptr<ControlConnection> unix_connection(asio::io_context& io, int descriptor,
                                                   std::shared_ptr<const SocketContext> context) {
    asio::local::stream_protocol::socket socket(io);
    if (!adopt(socket, asio::local::stream_protocol(), descriptor)) return nullptr;
    return std::make_shared<UnixConnection>(io, std::move(socket), std::move(context));
}

}  // namespace leasehold
