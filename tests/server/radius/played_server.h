#pragma once
// A RADIUS server on loopback whose every answer the test dictates.

#include <arpa/inet.h>
#include <poll.h>
#include <sys/socket.h>

#include <optional>

#include "base/check.h"
#include "domain/hooks/radius_settings.h"
#include "tests/codec/radius_answers.h"
#include "tests/server/patience.h"
#include "threads/descriptor.h"

namespace leasehold {

class PlayedRadiusServer {
  public:
    static constexpr const char* kSecret = "sesame";

    PlayedRadiusServer() {
        address_.sin_family = AF_INET;
        address_.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof address_;
        check(bind(socket_.number(), any(address_), size) == 0 &&
                  getsockname(socket_.number(), any(address_), &size) == 0,
              "the test has a port");
        enlarge_receive_buffer(socket_);
    }

    RadiusServer settings() const { return {"127.0.0.1", ntohs(address_.sin_port), kSecret}; }
    void close() { socket_ = Descriptor(-1); }

    /// Loopback delivers a datagram while it is sent, so a request from this thread needs no wait.
    std::optional<Bytes> receive(Duration patience = {}) {
        pollfd ready{socket_.number(), POLLIN, 0};
        if (poll(&ready, 1, static_cast<int>(patience.us / 1000)) != 1) return std::nullopt;
        Bytes wire(kRadiusMessageSizeMax);
        socklen_t size = sizeof peer_;
        wire.resize(static_cast<std::size_t>(
            recvfrom(socket_.number(), wire.data(), wire.size(), 0, any(peer_), &size)));
        return wire;
    }
    Bytes request() { return receive(kPatience).value(); }
    void send(ByteView wire) {
        sendto(socket_.number(), wire.data(), wire.size(), 0, any(peer_), sizeof peer_);
    }
    void answer(ByteView request, const RadiusMessage& message = {RadiusCode::AccessAccept}) {
        send(radius_answer_to(request, message, kSecret, kSecret));
    }

  private:
    static sockaddr* any(sockaddr_in& address) {
        return reinterpret_cast<sockaddr*>(
            &address);  // NOLINT(*-reinterpret-cast): the sockets API
    }

    Descriptor socket_{socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0)};
    sockaddr_in address_{}, peer_{};
};

/// The value of an attribute in a request; empty if it has none.
inline Bytes attribute_in(ByteView request, std::uint8_t type) {
    const RadiusAttributes attributes = decode_attributes(request.subspan(20)).value();
    const Bytes* value = find_attribute(attributes, type);
    return value == nullptr ? Bytes() : *value;
}

}  // namespace leasehold
