#include "server/sockets/packet_reader.h"

#include <poll.h>
#include <sys/eventfd.h>

#include <array>
#include <utility>

#include "base/check.h"
#include "server/runtime/clock.h"

namespace leasehold {

PacketReader::PacketReader(Sockets& v4, Sockets& v6, AnswerWatch& watch,
                           std::function<void(Received)> take)
    : v4_(v4),
      v6_(v6),
      watch_(watch),
      take_(std::move(take)),
      stop_event_(eventfd(0, EFD_CLOEXEC)) {
    check(stop_event_.number() >= 0, "an event descriptor can be had");
}

void PacketReader::start() {
    thread_ = std::thread([this] { run(); });
}

bool PacketReader::stop(Duration) {
    eventfd_write(stop_event_.number(), 1);
    if (thread_.joinable()) thread_.join();
    return true;
}

void PacketReader::run() {
    // An idle reader still has to show the watch that it is alive.
    constexpr int kIdleMaxMs = 1000;
    std::array<pollfd, 3> waiting{{{stop_event_.number(), POLLIN, 0},
                                   {v4_.descriptor(), POLLIN, 0},
                                   {v6_.descriptor(), POLLIN, 0}}};
    while (waiting[0].revents == 0) {
        watch_.turned(awake_now());
        poll(waiting.data(), waiting.size(), kIdleMaxMs);
        // One batch of each family in turn, so that a flood of one cannot starve the other.
        if (waiting[1].revents != 0) take_(v4_.receive());
        if (waiting[2].revents != 0) take_(v6_.receive());
    }
    watch_.turned(MonotonicTime::never());  // a reader that was told to stop is no fault
}

}  // namespace leasehold
