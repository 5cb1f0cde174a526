#include "server/receivers/webhook_receiver.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/escape.h"
#include "base/text.h"
#include "base/url_text.h"
#include "config/document/secrets.h"
#include "config/subscribers/webhook.h"
#include "events/webhook_request.h"
#include "server/receivers/http_client.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

/// The answers that the content of one event can cause. A handler that throws gives 500, or 0 for
/// a closed connection. 403 comes from firewalls that inspect the body.
constexpr unsigned kRejectingStatuses[] = {0, 400, 403, 409, 413, 422, 500};

/// The tokens in the URL and in the headers, which only an admin may see.
std::vector<std::string> tokens_of(const WebhookSettings& settings) {
    std::vector<std::string> tokens;
    for (const std::string_view token : tokens_in_path(settings.url.target)) {
        tokens.emplace_back(token);
    }
    std::string_view query = settings.url.target;
    query.remove_prefix(std::min(query.find('?'), query.size()));
    while (!query.empty()) {
        query.remove_prefix(1);  // '?' or '&'
        const std::string_view field = query.substr(0, query.find('&'));
        query.remove_prefix(field.size());
        const bool has_name = field.find('=') < field.find_last_not_of('=');
        const std::string_view value = has_name ? field.substr(field.find('=') + 1) : field;
        tokens.emplace_back(value);
        tokens.push_back(percent_decoded(value));
    }
    for (const auto& [name, value] : settings.headers) {
        tokens.push_back(value);
        tokens.push_back(value.substr(value.rfind(' ') + 1));  // without a scheme such as Bearer
    }
    return tokens;
}

/// The start of an error page, which may repeat the request. It may also escape or shorten a token,
/// so every piece of one is hidden that is long enough to be no coincidence.
std::string body_without_tokens(std::string_view body, const WebhookSettings& settings) {
    constexpr std::size_t kSearchedMax = 1000, kPieceSize = 8;
    const std::vector<std::string> tokens = tokens_of(settings);
    body = body.substr(0, kSearchedMax);
    std::string shown;
    std::size_t hidden_until = 0;
    for (std::size_t at = 0; at < body.size(); ++at) {
        const std::string_view piece = body.substr(at, kPieceSize);
        const auto has_piece = [&](const auto& token) { return token.find(piece) != token.npos; };
        if (piece.size() == kPieceSize && std::ranges::any_of(tokens, has_piece)) {
            if (at >= hidden_until) shown += kHiddenSecret;
            hidden_until = at + kPieceSize;
        }
        if (at >= hidden_until) shown += body[at];
    }
    // A shorter token is recognised only as a whole word.
    for (const std::string& token : tokens) shown = without_secrets(std::move(shown), {token});
    return shown;
}

std::string refusal_text(const HttpReply& reply, const WebhookSettings& settings) {
    if (reply.status == 0) return "closed the connection without an answer";
    std::string text = "answered with status " + std::to_string(reply.status);
    const std::string body = body_without_tokens(trimmed(reply.body), settings);
    if (!body.empty()) text += " (" + escaped_line(body, 200) + ")";
    // Without a tunnel, the proxy's answers look like the receiver's.
    if (settings.proxy && !settings.url.https) text.insert(0, "or its proxy ");
    if (reply.status / 100 == 3) return text + ": redirects are not followed, so change 'url'";
    if (reply.status == 401 || reply.status == 403) {
        return text + ": check the secret, the headers and both clocks";
    }
    return reply.status == 404 || reply.status == 405 ? text + ": check the path in 'url'" : text;
}

class WebhookReceiver final : public Receiver {
  public:
    explicit WebhookReceiver(WebhookSettings settings)
        : settings_(std::move(settings)), client_(settings_) {}

    Delivery deliver(std::span<const LeaseEvent> events) override {
        const WebhookRequest request = webhook_request(settings_, events, wall_now());
        const auto reply = client_.post(request.headers, request.body);
        const std::string origin = settings_.url.origin();
        if (!reply) return {Delivery::Kind::Away, 0, origin + ": " + reply.error().message};
        if (reply->status / 100 == 2) return {Delivery::Kind::Done, request.events};
        const bool rejects = std::ranges::count(kRejectingStatuses, reply->status) > 0;
        return {rejects ? Delivery::Kind::Rejected : Delivery::Kind::Away, 0,
                origin + " " + refusal_text(*reply, settings_), /*is_exact=*/false,
                reply->retry_after};
    }

    void interrupt() override { client_.interrupt(); }

  private:
    const WebhookSettings settings_;
    HttpClient client_;
};

}  // namespace

std::unique_ptr<Receiver> make_webhook_receiver(WebhookSettings settings) {
    return std::make_unique<WebhookReceiver>(std::move(settings));
}

}  // namespace leasehold
