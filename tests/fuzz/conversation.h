#pragma once
// Drives a real connection of the server over a socket pair, on the calling thread.

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <string>
#include <utility>
// Boost 1.74 needs <utility> before its own headers.
#include <boost/asio/io_context.hpp>

#include "base/bytes.h"
#include "base/check.h"
#include "domain/settings/log_settings.h"
#include "server/observer/observer_log.h"

namespace leasehold {

inline const Log& log_without_output() {
    static const Log kLog = [] {
        LoggerConfig none;
        none.name = "kea-dhcp4";
        none.severity = LogSeverity::None;
        return std::move(Log::open({none}, false).value());
    }();
    return kLog;
}

/// Appends what has arrived. False: the server has closed its side.
inline bool receive_available(int socket, std::string& received) {
    std::array<char, 4096> buffer{};
    ssize_t size = 0;
    while ((size = recv(socket, buffer.data(), buffer.size(), 0)) > 0) {
        received.append(buffer.data(), static_cast<std::size_t>(size));
    }
    return size < 0 && errno == EAGAIN;
}

/// Sends `input` in pieces of `piece_size`, lets the server run after each, and then shuts down the
/// sending side. Returns all that the server sent. `serve` takes the server's descriptor, starts a
/// connection on `io`, and returns its shared_ptr.
template <class Serve>
std::string converse(boost::asio::io_context& io, ByteView input, std::size_t piece_size,
                     Serve serve) {
    std::array<int, 2> ends{};
    check(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, ends.data()) == 0,
          "no socket pair");
    const int client = ends[0];
    io.restart();
    const std::weak_ptr<void> connection = serve(ends[1]);
    const auto give_up = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    std::string received;
    while (receive_available(client, received)) {
        check(std::chrono::steady_clock::now() < give_up, "the server closes after its client");
        if (input.empty()) {
            shutdown(client, SHUT_WR);
            io.run_one_for(std::chrono::milliseconds(10));
        } else {
            const std::size_t size = std::min(piece_size, input.size());
            const ssize_t sent = send(client, input.data(), size, MSG_NOSIGNAL);
            if (sent > 0) input = input.subspan(static_cast<std::size_t>(sent));
        }
        io.poll();
    }
    close(client);
    io.run_until(give_up);
    check(connection.expired(), "a closed connection is freed");
    return received;
}

}  // namespace leasehold
