#pragma once
// The thread that reads the DHCP sockets and passes their datagrams on. Reloads and commands run on
// other threads, so they delay no packet.

#include <functional>
#include <vector>

#include "server/runtime/service.h"
#include "server/sockets/answer_watch.h"
#include "server/sockets/sockets.h"
#include "threads/loop_thread.h"

namespace leasehold {

class PacketReader final : public Service {
  public:
    /// `take` is called on the reader's thread. The references must outlive this object.
    PacketReader(Sockets& v4, Sockets& v6, AnswerWatch& watch, std::function<void(Received)> take);

    void start() override;
    bool stop(Duration patience) override;

  private:
    void run();

    Sockets &v4_, &v6_;
    AnswerWatch& watch_;
    const std::function<void(Received)> take_;
    LoopThread thread_;
};

}  // namespace leasehold
