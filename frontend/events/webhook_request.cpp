#include "events/webhook_request.h"

#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/sha.h>

#include <array>

#include "codec/base64.h"
#include "events/event_json.h"

namespace leasehold {

std::string webhook_signature(ByteView secret, const std::string& id, const std::string& timestamp,
                              std::string_view body) {
    const std::string content = (id + "." + timestamp + ".").append(body);
    std::array<std::uint8_t, SHA256_DIGEST_LENGTH> mac{};
    HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()), as_bytes(content).data(),
         content.size(), mac.data(), nullptr);
    return "v1," + to_base64(mac);
}

WebhookRequest webhook_request(const WebhookSettings& webhook, std::span<const LeaseEvent> events,
                               WallTime now) {
    // Joined event by event, because the size of the text decides where the batch ends.
    WebhookRequest request{R"({"events":[)"};
    for (const LeaseEvent& event : events) {
        const std::string json = event_json(event);
        if (request.events > 0 && request.body.size() + json.size() + 3 > kWebhookBodyMax) break;
        request.body.append(request.events++ > 0 ? "," : "").append(json);
    }
    request.body += "]}";
    // Receivers may skip an id that they know, so it must change whenever the batch does.
    std::array<std::uint8_t, SHA256_DIGEST_LENGTH> digest{};
    SHA256(as_bytes(request.body).data(), request.body.size(), digest.data());
    const std::string id = "msg_" + to_hex(ByteView(digest).first(16));
    const std::string timestamp = std::to_string(now.us / seconds(1).us);
    request.headers = webhook.headers;
    request.headers.emplace_back("Content-Type", "application/json");
    request.headers.emplace_back("webhook-id", id);
    request.headers.emplace_back("webhook-timestamp", timestamp);
    if (!webhook.secret.empty()) {
        request.headers.emplace_back(
            "webhook-signature", webhook_signature(webhook.secret, id, timestamp, request.body));
    }
    return request;
}

}  // namespace leasehold
