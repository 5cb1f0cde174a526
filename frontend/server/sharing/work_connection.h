#pragma once
// A TCP connection between two frontends that share work. No call blocks. One thread uses it.

#include <poll.h>

#include <optional>
#include <vector>

#include "cluster/member.h"
#include "cluster/sharing/sealed_stream.h"
#include "server/sharing/work_records.h"
#include "threads/descriptor.h"

namespace leasehold {

class WorkConnection {
  public:
    static Result<Descriptor> listen(const Endpoint& endpoint);
    /// nullopt if nobody is waiting.
    static std::optional<WorkConnection> accept(const Descriptor& listener,
                                                const std::vector<Bytes>& keys);
    static Result<WorkConnection> connect(const Endpoint& to, const std::vector<Bytes>& keys);

    const SealedStream& stream() const { return stream_; }
    pollfd awaited() const;
    /// The stream must be open.
    void send(ByteView payload) { stream_.send(payload); }
    /// Writes as much as the socket takes.
    Result<void> flush();
    /// Fails if the other side has closed the connection, or has sent something wrong.
    Result<std::vector<WorkRecords>> receive(MonotonicTime now);

  private:
    WorkConnection(Descriptor socket, SealedStream stream);
    static Result<WorkConnection> make(Descriptor socket, bool is_caller,
                                       const std::vector<Bytes>& keys);

    Descriptor socket_;
    SealedStream stream_;
};

}  // namespace leasehold
