#include "server/sockets/receive_batch.h"

#include <ctime>

#include "server/runtime/clock.h"

namespace leasehold {

namespace {

/// Room for the control messages that the DHCP sockets request, aligned as the kernel needs.
union ControlSpace {
    cmsghdr align;
    std::array<char, 128> bytes;
};

}  // namespace

struct ReceiveBatch::Buffers {
    std::array<mmsghdr, kDatagramsAtOnce> messages{};
    std::array<iovec, kDatagramsAtOnce> vectors{};
    std::array<sockaddr_storage, kDatagramsAtOnce> sources{};
    std::array<ControlSpace, kDatagramsAtOnce> controls{};
    std::size_t size_max;
    /// Left uninitialized, so that the system allocates only the pages that are written to.
    std::unique_ptr<std::uint8_t[]> data =
        std::make_unique_for_overwrite<std::uint8_t[]>(kDatagramsAtOnce * size_max);

    explicit Buffers(std::size_t max) : size_max(max) {}
    std::uint8_t* at(std::size_t i) const { return data.get() + i * size_max; }

    /// Resets the headers, whose lengths the kernel overwrote in the last call.
    void prepare() {
        for (std::size_t i = 0; i < kDatagramsAtOnce; ++i) {
            vectors[i] = {at(i), size_max};
            msghdr& header = messages[i].msg_hdr;
            header.msg_name = &sources[i];
            header.msg_namelen = sizeof sources[i];
            header.msg_iov = &vectors[i];
            header.msg_iovlen = 1;
            header.msg_control = &controls[i];
            header.msg_controllen = sizeof controls[i];
        }
    }
};

ReceiveBatch::ReceiveBatch(std::size_t size_max) : size_max_(size_max) {}
ReceiveBatch::ReceiveBatch(ReceiveBatch&&) noexcept = default;
ReceiveBatch::~ReceiveBatch() = default;

std::size_t ReceiveBatch::receive(int socket) {
    if (buffers_ == nullptr) buffers_ = std::make_unique<Buffers>(size_max_);
    buffers_->prepare();
    const int count = recvmmsg(socket, buffers_->messages.data(), kDatagramsAtOnce, 0, nullptr);
    taken_ = monotonic_now();
    taken_by_wall_ = wall_now();
    return count > 0 ? static_cast<std::size_t>(count) : 0;
}

MonotonicTime ReceiveBatch::arrived(std::size_t at) const {
    const auto stamp = control<timespec>(at, SOL_SOCKET, SCM_TIMESTAMPNS);
    if (!stamp) return taken_;
    const WallTime by_wall{stamp->tv_sec * 1'000'000 + stamp->tv_nsec / 1000};
    return arrived_at(by_wall, taken_by_wall_, taken_);
}

ByteView ReceiveBatch::data(std::size_t at) const {
    return {buffers_->at(at), buffers_->messages[at].msg_len};
}

const void* ReceiveBatch::source_bytes(std::size_t at) const { return &buffers_->sources[at]; }

const void* ReceiveBatch::find_control(std::size_t at, int level, int type) const {
    msghdr& header = buffers_->messages[at].msg_hdr;
    for (cmsghdr* c = CMSG_FIRSTHDR(&header); c != nullptr; c = CMSG_NXTHDR(&header, c)) {
        if (c->cmsg_level == level && c->cmsg_type == type) return CMSG_DATA(c);
    }
    return nullptr;
}

}  // namespace leasehold
