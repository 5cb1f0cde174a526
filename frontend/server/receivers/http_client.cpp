#include "server/receivers/http_client.h"

#include <curl/curl.h>
#include <openssl/ssl.h>
#include <poll.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <system_error>
#include <utility>

#include "base/ip.h"
#include "base/text.h"
#include "server/runtime/clock.h"
#include "threads/task.h"

namespace leasehold {
namespace {

/// The rest of a longer answer is not read, and its connection is closed.
constexpr std::size_t kReplySizeMax = std::size_t{64} * 1024;
/// A firewall may silently forget an idle connection, which would cost a whole timeout.
constexpr Duration kConnectionIdleMax = seconds(30);
/// A waiting client notices an interruption within this time.
constexpr int kInterruptCheckMs = 50;

using CurlList = std::unique_ptr<curl_slist, void (*)(curl_slist*)>;

/// Null if memory has run out.
CurlList header_list(const HttpUrl& url, HttpHeaders headers) {
    const auto add_default = [&](const std::string& name, const std::string& value) {
        const auto is_it = [&](const auto& one) {
            return lower_case(one.first) == lower_case(name);
        };
        if (std::ranges::none_of(headers, is_it)) headers.emplace_back(name, value);
    };
    add_default("User-Agent", "Leasehold");
    // An empty value removes libcurl's own header.
    add_default("Accept", "");
    add_default("Expect", "");
    CurlList list(curl_slist_append(nullptr, ("Host: " + url.authority).c_str()),
                  curl_slist_free_all);
    for (auto& [name, value] : headers) {
        // "Name;" is libcurl's notation for a blank value.
        const bool is_blank = !value.empty() && trimmed(value).empty();
        const char* const line = name.append(is_blank ? ";" : ": " + value).c_str();
        if (list && curl_slist_append(list.get(), line) == nullptr) list.reset();
    }
    return list;
}

std::string bracketed_if_v6(const std::string& host) {
    return host.find(':') == std::string::npos ? host : "[" + host + "]";
}

std::string server_url(const HttpUrl& url) {
    return (url.https ? "https://" : "http://") + bracketed_if_v6(url.host) + ":" +
           std::to_string(url.port);
}

/// OpenSSL compares the host with the certificate. libcurl would take an address from the common
/// name, and refuse a name there if the alternative names are all addresses. It would also write
/// the keys to SSLKEYLOGFILE, and ignore SSL_CERT_FILE and SSL_CERT_DIR.
CURLcode set_up_tls(CURL*, void* context, void* webhook) {
    auto* const tls = static_cast<SSL_CTX*>(context);
    const auto& settings = *static_cast<const WebhookSettings*>(webhook);
    std::string host = settings.url.host;
    if (host.ends_with('.')) host.pop_back();
    X509_VERIFY_PARAM* const wanted = SSL_CTX_get0_param(tls);
    const int is_named = Ip::from_text(host) ? X509_VERIFY_PARAM_set1_ip_asc(wanted, host.c_str())
                                             : X509_VERIFY_PARAM_set1_host(wanted, host.c_str(), 0);
    // An empty name would turn the comparison off.
    if (is_named != 1 || host.empty()) return CURLE_SSL_CONNECT_ERROR;
    SSL_CTX_set_keylog_callback(tls, nullptr);
    const bool is_set = !settings.authorities.empty() || SSL_CTX_set_default_verify_paths(tls) == 1;
    return is_set ? CURLE_OK : CURLE_SSL_CACERT_BADFILE;
}

/// libcurl reports 200 for some status lines that it cannot parse.
bool names_status(std::string_view line, long status) {
    line.remove_prefix(std::min(line.find(' '), line.size()));
    return trimmed(line).starts_with(std::to_string(status));
}

CURL* new_curl_handle() {
    static const CURLcode kInitialised = curl_global_init(CURL_GLOBAL_DEFAULT);
    return kInitialised == CURLE_OK ? curl_easy_init() : nullptr;
}

}  // namespace

class HttpClient::Connection {
  public:
    Connection(WebhookSettings settings, Resolve resolve)
        : settings_(std::move(settings)), resolve_(std::move(resolve)) {}

