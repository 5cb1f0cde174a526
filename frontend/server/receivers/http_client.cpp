#include "server/receivers/http_client.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <limits>
#include <optional>
#include <sstream>
#include <utility>
// Boost 1.74 needs <utility> before its own headers.
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <boost/beast/http/write.hpp>

#include "server/receivers/name_lookup.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using ErrorCode = boost::system::error_code;
using ReplyParser = http::response_parser<http::string_body>;

/// The rest of a longer answer is not read, and its connection is closed.
constexpr std::size_t kReplySizeMax = std::size_t{64} * 1024;
/// A waiting client notices an interruption within this time.
constexpr Duration kInterruptCheck = milliseconds(50);
/// A firewall may silently forget an idle connection, which would cost a whole timeout.
constexpr Duration kConnectionIdleMax = seconds(30);

std::string request_text(const HttpUrl& url, const HttpHeaders& headers, const std::string& body) {
    http::request<http::empty_body> head(http::verb::post, url.target, 11);
    head.set(http::field::host, url.authority);
    for (const auto& [name, value] : headers) head.insert(name, value);
    if (head.count(http::field::user_agent) == 0) head.set(http::field::user_agent, "Leasehold");
    head.content_length(body.size());
    std::ostringstream text;
    text << head.base();
    return text.str() + body;
}

}  // namespace

class HttpClient::Connection {
  public:
    Connection(HttpUrl url, std::string authorities)
        : url_(std::move(url)), authorities_(std::move(authorities)), lookup_(url_.host) {}

    void interrupt() { interrupted_ = true; }

    Result<HttpReply> post(const HttpHeaders& headers, const std::string& body, Duration timeout) {
        deadline_ = monotonic_now() + timeout;
        const std::string request = request_text(url_, headers, body);
        if (stream_ && monotonic_now() - used_at_ < kConnectionIdleMax) {
            auto reply = exchange(request);
            // The server may have closed the connection while it was idle.
            if (received_ > 0 || gives_up()) return reply;
        }
        if (const auto opened = open(); !opened) {
            stream_.reset();
            return tl::unexpected(opened.error());
        }
        return exchange(request);
    }

  private:
    /// One type of handler for all operations, so that each is compiled only once.
    struct Completion {
        Connection* owner;
        void operator()(const ErrorCode& error, std::size_t size = 0) const {
            owner->outcome_ = error;
            owner->transferred_ = size;
        }
    };

    bool gives_up() const { return interrupted_ || monotonic_now() >= deadline_; }

    /// Runs the operation that was just started. If it ends too late, the socket is closed.
    ErrorCode finish(MonotonicTime deadline) {
        io_.restart();
        while (!outcome_ && !interrupted_ && monotonic_now() < deadline) {
            io_.run_one_for(to_chrono(std::min(deadline - monotonic_now(), kInterruptCheck)));
        }
        if (!outcome_) {
            ErrorCode ignored;
            stream_->next_layer().close(ignored);
            io_.run();
            outcome_ = asio::error::make_error_code(asio::error::timed_out);
        }
        return *std::exchange(outcome_, std::nullopt);
    }

    Result<void> load_authorities() {
        ErrorCode error;
        SSL_CTX_set_min_proto_version(tls_.native_handle(), TLS1_2_VERSION);
        SSL_CTX_set_verify(tls_.native_handle(), SSL_VERIFY_PEER, nullptr);
        if (authorities_.empty()) {
            tls_.set_default_verify_paths(error);
        } else {
            tls_.add_certificate_authority(asio::buffer(authorities_), error);
        }
        if (error) return fail("its trust-anchor cannot be used (" + error.message() + ")");
        has_authorities_ = true;
        return {};
    }

    Result<void> open() {
        if (url_.https && !has_authorities_) {
            if (auto loaded = load_authorities(); !loaded) return loaded;
        }
        const auto addresses = lookup_.addresses([&] { return gives_up(); });
        if (!addresses) return tl::unexpected(addresses.error());
        ErrorCode error;
        auto left = static_cast<std::int64_t>(addresses->size());
        for (const Ip& address : *addresses) {
            stream_.emplace(io_, tls_);
            stream_->next_layer().async_connect(
                {asio::ip::make_address(address.text(), error), url_.port}, Completion{this});
            // An address that stays silent must leave time for the others.
            error = finish(monotonic_now() + Duration{(deadline_ - monotonic_now()).us / left--});
            if (!error) break;
        }
        if (error) return fail("cannot connect (" + error.message() + ")");
        stream_->next_layer().set_option(asio::ip::tcp::no_delay(true), error);
        return url_.https ? shake_hands() : Result<void>();
    }

