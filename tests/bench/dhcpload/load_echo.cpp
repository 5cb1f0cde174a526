#include "tests/bench/dhcpload/load_echo.h"

#include <netinet/in.h>
#include <sys/socket.h>

#include <cerrno>
#include <iostream>
#include <system_error>

#include "server/sockets/socket_address.h"
#include "tests/bench/dhcpload/load_packet.h"

namespace leasehold::load {

Result<void> echo(const Ip& local) {
    constexpr unsigned kBatch = 64;
    const auto failure = [] { return fail("--echo: " + std::generic_category().message(errno)); };
    if (!local.is_v4()) return fail("--echo needs an IPv4 address in --local");
    const int socket = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    const SocketAddress own(local, speech4()->port());
    if (socket < 0 || bind(socket, own.get(), own.size()) != 0) return failure();
    std::cout << "serves" << std::endl;

    std::array<Message, kBatch> messages;
    std::array<sockaddr_in, kBatch> senders = {};
    std::array<iovec, kBatch> parts = {};
    std::array<mmsghdr, kBatch> headers = {};
    while (true) {
        for (std::size_t i = 0; i < kBatch; ++i) {
            parts[i] = {messages[i].bytes.data(), messages[i].bytes.size()};
            headers[i].msg_hdr.msg_name = &senders[i];
            headers[i].msg_hdr.msg_namelen = sizeof senders[i];
            headers[i].msg_hdr.msg_iov = &parts[i];
            headers[i].msg_hdr.msg_iovlen = 1;
        }
        const int received = recvmmsg(socket, headers.data(), kBatch, MSG_WAITFORONE, nullptr);
        if (received < 0 && errno == EINTR) continue;
        if (received < 0) return failure();
        const auto count = static_cast<unsigned>(received);
        for (std::size_t i = 0; i < count; ++i) {
            turn_into_answer4(messages[i]);
            parts[i].iov_len = headers[i].msg_len;
        }
        // The clients count an answer that is not sent as missed.
        (void)sendmmsg(socket, headers.data(), count, 0);
    }
}

}  // namespace leasehold::load
