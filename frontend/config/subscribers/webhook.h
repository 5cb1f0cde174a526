#pragma once
// Reads the keywords of a subscriber that has a `url`.

#include "config/document/section.h"
#include "domain/events/receiver_settings.h"

namespace leasehold {

/// Leaves the timeout at its default.
WebhookSettings read_webhook(const Section& entry, const ReadFile& read_file);

}  // namespace leasehold
