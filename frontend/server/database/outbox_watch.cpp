#include "server/database/outbox_watch.h"

#include <utility>

#include "control/controlled_frontend.h"

namespace leasehold {

OutboxWatch::OutboxWatch(std::shared_ptr<KnownSubscribers> subscribers, const Log& log)
    : subscribers_(std::move(subscribers)) {
    subscribers_->faults().log_to([&log](OutboxFault fault, const std::string& text) {
        if (fault == OutboxFault::ListUnreadable || fault == OutboxFault::EventsLost) {
            log.error(LogTopic::Database, "LEASEHOLD_OUTBOX_UNUSABLE", text);
        } else {
            log.warn(LogTopic::Database, "LEASEHOLD_OUTBOX_BAD_EVENT", text);
        }
    });
}

OutboxWatch::~OutboxWatch() { subscribers_->faults().log_to(nullptr); }

void OutboxWatch::report(FrontendStatus& status) {
    const Trouble trouble = subscribers_->faults().trouble();
    status.impair(TroublePart::Outbox, trouble.text, trouble.detail);
}

}  // namespace leasehold