    Result<void> shake_hands() {
        SSL* const ssl = stream_->native_handle();
        std::string host = url_.host;
        if (host.ends_with('.')) host.pop_back();
        // RFC 6066 §3: only a name is sent as the server's name.
        const bool is_set =
            Ip::from_text(host)
                ? X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), host.c_str()) == 1
                : SSL_set1_host(ssl, host.c_str()) == 1 &&
                      SSL_set_tlsext_host_name(ssl, host.data()) == 1;
        if (!is_set) return fail("TLS cannot use its host name");
        stream_->async_handshake(asio::ssl::stream_base::client, Completion{this});
        const ErrorCode error = finish(deadline_);
        if (!error) return {};
        const long verdict = SSL_get_verify_result(ssl);
        if (verdict == X509_V_OK) return fail("the TLS handshake failed (" + error.message() + ")");
        return fail(std::string("its certificate is refused (") +
                    X509_verify_cert_error_string(verdict) +
                    "): check the host in 'url', and 'trust-anchor'");
    }

    Result<HttpReply> exchange(const std::string& request) {
        if (url_.https) {
            asio::async_write(*stream_, asio::buffer(request), Completion{this});
        } else {
            asio::async_write(stream_->next_layer(), asio::buffer(request), Completion{this});
        }
        // A server may answer and close before it has read everything, so read in any case.
        const ErrorCode unsent = finish(deadline_);
        std::optional<ReplyParser> parser;
        const ErrorCode unread = read_reply(parser);
        used_at_ = monotonic_now();
        if (unsent || unread || !parser->keep_alive()) stream_.reset();
        if (parser->is_header_done()) {
            auto& reply = parser->get();
            return HttpReply{reply.result_int(), std::string(reply[http::field::retry_after]),
                             std::move(reply.body())};
        }
        if (interrupted_) return fail("the request was cancelled by a stop");
        if (gives_up()) return fail("no answer within the timeout");
        if (received_ > 0) return fail("its answer is not HTTP (" + unread.message() + ")");
        if (unsent) return fail("the connection broke (" + unsent.message() + ")");
        return HttpReply{};
    }

    ErrorCode read_more(std::string& unparsed) {
        std::array<char, 4096> chunk{};
        if (url_.https) {
            stream_->async_read_some(asio::buffer(chunk), Completion{this});
        } else {
            stream_->next_layer().async_read_some(asio::buffer(chunk), Completion{this});
        }
        const ErrorCode error = finish(deadline_);
        if (error) return error;
        unparsed.append(chunk.data(), transferred_);
        received_ += transferred_;
        return {};
    }

    /// After an error the parser may still have the header, which is all that counts.
    ErrorCode read_reply(std::optional<ReplyParser>& parser) {
        const auto start = [&] {
            parser.emplace().body_limit(std::numeric_limits<std::uint64_t>::max());
            parser->header_limit(kReplySizeMax);
        };
        start();
        received_ = 0;
        std::string unparsed;
        while (!parser->is_done()) {
            ErrorCode error = http::error::need_more;
            if (!unparsed.empty()) unparsed.erase(0, parser->put(asio::buffer(unparsed), error));
            if (error == http::error::need_more) error = read_more(unparsed);
            if (error) return error;
            // The parser stops after the header, before it reserves memory for the body.
            if (received_ > kReplySizeMax ||
                (parser->is_header_done() &&
                 parser->content_length().value_or(0) > kReplySizeMax)) {
                return http::error::body_limit;
            }
            // RFC 9110 §15.2: the real answer follows an informational one.
            if (parser->is_done() && parser->get().result_int() / 100 == 1) start();
        }
        // Surplus bytes would be taken for the answer to the next request.
        return unparsed.empty() ? ErrorCode() : http::error::unexpected_body;
    }

    const HttpUrl url_;
    const std::string authorities_;
    NameLookup lookup_;
    std::atomic<bool> interrupted_ = false;
    asio::io_context io_;
    asio::ssl::context tls_{asio::ssl::context::tls_client};
    bool has_authorities_ = false;
    /// Plain HTTP uses only its socket.
    std::optional<asio::ssl::stream<asio::ip::tcp::socket>> stream_;
    MonotonicTime deadline_, used_at_;
    std::optional<ErrorCode> outcome_;
    std::size_t transferred_ = 0, received_ = 0;
};

HttpClient::HttpClient(HttpUrl url, std::string authorities)
    : connection_(std::make_unique<Connection>(std::move(url), std::move(authorities))) {}

HttpClient::~HttpClient() = default;

Result<HttpReply> HttpClient::post(const HttpHeaders& headers, const std::string& body,
                                   Duration timeout) {
    return connection_->post(headers, body, timeout);
}

void HttpClient::interrupt() { connection_->interrupt(); }

}  // namespace leasehold
