// An HTTP or HTTPS connection of the control server. It parses requests and sends answers. The
// routes and their access rules are in control/http/routes.h.
#include <algorithm>
#include <array>
#include <charconv>
#include <limits>
#include <optional>
#include <sstream>
#include <string>
#include <type_traits>
#include <utility>
// Boost 1.74 needs <utility> before its own headers.
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <boost/beast/http/write.hpp>

#include "base/text.h"
#include "control/http/routes.h"
#include "control/service/ha_status.h"
#include "server/control/control_admission.h"
#include "server/control/control_connection.h"

namespace leasehold {

namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using boost::system::error_code;
using Tcp = asio::ip::tcp;
using TlsStream = asio::ssl::stream<Tcp::socket>;

constexpr std::uint32_t kHeaderSizeMax = 16384;
constexpr std::string_view kHeaderTooLarge =
    "the request line and the headers are longer than 16 KiB together";
/// Includes the line ends around it. Trailers count as part of the last chunk's line.
constexpr std::size_t kChunkLineMax = 8192;
constexpr std::string_view kChunkLineTooLong =
    "the line that begins a chunk, or the last one with its trailers, is longer than 8 KiB";
constexpr std::string_view kLastChunk = "0\r\n\r\n";
constexpr std::size_t kReadSize = 16384;
constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
/// The pauses between two looks at an admission that waits for the database or a hash.
constexpr Duration kFirstAdmissionPause = milliseconds(1), kAdmissionPauseMax = milliseconds(20);

std::string_view view(boost::beast::string_view text) { return {text.data(), text.size()}; }

/// `Stream`: Tcp::socket or TlsStream.
template <class Stream>
class HttpConnection : public ControlConnection {
  public:
    template <class... Tls>
    HttpConnection(asio::io_context& io, Tcp::socket socket,
                   std::shared_ptr<const SocketContext> context, Tls&... tls)
        : ControlConnection(io, std::move(context)),
          stream_(std::move(socket), tls...),
          admission_timer_(io) {}

    void start() override {
        close_after(kReceiveMax);
        if constexpr (kTls) {
            stream_.async_handshake(asio::ssl::stream_base::server,
                                    [this, self = shared_from_this()](const error_code& error) {
                                        error ? fail_handshake(error) : read_header();
                                    });
        } else {
            read_header();
        }
    }
    bool is_being_checked() const override { return admission_ && admission_->is_open(); }

  private:
    static constexpr bool kTls = std::is_same_v<Stream, TlsStream>;

    Tcp::socket& socket() {
        if constexpr (kTls)
            return stream_.next_layer();
        else
            return stream_;
    }

    void shut() override {
        error_code ignored;
        socket().close(ignored);
    }

    /// Logs a TLS error and ends the connection. A port probe causes a different error, and is not
    /// logged.
    void fail_handshake(const error_code& error) {
        if (error.category() != asio::error::get_ssl_category()) return close();
        context_->refused.could_not_use_tls(address(), context_->socket, error.message());
        // Keep the socket open until the client has read the TLS alert.
        close_after(kLingerMax);
        linger();
    }

    /// Reads more data into buffer_, and then calls `then`.
    void read_more(void (HttpConnection::*then)()) {
        stream_.async_read_some(
            buffer_.prepare(kReadSize),
            [this, then, self = shared_from_this()](const error_code& error, std::size_t size) {
                if (error) return close();
                buffer_.commit(size);
                (this->*then)();
            });
    }

    /// Parses the buffered header from the start, with a new parser each time. A resumed parser
    /// waits for the empty line before it checks anything, and so misses malformed lines.
    void read_header() {
        if (buffer_.size() == 0) return read_more(&HttpConnection::read_header);
        parser_.emplace();
        parser_->header_limit(kHeaderSizeMax);
        // begin_body() applies the limit, which depends on the caller.
        parser_->body_limit(std::numeric_limits<std::uint64_t>::max());
        error_code error;
        const std::size_t used = parser_->put(asio::buffer(buffer_.data(), kHeaderSizeMax), error);
        if (error == http::error::need_more || error == http::error::header_limit) {
            if (buffer_.size() >= kHeaderSizeMax) return refuse(400, kHeaderTooLarge);
            return read_more(&HttpConnection::read_header);
        }
        if (error) return refuse_malformed(error);
        buffer_.consume(used);
        check_header();
    }

