#include "server/sockets/packet_reader.h"

#include <array>
#include <utility>

#include "server/runtime/clock.h"

namespace leasehold {

PacketReader::PacketReader(Sockets& v4, Sockets& v6, AnswerWatch& watch,
                           std::function<void(Received)> take)
    : v4_(v4), v6_(v6), watch_(watch), take_(std::move(take)) {}

void PacketReader::start() {
    thread_.start("reader", [this] { run(); });
}

bool PacketReader::stop(Duration) {
    thread_.join();
    return true;
}

void PacketReader::run() {
    // An idle reader still has to show the watch that it is alive.
    constexpr Duration kIdleMax = seconds(1);
    std::array<pollfd, 2> waiting{{{v4_.descriptor(), POLLIN, 0}, {v6_.descriptor(), POLLIN, 0}}};
    while (!thread_.is_stopping()) {
        watch_.turned(awake_now());
        thread_.wait(kIdleMax, waiting);
        // One batch of each family in turn, so that a flood of one cannot starve the other.
        if (waiting[0].revents != 0) take_(v4_.receive());
        if (waiting[1].revents != 0) take_(v6_.receive());
    }
    watch_.turned(MonotonicTime::never());  // a reader that was told to stop is no fault
}

}  // namespace leasehold
