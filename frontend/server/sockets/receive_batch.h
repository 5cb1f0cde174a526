#pragma once
// The buffers for recvmmsg(): a batch of datagrams, each with its source and control messages.
// Belongs to one socket, and is used by one thread.

#include <sys/socket.h>

#include <array>
#include <cstring>
#include <memory>
#include <optional>

#include "base/bytes.h"
#include "base/result.h"
#include "server/runtime/datagram.h"

namespace leasehold {

/// The most datagrams that one system call reads or sends.
inline constexpr std::size_t kDatagramsAtOnce = 64;

/// More than any DHCP message that fits one Ethernet frame.
inline constexpr std::size_t kDatagramMax = 4096;

class ReceiveBatch {
  public:
    /// Truncates datagrams at `size_max` bytes. Room beyond one page costs no memory until it is
    /// used.
    explicit ReceiveBatch(std::size_t size_max = kDatagramMax);
    ReceiveBatch(ReceiveBatch&&) noexcept;
    ~ReceiveBatch();

    /// Reads from a non-blocking socket, and returns the number of datagrams. They stay valid until
    /// the next call.
    std::size_t receive(int socket);
    ByteView data(std::size_t at) const;
    template <class Address>
    Address source(std::size_t at) const {
        Address address{};
        std::memcpy(&address, source_bytes(at), sizeof address);
        return address;
    }
    /// The control message of this level and type.
    template <class Control>
    std::optional<Control> control(std::size_t at, int level, int type) const {
        const void* found = find_control(at, level, type);
        if (found == nullptr) return std::nullopt;
        Control control{};
        std::memcpy(&control, found, sizeof control);
        return control;
    }

    /// When the kernel received it, by monotonic_now(); without a stamp (the socket has not asked
    /// for SO_TIMESTAMPNS): when receive() took it.
    MonotonicTime arrived(std::size_t at) const;

  private:
    struct Buffers;

    const void* source_bytes(std::size_t at) const;
    const void* find_control(std::size_t at, int level, int type) const;

    std::size_t size_max_;
    std::unique_ptr<Buffers> buffers_;  ///< made at the first receive(): most links are quiet
    MonotonicTime taken_;
    WallTime taken_by_wall_;
};

/// The result of reading a socket: datagrams that may be DHCP, the number of malformed packets, and
/// in `why` the error of the last malformed one.
struct Received {
    std::vector<Datagram> datagrams;
    std::size_t malformed = 0;
    std::string why;
};

}  // namespace leasehold