    std::string joined_headers(const char* name, const char* separator) const {
        std::vector<std::string_view> values;
        const auto [first, end] = parser_->get().equal_range(name);
        for (auto field = first; field != end; ++field) values.push_back(view(field->value()));
        return join(values, separator);
    }

    /// Admits or refuses the request before reading its body, which a stranger may have made large.
    void check_header() {
        const auto& header = parser_->get();
        head_ = {method(),
                 view(header.target()),
                 {view(header[http::field::host]), view(header[http::field::origin]),
                  view(header["Sec-Fetch-Site"])},
                 view(header["Sec-Fetch-Mode"]),
                 view(header[http::field::authorization]),
                 view(header[http::field::content_encoding]),
                 view(header["X-Requested-With"]),
                 joined_headers("Cookie", ";"),
                 joined_headers("X-Forwarded-For", ",")};
        admit(head_.method == HttpMethod::Post ? &HttpConnection::begin_body
                                               : &HttpConnection::run_handler);
    }

    /// Calls `then` if the request is admitted, and otherwise answers it.
    void admit(void (HttpConnection::*then)()) {
        close_after(kReceiveMax);
        admission_.emplace(head_, *context_, address(), certificate_subject());
        await_admission(then, kFirstAdmissionPause);
    }

    void await_admission(void (HttpConnection::*then)(), Duration pause) {
        if (admission_->decide()) {
            if (const auto& answer = admission_->answer()) return write(*answer, false);
            return (this->*then)();
        }
        close_after(kReceiveMax);  // the Gatekeeper bounds this wait
        admission_timer_.expires_after(to_chrono(pause));
        admission_timer_.async_wait(
            [this, then, pause, self = shared_from_this()](const error_code&) {
                if (socket().is_open())
                    await_admission(then, std::min(pause + pause, kAdmissionPauseMax));
            });
    }

    /// Empty unless the client has shown a certificate, which the handshake has then verified.
    std::string certificate_subject() {
        std::array<char, 256> subject{};
        if constexpr (kTls) {
            if (const X509* shown = SSL_get0_peer_certificate(stream_.native_handle())) {
                X509_NAME_oneline(X509_get_subject_name(shown), subject.data(),
                                  static_cast<int>(subject.size()));
            }
        }
        return subject.data();
    }

    void begin_body() {
        const std::uint64_t size = parser_->content_length().value_or(0);
        body_left_ = request_size_max(admission_->caller());
        if (size > body_left_) return refuse(413, kRequestTooLarge);
        parser_->body_limit(body_left_);
        // The parser allocates the whole Content-Length at once.
        if (!share_.hold(size)) return refuse(503, kNoRoom);
        body_begun_ = monotonic_now();
        close_after(time_for(size));
        // RFC 9110 §10.1.1
        if (lower_case(view(parser_->get()[http::field::expect])) != "100-continue")
            return read_body();
        asio::async_write(stream_, asio::buffer(kContinue),
                          [this, self = shared_from_this()](const error_code& error, std::size_t) {
                              error ? close() : read_body();
                          });
    }

    HttpMethod method() const {
        const auto& header = parser_->get();
        const http::verb verb = header.method();
        if (verb == http::verb::post) return HttpMethod::Post;
        if (!parser_->is_done()) return HttpMethod::Other;  // it has a body
        if (verb == http::verb::get || verb == http::verb::head) return HttpMethod::Get;
        const bool is_preflight = verb == http::verb::options &&
                                  header.find("Access-Control-Request-Method") != header.end();
        return is_preflight ? HttpMethod::Preflight : HttpMethod::Other;
    }