    void interrupt() { interrupted_ = true; }

    /// A POST, or a GET if `body` is nullptr.
    Result<HttpReply> send(const HttpHeaders& headers, const std::string* body) {
        const MonotonicTime deadline = monotonic_now() + settings_.timeout;
        if (!has_usable_connection()) {
            multi_.reset(curl_multi_init());
            kept_socket_ = CURL_SOCKET_BAD;
            if (auto found = look_up_peer(deadline); !found) return std::unexpected(found.error());
        }
        const CurlList list = header_list(settings_.url, headers);
        if (!easy_ || !multi_ || !list) return fail("libcurl has no memory for the request");
        curl_easy_reset(easy_.get());  // or it adds up the retries of all requests
        setup_ = CURLE_OK;
        set(CURLOPT_TIMEOUT_MS,
            static_cast<long>(std::max(deadline - monotonic_now(), milliseconds(1)).us / 1000));
        set_connection_options();
        set(CURLOPT_HTTPHEADER, list.get());
        if (body != nullptr) {
            set(CURLOPT_POSTFIELDSIZE, static_cast<long>(body->size()));
            set(CURLOPT_POSTFIELDS, body->data());
        }
        if (setup_ != CURLE_OK) {
            return fail(std::string("libcurl refuses the request (") + curl_easy_strerror(setup_) +
                        ")");
        }
        reply_ = {};
        received_ = 0;
        awaits_status_line_ = true;
        has_tls_input_ = false;
        const CURLcode code = perform();
        // A complete header counts, whatever has become of the body.
        if (reply_.status != 0) return std::move(reply_);
        const bool is_sent = body != nullptr &&
                             std::cmp_equal(info<curl_off_t>(CURLINFO_SIZE_UPLOAD_T), body->size());
        const bool is_closed = code == CURLE_GOT_NOTHING || code == CURLE_RECV_ERROR;
        if (is_sent && is_closed && received_ == 0) return HttpReply{};
        return fail(failure_text(code));
    }

  private:
    template <class Value>
    void set(CURLoption option, Value value) {
        if (setup_ == CURLE_OK) setup_ = curl_easy_setopt(easy_.get(), option, value);
    }

    template <class Value>
    Value info(CURLINFO what) const {
        Value value{};
        curl_easy_getinfo(easy_.get(), what, &value);
        return value;
    }

    /// Input on an idle connection is its end, or surplus that libcurl would take for the next
    /// answer.
    bool has_usable_connection() const {
        pollfd input{kept_socket_, POLLIN, 0};
        return kept_socket_ != CURL_SOCKET_BAD && !has_tls_input_ && poll(&input, 1, 0) == 0 &&
               monotonic_now() - used_at_ < kConnectionIdleMax;
    }

    /// A lookup that outlasts its request serves the next one. libcurl would discard it, and so
    /// never get past a resolver that is slower than the timeout.
    Result<void> look_up_peer(MonotonicTime deadline) {
        const HttpUrl& peer = settings_.proxy ? *settings_.proxy : settings_.url;
        if (Ip::from_text(peer.host)) return {};
        const std::string name = settings_.proxy ? "its proxy's name" : "its name";
        if (!lookup_) lookup_.emplace("resolver", std::bind_front(resolve_, peer.host));
        auto found = lookup_->wait({});
        while (!found && !interrupted_ && monotonic_now() < deadline) {
            found = lookup_->wait(milliseconds(kInterruptCheckMs));
        }
        if (!found) return fail("the lookup of " + name + " takes too long");
        lookup_.reset();
        if (!*found) return fail(name + " cannot be resolved (" + found->error().message + ")");
        std::string list;
        for (const std::string& address : **found) {
            if (Ip::from_text(address)) list.append(",").append(bracketed_if_v6(address));
        }
        if (list.empty()) return fail(name + " has no usable address");
        const std::string entry =
            peer.host + ":" + std::to_string(peer.port) + ":" + list.substr(1);
        addresses_.reset(curl_slist_append(nullptr, entry.c_str()));
        return {};
    }

