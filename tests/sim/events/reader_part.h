#pragma once
// A frontend's reader of the outbox, on a fiber of its own. It reads, delivers and then deletes.
// It takes no duty, so several frontends may deliver the same events at once.

#include "database/sim_session.h"
#include "events/subscriber_world.h"

namespace leasehold::sim {

struct Surroundings;

class ReaderPart {
  public:
    /// `around.subscriber` must be set. The references must outlive this object.
    ReaderPart(const Surroundings& around, Process& process);
    ~ReaderPart() { fiber_.reset(); }
    ReaderPart(const ReaderPart&) = delete;
    ReaderPart& operator=(const ReaderPart&) = delete;

  private:
    void deliver_once(Family family);

    SubscriberWorld& subscriber_;
    EventStore& outbox_;
    std::shared_ptr<Fiber> fiber_;
    SimSession session_;
};

}  // namespace leasehold::sim
