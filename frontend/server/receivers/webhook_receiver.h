#pragma once
// Posts batches of events to a URL, and judges the answers by their status.

#include <memory>

#include "domain/events/receiver_settings.h"
#include "events/receiver.h"

namespace leasehold {

std::unique_ptr<Receiver> make_webhook_receiver(WebhookSettings settings);

}  // namespace leasehold