    void set_connection_options() {
        set(CURLOPT_URL, (server_url(settings_.url) + settings_.url.target).c_str());
        set(CURLOPT_PATH_AS_IS, 1L);
        set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
        // Empty texts keep libcurl from reading the environment.
        set(CURLOPT_PROXY, settings_.proxy ? server_url(*settings_.proxy).c_str() : "");
        set(CURLOPT_NOPROXY, "");
        set(CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
        set(CURLOPT_RESOLVE, addresses_.get());
        set(CURLOPT_NOSIGNAL, 1L);
        set(CURLOPT_ERRORBUFFER, error_.data());
        set(CURLOPT_HEADERFUNCTION, take_header);
        set(CURLOPT_HEADERDATA, this);
        set(CURLOPT_WRITEFUNCTION, take_body);
        set(CURLOPT_WRITEDATA, this);
        set(CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2});
        set(CURLOPT_CAINFO, nullptr);
        set(CURLOPT_CAPATH, nullptr);
        set(CURLOPT_SSL_VERIFYHOST, 0L);  // set_up_tls() has OpenSSL do that
        set(CURLOPT_SSL_CTX_FUNCTION, set_up_tls);
        set(CURLOPT_SSL_CTX_DATA, &settings_);
        std::string& pem = settings_.authorities;
        curl_blob authorities{pem.data(), pem.size(), CURL_BLOB_NOCOPY};
        if (!pem.empty()) set(CURLOPT_CAINFO_BLOB, &authorities);
    }

    /// curl_easy_perform() would notice an interruption only once a second.
    CURLcode perform() {
        curl_multi_add_handle(multi_.get(), easy_.get());
        int count = 0;
        while (!interrupted_ && curl_multi_perform(multi_.get(), &count) == CURLM_OK && count > 0) {
            curl_multi_poll(multi_.get(), nullptr, 0, kInterruptCheckMs, nullptr);
        }
        const CURLMsg* const done = curl_multi_info_read(multi_.get(), &count);
        const CURLcode code = done != nullptr ? done->data.result : CURLE_FAILED_INIT;
        kept_socket_ =
            code == CURLE_OK ? info<curl_socket_t>(CURLINFO_ACTIVESOCKET) : CURL_SOCKET_BAD;
        used_at_ = monotonic_now();
        curl_multi_remove_handle(multi_.get(), easy_.get());
        return code;
    }

    // A callback ends the request by returning 0.
    static std::size_t take_header(char* line, std::size_t, std::size_t size, void* connection) {
        auto& self = *static_cast<Connection*>(connection);
        const auto status = self.info<long>(CURLINFO_RESPONSE_CODE);
        self.received_ += size;
        if (self.reply_.status != 0) return self.received_ > kReplySizeMax ? 0 : size;  // a trailer
        if (self.awaits_status_line_ && !names_status({line, size}, status)) return 0;
        const bool ends_header = trimmed({line, size}).empty();
        self.awaits_status_line_ = ends_header;
        // RFC 9110 §15.2: the real answer follows an informational one.
        if (status >= 200 && ends_header) {
            self.reply_.status = static_cast<unsigned>(status);
            const auto pause_s = self.info<curl_off_t>(CURLINFO_RETRY_AFTER);
            self.reply_.retry_after = seconds(std::clamp<curl_off_t>(pause_s, 0, UINT32_MAX));
        }
        return self.received_ > kReplySizeMax ? 0 : size;
    }

