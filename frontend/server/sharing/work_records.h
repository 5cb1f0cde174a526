#pragma once
// The records that frontends exchange to share work, as the payloads of a SealedStream.
//
//   payload = *( work | reply | done )
//   work    = 1:u8 number:u32 age-us:u32 count:u16 count*packed     (queues/packed_datagram.h)
//   reply   = 2:u8 port:u16 destination source interface link-destination wire     (five parts)
//   done    = 3:u8 number:u32             (all messages of that work were answered or dropped)

#include <vector>

#include "server/queues/queued.h"

namespace leasehold {

/// Messages that are handed over together.
struct Work {
    std::uint32_t number = 0;
    MonotonicTime received = {};  ///< of the oldest
    std::uint16_t count = 0;
    Writer packed = {};

    void add(const Datagram& datagram);
};

void write_work(const Work& work, MonotonicTime now, Writer& out);
void write_reply(const Outgoing& reply, Writer& out);
void write_done(std::uint32_t number, Writer& out);

/// The messages of a Work, ready for a queue.
std::vector<Queued> messages_of(const Work& work);

struct WorkRecords {
    struct Messages {
        std::uint32_t number = 0;
        std::vector<Queued> queued;
    };
    std::vector<Messages> work;
    std::vector<Outgoing> replies;
    std::vector<std::uint32_t> done;
};

Result<WorkRecords> read_work_records(ByteView payload, MonotonicTime now);

}  // namespace leasehold
