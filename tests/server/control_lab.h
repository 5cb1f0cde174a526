#pragma once
// A control server over the smallest frontend, and clients that say byte for byte what a test wants
// said.

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include <string>

#include "server/access/authenticator.h"
#include "server/control/control_server.h"
#include "tests/control/small_frontend.h"
#include "tests/server/log_file.h"
#include "tests/server/patience.h"
#include "tests/support/private_process.h"
#include "tests/support/scratch_folder.h"
#include "threads/descriptor.h"

namespace leasehold {

using test::free_port;

/// One connection. What does not come within kPatience counts as never.
class ControlCaller {
  public:
    explicit ControlCaller(std::uint16_t port) : socket_(::socket(AF_INET, SOCK_STREAM, 0)) {
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        address.sin_port = htons(port);
        connect_to(&address, sizeof address);
    }
    explicit ControlCaller(const std::string& path) : socket_(::socket(AF_UNIX, SOCK_STREAM, 0)) {
        sockaddr_un address{};
        address.sun_family = AF_UNIX;
        path.copy(address.sun_path, sizeof address.sun_path - 1);
        connect_to(&address, sizeof address);
    }

    bool connected() const { return connected_; }
    ControlCaller& say(const std::string& text) {
        ::send(socket_.number(), text.data(), text.size(), MSG_NOSIGNAL);
        return *this;
    }
    /// Whether there is something to read now, or the server has closed.
    bool has_news() {
        pollfd waiting{socket_.number(), POLLIN, 0};
        return poll(&waiting, 1, 0) == 1;
    }
    /// All until the server closes, or until `end` is there.
    std::string hear(std::string_view end = "") {
        std::string heard;
        char piece[4096];
        while (end.empty() || heard.find(end) == std::string::npos) {
            const ssize_t size = recv(socket_.number(), piece, sizeof piece, 0);
            if (size <= 0) break;
            heard.append(piece, static_cast<std::size_t>(size));
        }
        return heard;
    }

  private:
    void connect_to(const void* address, socklen_t size) {
        const timeval patience{kPatience.us / 1'000'000, 0};
        setsockopt(socket_.number(), SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
        connected_ = connect(socket_.number(), static_cast<const sockaddr*>(address), size) == 0;
    }

    Descriptor socket_;
    bool connected_ = false;
};

inline ControlSocketConfig unix_socket(const std::string& path) {
    ControlSocketConfig socket;
    socket.path = path;
    return socket;
}

inline ControlSocketConfig http_socket(std::uint16_t port) {
    ControlSocketConfig socket;
    socket.type = ControlSocketConfig::Type::Http;
    socket.port = port;
    return socket;
}

inline std::string post(const std::string& body, const std::string& headers = "") {
    return "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: " + std::to_string(body.size()) + "\r\n" +
           headers + "\r\n" + body;
}

inline const std::string kAsk = R"({"command": "build-report"})";
inline const std::string kTold = R"({"result":0,"text":"compiled by a"})";

struct ControlLab {
    /// Opens and uses them; the error if one cannot be had.
    std::string listen(const std::vector<ControlSocketConfig>& sockets) {
        const auto opened = server.open(sockets);
        if (!opened) return opened.error().message;
        server.use(*opened);
        return "";
    }
    std::string path(const std::string& name) const { return folder.path() + "/" + name; }

    test::ScratchFolder folder;
    test::SmallFrontend frontend;
    LogFile log;
    Authenticator authenticator{[] { return Stores(); }, [] { return Stores(); }};
    ControlServer server{frontend, authenticator, log.log()};
};

}  // namespace leasehold
