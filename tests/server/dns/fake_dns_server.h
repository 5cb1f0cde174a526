#pragma once
// The UDP and TCP sockets of a DNS server on loopback. The test itself reads and answers.

#include <gtest/gtest.h>

#include "server/dns/transport.h"
#include "server/runtime/clock.h"
#include "server/runtime/family_names.h"
#include "server/sockets/socket_address.h"
#include "tests/dns/wire_answers.h"
#include "tests/support/waiting.h"

namespace leasehold::wire_test {

class FakeDnsServer {
  public:
    DnsServer server;

    explicit FakeDnsServer(const char* address = "127.0.0.1") {
        server.address = Ip::from_text(address).value();
        for (int tries = 0; tries < 100 && udp_.number() < 0; ++tries) {
            server.port = 0;
            tcp_ = bound(SOCK_STREAM);
            sockaddr_in6 own{};  // both families have the port at the same offset
            socklen_t size = sizeof own;
            getsockname(tcp_.number(), reinterpret_cast<sockaddr*>(&own), &size);
            server.port = ntohs(own.sin6_port);
            udp_ = bound(SOCK_DGRAM);
        }
        listen(tcp_.number(), 8);
    }

    bool is_open() const { return udp_.number() >= 0; }
    void close_udp() { udp_ = Descriptor(-1); }
    void close_tcp() { tcp_ = Descriptor(-1); }
    bool has_datagram() const { return is_readable(udp_); }

    Bytes receive() {
        EXPECT_TRUE(test::eventually([&] { return has_datagram(); }));
        Bytes wire(4096);
        socklen_t size = sizeof peer_;
        const ssize_t got = recvfrom(udp_.number(), wire.data(), wire.size(), MSG_DONTWAIT,
                                     reinterpret_cast<sockaddr*>(&peer_), &size);
        wire.resize(static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
        return wire;
    }
    /// Sends to the source of the last datagram.
    void reply(ByteView wire) const {
        sendto(udp_.number(), wire.data(), wire.size(), 0,
               reinterpret_cast<const sockaddr*>(&peer_), sizeof peer_);
    }

    /// Accepts a connection and reads its request. Meanwhile `drive` lets the client work.
    template <class Drive>
    Bytes receive_over_tcp(Drive drive) {
        for (const Descriptor* awaited : {&tcp_, &stream_}) {
            if (!test::eventually([&] { return drive(), is_readable(*awaited); })) return {};
            if (awaited == &tcp_) stream_ = Descriptor(accept(tcp_.number(), nullptr, nullptr));
        }
        Bytes wire(2);
        recv(stream_.number(), wire.data(), wire.size(), MSG_WAITALL);
        wire.resize(Reader(wire).u16());
        recv(stream_.number(), wire.data(), wire.size(), MSG_WAITALL);
        return wire;
    }
    void reply_over_tcp(ByteView wire) const {
        Writer framed;
        framed.u16(static_cast<std::uint16_t>(wire.size()));
        framed.bytes(wire);
        send(stream_.number(), framed.view().data(), framed.size(), MSG_NOSIGNAL);
    }
    void hang_up() { stream_ = Descriptor(-1); }

    /// Signs with the server's key, at the present time.
    Bytes signed_answer(ByteView request, unsigned flags = 0) const {
        AnswerSigner signer(server.key.value(), request);
        signer.time = wall_now();
        return signer.sign(answer_to(request, flags));
    }

  private:
    static bool is_readable(const Descriptor& descriptor) {
        pollfd awaited{descriptor.number(), POLLIN, 0};
        return poll(&awaited, 1, 0) == 1;
    }
    Descriptor bound(int type) const {
        Descriptor made(socket(domain_of(family_of(server.address)), type | SOCK_CLOEXEC, 0));
        const SocketAddress own(server.address, server.port);
        return bind(made.number(), own.get(), own.size()) == 0 ? std::move(made) : Descriptor(-1);
    }

    Descriptor udp_{-1}, tcp_{-1}, stream_{-1};
    sockaddr_in6 peer_{};
};

}  // namespace leasehold::wire_test
