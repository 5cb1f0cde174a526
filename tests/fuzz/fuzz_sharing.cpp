// What neighbours say about a shared address, and what frontends that share work send each other.
// Nothing opens a stream without the key, and a message that is read can be packed again.

#include "base/check.h"
#include "cluster/sharing/sealed_stream.h"
#include "codec/frames/neighbours.h"
#include "server/sharing/work_records.h"

namespace leasehold {

extern "C" int LLVMFuzzerTestOneInput(  // NOLINT(readability-identifier-naming)
    const std::uint8_t* data, std::size_t size) {
    const ByteView input{data, size};
    for (const char* address : {"192.0.2.67", "2001:db8::67"}) {
        const auto owner = owner_of_address(Ip::from_text(address).value(), input);
        check(!owner || owner->size() < size, "a hardware address is a part of the message");
    }
    for (const bool is_caller : {true, false}) {
        SealedStream stream(is_caller, {Bytes(32, 1)}, Bytes(SealedStream::kNonceSize));
        std::ignore = stream.receive(input);
        check(!stream.is_open(), "a stream opens only with the key");
    }
    const WorkRecords records = read_work_records(input, {}).value_or(WorkRecords());
    for (const WorkRecords::Messages& messages : records.work) {
        for (const Queued& one : messages.queued) {
            Work work;
            work.add(one.datagram);
            const Datagram again = messages_of(work).at(0).datagram;
            check(again.wire == one.datagram.wire && again.arrival == one.datagram.arrival,
                  "a round trip changes nothing");
        }
    }
    return 0;
}

}  // namespace leasehold