    static std::size_t take_body(char* data, std::size_t, std::size_t size, void* connection) {
        auto& self = *static_cast<Connection*>(connection);
        self.reply_.body.append(data, size);
        self.received_ += size;
        const auto* const tls = self.info<curl_tlssessioninfo*>(CURLINFO_TLS_SSL_PTR);
        self.has_tls_input_ = tls != nullptr && tls->internals != nullptr &&
                              SSL_has_pending(static_cast<SSL*>(tls->internals)) == 1;
        const auto announced = self.info<curl_off_t>(CURLINFO_CONTENT_LENGTH_DOWNLOAD_T);
        return self.received_ > kReplySizeMax || std::cmp_greater(announced, kReplySizeMax) ? 0
                                                                                            : size;
    }

    std::string failure_text(CURLcode code) const {
        if (interrupted_) return "the request was cancelled by a stop";
        if (const auto status = info<long>(CURLINFO_HTTP_CONNECTCODE); status >= 300) {
            return "its proxy answered with status " + std::to_string(status) +
                   (status == 407 ? ": let it admit this host without a password"
                                  : ": let it connect to this host and port");
        }
        const std::string detail =
            std::string(" (") + (error_[0] != 0 ? error_.data() : curl_easy_strerror(code)) + ")";
        switch (code) {
            case CURLE_COULDNT_CONNECT:
                return (settings_.proxy ? "cannot connect to its proxy (" : "cannot connect (") +
                       std::generic_category().message(
                           static_cast<int>(info<long>(CURLINFO_OS_ERRNO))) +
                       ")";
            case CURLE_OPERATION_TIMEDOUT:
                return "no answer within the timeout" + detail;
            case CURLE_SSL_CACERT_BADFILE:
                return "its trust-anchor cannot be used" + detail;
            case CURLE_SSL_CONNECT_ERROR:
                return "the TLS handshake failed" + detail;
            case CURLE_PEER_FAILED_VERIFICATION:
                return std::string("its certificate is refused (") +
                       X509_verify_cert_error_string(info<long>(CURLINFO_SSL_VERIFYRESULT)) +
                       "): check the URL's host, and 'trust-anchor'";
            case CURLE_UNSUPPORTED_PROTOCOL:
            case CURLE_WEIRD_SERVER_REPLY:
                return "its answer is not HTTP" + detail;
            default:
                return received_ > 0
                           ? "the header of its answer is incomplete, malformed or over 64 KiB"
                           : "the request failed" + detail;
        }
    }

    WebhookSettings settings_;
    const Resolve resolve_;
    std::atomic<bool> interrupted_ = false;
    CURLcode setup_ = CURLE_OK;  ///< the first error of set()
    HttpReply reply_;
    std::size_t received_ = 0;
    bool awaits_status_line_ = true, has_tls_input_ = false;
    curl_socket_t kept_socket_ = CURL_SOCKET_BAD;
    MonotonicTime used_at_;
    std::optional<Task<HostAddresses>> lookup_;
    CurlList addresses_{nullptr, curl_slist_free_all};
    std::array<char, CURL_ERROR_SIZE> error_{};
    std::unique_ptr<CURL, void (*)(CURL*)> easy_{new_curl_handle(), curl_easy_cleanup};
    /// Keeps the connection between requests.
    std::unique_ptr<CURLM, CURLMcode (*)(CURLM*)> multi_{nullptr, curl_multi_cleanup};
};

HttpClient::HttpClient(WebhookSettings settings, Resolve resolve)
    : connection_(std::make_unique<Connection>(std::move(settings), std::move(resolve))) {}

HttpClient::~HttpClient() = default;

Result<HttpReply> HttpClient::post(const HttpHeaders& headers, const std::string& body) {
    return connection_->send(headers, &body);
}

Result<HttpReply> HttpClient::get(const HttpHeaders& headers) {
    return connection_->send(headers, nullptr);
}

void HttpClient::interrupt() { connection_->interrupt(); }

}  // namespace leasehold
