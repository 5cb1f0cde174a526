#include "config/subscribers/webhook.h"

#include <algorithm>
#include <cctype>
#include <charconv>

#include "base/ip.h"
#include "base/text.h"
#include "codec/base64.h"
#include "config/document/secret_text.h"
#include "config/document/secrets.h"

namespace leasehold {
namespace {

/// For a URL, and for all headers together. Web servers refuse longer ones.
constexpr std::size_t kRequestPartMax = 8000;
/// The frontend writes these itself, or they would change how the request is read.
constexpr std::string_view kOwnWebhookHeaders[] = {
    "connection",       "content-length", "content-type",
    "expect",           "host",           "transfer-encoding",
    "upgrade",          "webhook-id",     "webhook-signature",
    "webhook-timestamp"};

bool is_visible_ascii(char c) { return c > ' ' && c < 0x7f; }

/// authority = (name | IPv4 | "[" IPv6 "]") [":" port]
Result<void> read_url_authority(std::string_view text, HttpUrl& url) {
    constexpr std::string_view kOfNames = "abcdefghijklmnopqrstuvwxyz0123456789-_.";
    const bool in_brackets = text.starts_with('[') && text.find(']') != std::string_view::npos;
    const std::size_t end =
        in_brackets ? text.find(']') + 1 : std::min(text.find(':'), text.size());
    url.host = lower_case(in_brackets ? text.substr(1, end - 2) : text.substr(0, end));
    const auto address = Ip::from_text(url.host);
    const bool is_name = url.host.find_first_not_of(kOfNames) == std::string::npos &&
                         url.host.find_first_not_of("0123456789.") != std::string::npos;
    if (address ? address->is_v4() == in_brackets : in_brackets || !is_name) {
        return fail("expected a host name, an IPv4 address, or an IPv6 address in brackets");
    }
    url.port = url.https ? 443 : 80;
    if (end == text.size()) return {};
    const char* const last = text.data() + text.size();
    const auto [stop, problem] = std::from_chars(text.data() + end + 1, last, url.port);
    if (text[end] != ':' || problem != std::errc{} || stop != last || url.port == 0) {
        return fail("expected a port from 1 to 65535 after the host");
    }
    return {};
}

/// As the Standard Webhooks specification has it. Its libraries take the prefix as optional.
Result<Bytes> decode_webhook_secret(std::string_view text) {
    constexpr std::string_view kPrefix = "whsec_";
    if (text.starts_with(kPrefix)) text.remove_prefix(kPrefix.size());
    auto secret = from_base64(std::string(text));
    if (secret && secret->size() >= 24 && secret->size() <= 64) return std::move(*secret);
    return fail(
        "expected 24 to 64 random bytes in base64: make them with "
        "'echo whsec_$(openssl rand -base64 32)'");
}

/// `openssl rand -base64 64` wraps its output. Joining the lines here would change the signatures
/// that receivers verify today.
void warn_of_wrapped_secret(const Section& entry, const std::string& path, std::string_view file) {
    const std::string_view rest = trimmed(file.substr(std::min(file.find('\n'), file.size())));
    const std::string_view second_line = trimmed(rest.substr(0, rest.find('\n')));
    const auto is_of_secret = [](unsigned char c) {
        return std::isalnum(c) != 0 || c == '+' || c == '/' || c == '=' || c == '_';
    };
    if (second_line.empty() || !std::ranges::all_of(second_line, is_of_secret)) return;
    entry.problems().warn(entry.origin("secret-file"), entry.path("secret-file"),
                          "requests are signed with only the first line of " + path +
                              ": join the lines if the receiver has the whole secret, or else "
                              "remove the others");
}

Bytes read_webhook_secret(const Section& entry, const ReadFile& read_file) {
    const bool in_file = entry.has("secret-file");
    if (in_file && entry.has("secret")) {
        entry.error("secret-file", "a subscriber takes either 'secret' or 'secret-file'");
        return {};
    }
    const std::string_view keyword = in_file ? "secret-file" : "secret";
    const auto text = entry.text(keyword);
    if (!text || *text == kHiddenSecret) return {};  // the check of keywords reports that
    Result<Bytes> secret = decode_webhook_secret(*text);
    if (in_file && text->starts_with("whsec_")) {
        secret = fail("expected the name of a file: to give the secret itself, use 'secret'");
    } else if (in_file) {
        secret = read_secret(*text, read_file).and_then([](const Secret& line) {
            return decode_webhook_secret(line.text);
        });
        if (secret) warn_of_wrapped_secret(entry, *text, read_file(*text).value_or(""));
    }
    if (!secret) entry.error(keyword, secret.error().message);
    return secret.value_or(Bytes{});
}

HttpHeaders read_webhook_headers(const Section& entry) {
    const auto is_of_token = [](char c) {  // RFC 9110 §5.6.2
        return is_visible_ascii(c) &&
               std::string_view("\"(),/:;<=>?@[\\]{}").find(c) == std::string_view::npos;
    };
    const auto is_of_value = [](char c) { return is_visible_ascii(c) || c == ' '; };
    HttpHeaders headers;
    std::size_t size = 0;
    for (const Section& header : entry.list("http-headers")) {
        const std::string name = header.text("name").value_or("");
        const std::string value = header.text("value").value_or("");
        if (name.empty() || !std::ranges::all_of(name, is_of_token)) {
            header.error("name", "expected the name of an HTTP header");
        } else if (std::ranges::count(kOwnWebhookHeaders, lower_case(name)) > 0) {
            header.error("name", "the frontend decides this header: remove the entry");
        } else if (entry.has("proxy") && lower_case(name) == "proxy-authorization") {
            header.error(
                "name",
                "could reach the receiver, so let the proxy admit this host without a password");
        }
        if (value == kHiddenSecret) {
            header.error("value",
                         "was hidden by config-get, which shows it to an admin only: "
                         "write the value itself");
        } else if (value.empty() || !std::ranges::all_of(value, is_of_value)) {
            header.error("value", "expected one line of ASCII characters");
        }
        size += name.size() + value.size();
        headers.emplace_back(name, value);
    }
    if (size > kRequestPartMax) entry.error("http-headers", "expected at most 8000 characters");
    return headers;
}

}  // namespace

std::vector<std::string_view> tokens_in_path(std::string_view url) {
    constexpr std::size_t kPathTokenMin = 16;
    url = url.substr(0, url.find('?'));
    const std::size_t scheme_end = url.starts_with('/') ? std::string_view::npos : url.find("://");
    if (scheme_end != std::string_view::npos) url.remove_prefix(scheme_end + 3);
    url.remove_prefix(std::min(url.find('/'), url.size()));
    std::vector<std::string_view> segments = split(url, '/');
    std::erase_if(segments, [](std::string_view one) { return one.size() < kPathTokenMin; });
    return segments;
}

Result<HttpUrl> parse_http_url(std::string_view text) {
    HttpUrl url;
    url.https = text.starts_with("https://");
    if (!url.https && !text.starts_with("http://")) {
        return fail("expected a URL that begins with http:// or https://");
    }
    if (text.ends_with("?*****")) {
        return fail("config-get has hidden its query: ask for it as an admin, who sees it");
    }
    if (text.contains("/*****")) {
        return fail(
            "config-get has hidden a part of its path: ask for it as an admin, who sees it");
    }
    if (text.size() > kRequestPartMax || !std::ranges::all_of(text, is_visible_ascii) ||
        text.find('#') != std::string_view::npos) {
        return fail(
            "expected at most 8000 ASCII characters, without a blank or '#': write %20 "
            "and %23 for those");
    }
    text.remove_prefix(url.https ? 8 : 7);
    url.authority = text.substr(0, text.find_first_of("/?"));
    if (url.authority.find('@') != std::string::npos) {
        return fail("a URL may not contain a password: put 'Authorization' into 'http-headers'");
    }
    text.remove_prefix(url.authority.size());
    url.target = (text.starts_with('/') ? "" : "/") + std::string(text);
    return read_url_authority(url.authority, url).transform([&] { return url; });
}

std::string read_trust_anchor(const Section& entry, const ReadFile& read_file) {
    const auto path = entry.text("trust-anchor");
    if (!path) return "";
    const auto text = read_file(*path);
    if (!text) {
        entry.error("trust-anchor", text.error().message);
    } else if (text->find("-----BEGIN CERTIFICATE-----") == std::string::npos) {
        entry.error("trust-anchor", "expected a file with certificates in PEM format");
    }
    return text.value_or("");
}

std::optional<HttpUrl> read_http_proxy(const Section& entry) {
    const auto text = entry.text("proxy");
    if (!text) return std::nullopt;
    const auto url = parse_http_url(*text);
    // Tools disagree on a proxy's default port.
    const bool has_port = url && url->authority.ends_with(":" + std::to_string(url->port));
    if (has_port && !url->https && url->target == "/") return *url;
    entry.error("proxy", "expected http://HOST:PORT, without a password or a path");
    return std::nullopt;
}

WebhookSettings read_webhook(const Section& entry, const ReadFile& read_file) {
    auto url = parse_http_url(entry.text("url").value_or(""));
    if (!url) entry.error("url", url.error().message);
    if (url && !url->https && entry.has("trust-anchor")) {
        entry.error("trust-anchor", "is for https: change the 'url', or remove this");
    }
    if (entry.has("arguments")) {
        entry.error("arguments", "is for a subscriber with a 'program': remove it");
    }
    return {url.value_or(HttpUrl{}),
            read_webhook_secret(entry, read_file),
            read_trust_anchor(entry, read_file),
            read_webhook_headers(entry),
            kReceiverTimeout,
            read_http_proxy(entry)};
}

}  // namespace leasehold