    /// Chunk lines count towards the body's limit, so that a client cannot send them forever.
    void read_body() {
        const bool chunked = parser_->chunked();
        // Beast asserts that it is given at least an empty last chunk.
        while (!parser_->is_done() && buffer_.size() >= (chunked ? kLastChunk.size() : 1)) {
            const auto window = asio::buffer(buffer_.data(), kChunkLineMax);
            error_code error;
            std::size_t used = 0;
            if (!has_memory_for([&] { used = parser_->put(window, error); })) {
                return refuse(503, kNoMemory);
            }
            if (error && error != http::error::need_more) return refuse_malformed(error);
            if (used > body_left_) return refuse(413, kRequestTooLarge);
            body_left_ -= used;
            buffer_.consume(used);
            if (used > 0) continue;
            if (window.size() == kChunkLineMax) return refuse(400, kChunkLineTooLong);
            break;
        }
        if (chunked) {
            const std::size_t size = parser_->get().body().size();
            if (!share_.hold(size)) return refuse(503, kNoRoom);
            close_after(time_for(size) - (monotonic_now() - body_begun_));
        }
        if (!parser_->is_done()) return read_more(&HttpConnection::read_body);
        // The user may have been removed while a slow body arrived.
        monotonic_now() > body_begun_ + seconds(1) ? admit(&HttpConnection::run_handler)
                                                   : run_handler();
    }

    void run_handler() {
        const Route& route = *find_route(head_.method, head_.target);
        ControlRequest request{admission_->caller(), std::exchange(parser_->get().body(), {}),
                               std::string(view(parser_->get().target()))};
        request.accept_encoding = joined_headers("Accept-Encoding", ",");
        if (route.thread == RouteThread::Commands) {
            return answer(route.handler, std::move(request));
        }
        send_answer(route.handler(request, context_->frontend, nullptr).value());
    }
    void send_answer(HttpAnswer answer) override {
        write(std::move(answer), parser_->get().keep_alive());
    }
    void refuse_for_now(const std::string& why) override { refuse(503, why); }
    std::string address() {
        error_code gone;
        return stream_.lowest_layer().remote_endpoint(gone).address().to_string();
    }

    void refuse_malformed(const error_code& error) {
        if (error == http::error::body_limit) return refuse(413, kRequestTooLarge);
        refuse(400, "the request is not valid HTTP (" + error.message() + ")");
    }

    void refuse(unsigned status, std::string_view why = "") {
        write(http_refusal(status, why), false);
    }

    /// If `more` is true, the connection stays open for another request.
    void write(HttpAnswer answer, bool more) {
        answering_ = true;
        std::string().swap(parser_->get().body());
        if (!hold_answer(answer.body.size())) answer = http_refusal(503, kNoRoom);
        stays_open_ = more && (!has_rest() || reads_chunks());
        std::string header = header_of(answer);
        if (has_rest()) return send_piece(std::move(header), std::move(answer.body));
        // The answer to HEAD has the body's length, but no body (RFC 9110 §9.3.2).
        if (parser_->get().method() == http::verb::head) answer.body.clear();
        send({std::move(header), std::move(answer.body), ""});
    }

    /// False for HTTP/1.0, where closing the connection ends a long answer instead (RFC 9112 §6.3).
    bool reads_chunks() const { return parser_->get().version() != 10; }

    void send_more(std::string piece) override { send_piece("", std::move(piece)); }

    /// Sends a piece, as a chunk if possible (RFC 9112 §7.1). An empty piece is the last chunk.
    void send_piece(std::string before, std::string piece) {
        if (reads_chunks()) {
            std::array<char, 16> digits{};
            char* const end =
                std::to_chars(digits.data(), digits.data() + digits.size(), piece.size(), 16).ptr;
            before.append(digits.data(), end).append("\r\n");
        }
        send({std::move(before), std::move(piece), reads_chunks() ? "\r\n" : ""});
    }

