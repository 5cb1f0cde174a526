#include "server/receivers/webhook_receiver.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "base/escape.h"
#include "base/text.h"
#include "events/webhook_request.h"
#include "server/receivers/http_client.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

/// The answers that the content of one event can cause. A handler that throws gives 500, or 0 for
/// a closed connection. 403 comes from firewalls that inspect the body.
constexpr unsigned kRejectingStatuses[] = {0, 400, 403, 409, 413, 422, 500};

std::string refusal_text(const HttpReply& reply) {
    if (reply.status == 0) return "closed the connection without an answer";
    std::string text = "answered with status " + std::to_string(reply.status);
    if (!trimmed(reply.body).empty()) text += " (" + escaped_line(trimmed(reply.body), 200) + ")";
    if (reply.status / 100 == 3) return text + ": redirects are not followed, so change 'url'";
    if (reply.status == 401 || reply.status == 403) {
        return text + ": check the secret, the headers and both clocks";
    }
    return reply.status == 404 || reply.status == 405 ? text + ": check the path in 'url'" : text;
}

class WebhookReceiver final : public Receiver {
  public:
    explicit WebhookReceiver(WebhookSettings settings)
        : settings_(std::move(settings)), client_(settings_.url, settings_.authorities) {}

    Delivery deliver(std::span<const LeaseEvent> events) override {
        const WebhookRequest request = webhook_request(settings_, events, wall_now());
        const auto reply = client_.post(request.headers, request.body, settings_.timeout);
        const std::string origin = settings_.url.origin();
        if (!reply) return {Delivery::Kind::Away, 0, origin + ": " + reply.error().message};
        if (reply->status / 100 == 2) return {Delivery::Kind::Done, request.events};
        const bool rejects = std::ranges::count(kRejectingStatuses, reply->status) > 0;
        // A Retry-After with a date gets the usual pause.
        std::uint32_t pause_s = 0;
        const std::string& pause = reply->retry_after;
        std::from_chars(pause.data(), pause.data() + pause.size(), pause_s);
        return {rejects ? Delivery::Kind::Rejected : Delivery::Kind::Away, 0,
                origin + " " + refusal_text(*reply), /*is_exact=*/false, seconds(pause_s)};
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
