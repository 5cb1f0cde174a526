#pragma once
// The body and headers of a webhook's request, by the Standard Webhooks specification
// (https://www.standardwebhooks.com).

#include <span>
#include <string>
#include <string_view>

#include "domain/events/lease_event.h"
#include "domain/events/receiver_settings.h"

namespace leasehold {

/// Half of the size that nginx accepts by default. A single event may exceed it.
inline constexpr std::size_t kWebhookBodyMax = std::size_t{512} * 1024;

struct WebhookRequest {
    std::string body;
    HttpHeaders headers = {};
    std::size_t events = 0;  ///< the body has the first so many
};

WebhookRequest webhook_request(const WebhookSettings& webhook, std::span<const LeaseEvent> events,
                               WallTime now);

/// The value of webhook-signature: "v1," and the HMAC-SHA256 of "id.timestamp.body" in base64.
std::string webhook_signature(ByteView secret, const std::string& id, const std::string& timestamp,
                              std::string_view body);

}  // namespace leasehold
