#pragma once
// Notices clients that keep asking, without decoding their messages. It has a fixed size, and may
// lose track of a client among many. Not thread-safe.

#include <array>

#include "server/queues/lanes.h"

namespace leasehold {

class LateClients {
  public:
    /// True if the client says that it has waited for `patience`. Some always say 0, so also if it
    /// has been asking for offers for that long.
    bool is_late(const Queued& queued, Duration patience) {
        const Peek& peek = queued.peek;
        if (seconds(peek.elapsed_s) >= patience) return true;
        if (peek.stage != ClientStage::Selecting) return false;
        const std::uint64_t client = peek.client_id.value_or(peek.hwaddr.value_or(0));
        const MonotonicTime now = queued.datagram.received;
        Search& search = searches_[client % searches_.size()];
        if (search.client != client || now - search.last > Lanes::kSelectingWaitMax + seconds(1)) {
            search = {client, now};
        }
        search.last = now;
        return ++search.tries > 2 && now - search.first >= patience;
    }

  private:
    struct Search {
        std::uint64_t client = 0;
        MonotonicTime first = {}, last = {};
        std::uint64_t tries = 0;
    };
    std::array<Search, 1024> searches_{};
};

}  // namespace leasehold