    std::string header_of(const HttpAnswer& answer) const {
        http::response<http::empty_body> response;
        response.result(answer.status);
        response.version(parser_->get().version() == 10 ? 10 : 11);
        for (const auto& [name, value] : context_->socket.headers) {
            response.insert(name, value);
        }
        for (const auto& [name, value] : answer.headers) {
            response.set(std::string(name), std::string(value));
        }
        if (parser_->is_header_done() && method() == HttpMethod::Preflight) {
            response.set(http::field::access_control_allow_headers, "Authorization, Content-Type");
        }
        response.set(http::field::date, http_date(wall_now()));  // RFC 9110 §6.6.1
        response.set(http::field::content_type,
                     boost::beast::string_view(answer.type.data(), answer.type.size()));
        for (const auto& [name, value] : answer.added_headers) response.insert(name, value);
        if (response.count(http::field::cache_control) == 0) {
            response.set(http::field::cache_control, "no-store");
        }
        response.keep_alive(stays_open_);
        if (!has_rest()) response.content_length(answer.body.size());
        if (has_rest() && reads_chunks()) response.chunked(true);
        std::ostringstream text;
        text << response.base();
        return text.str();
    }

    /// A piece of a body, with the header or chunk framing around it.
    struct Outgoing {
        std::string before, body, behind;
    };

    void send(Outgoing outgoing) {
        outgoing_ = std::move(outgoing);
        close_after(time_for(outgoing_->body.size()));
        const std::array buffers{asio::buffer(outgoing_->before), asio::buffer(outgoing_->body),
                                 asio::buffer(outgoing_->behind)};
        asio::async_write(stream_, buffers,
                          [this, self = shared_from_this()](const error_code& error, std::size_t) {
                              if (error) return close();
                              outgoing_.reset();
                              release_piece();
                              has_rest() ? fetch_more() : end_answer();
                          });
    }

    void end_answer() {
        answering_ = false;
        if (!stays_open_ || expired_) return end_connection();
        close_after(kIdleMax);
        read_header();
    }

    void end_connection() {
        close_after(kLingerMax);
        if constexpr (kTls) {
            stream_.async_shutdown(
                [this, self = shared_from_this()](const error_code&) { linger(); });
        } else {
            linger();
        }
    }

    void linger() {
        error_code error;
        socket().shutdown(Tcp::socket::shutdown_send, error);
        if (error) return close();
        buffer_.clear();
        drain();
    }

    void drain() {
        socket().async_read_some(
            buffer_.prepare(kReadSize),
            [this, self = shared_from_this()](const error_code& error, std::size_t) {
                error ? close() : drain();
            });
    }

    Stream stream_;
    asio::steady_timer admission_timer_;
    RequestHead head_{};  ///< of the current request; it points into parser_
    std::optional<HttpAdmission> admission_;
    boost::beast::flat_buffer buffer_;
    std::optional<http::request_parser<http::string_body>> parser_;
    std::size_t body_left_ = 0;  ///< octets until the limit
    MonotonicTime body_begun_;
    std::optional<Outgoing> outgoing_;
    bool stays_open_ = false;
};

}  // namespace

std::shared_ptr<ControlConnection> http_connection(asio::io_context& io, int descriptor,
                                                   std::shared_ptr<const SocketContext> context) {
    const bool v4 = context->socket.address.is_v4();
    Tcp::socket socket(io);
    if (!adopt(socket, v4 ? Tcp::v4() : Tcp::v6(), descriptor)) return nullptr;
    if (context->tls == nullptr) {
        return std::make_shared<HttpConnection<Tcp::socket>>(io, std::move(socket),
                                                             std::move(context));
    }
    asio::ssl::context& tls = *context->tls;
    return std::make_shared<HttpConnection<TlsStream>>(io, std::move(socket), std::move(context),
                                                       tls);
}

}  // namespace leasehold
