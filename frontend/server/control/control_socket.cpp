#include "server/control/control_socket.h"

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

namespace leasehold {

namespace {

using Type = ControlSocketConfig::Type;

constexpr int kBacklog = 128;
/// Only the owner and the group of the socket file may send commands.
constexpr mode_t kFileMode = 0660;

sockaddr_un unix_address(const std::string& path) {
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    std::copy_n(path.begin(), std::min(path.size(), sizeof address.sun_path - 1), address.sun_path);
    return address;
}

struct InternetAddress {
    sockaddr_storage storage{};
    socklen_t size = 0;
};

InternetAddress internet_address(const Ip& ip, std::uint16_t port) {
    InternetAddress made;
    if (ip.is_v4()) {
        sockaddr_in v4{};
        v4.sin_family = AF_INET;
        v4.sin_port = htons(port);
        v4.sin_addr.s_addr = htonl(ip.number());
        std::memcpy(&made.storage, &v4, made.size = sizeof v4);
    } else {
        sockaddr_in6 v6{};
        v6.sin6_family = AF_INET6;
        v6.sin6_port = htons(port);
        std::memcpy(&v6.sin6_addr, ip.bytes().data(), sizeof v6.sin6_addr);
        std::memcpy(&made.storage, &v6, made.size = sizeof v6);
    }
    return made;
}

Descriptor new_socket(int family) {
    return Descriptor(::socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
}

/// Removes a stale socket file. Fails if the path is another kind of file, or a socket in use.
Result<void> clear_path(const std::string& path) {
    struct stat found{};
    if (lstat(path.c_str(), &found) != 0) return {};
    if (!S_ISSOCK(found.st_mode)) {
        return fail(
            "cannot take commands at " + path +
            ": there is a file that is no socket; remove it, or choose another socket-name");
    }
    const Descriptor probe = new_socket(AF_UNIX);
    const sockaddr_un address = unix_address(path);
    // EAGAIN means that a program listens, but its backlog is full.
    if (connect(probe.number(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 ||
        errno != ECONNREFUSED) {
        return fail("cannot take commands at " + path +
                    ": another program does; end it, or choose another socket-name");
    }
    if (unlink(path.c_str()) == 0) return {};
    return system_error("cannot take commands at " + path + ", whose old socket cannot be removed");
}

}  // namespace

std::string text_of(const ControlSocketConfig& socket) {
    if (socket.type == Type::Unix) return socket.path;
    const std::string host = socket.address.text();
    return (socket.type == Type::Https ? "https://" : "http://") +
           (socket.address.is_v4() ? host : "[" + host + "]") + ":" + std::to_string(socket.port) +
           "/";
}

bool same_place(const ControlSocketConfig& left, const ControlSocketConfig& right) {
    if ((left.type == Type::Unix) != (right.type == Type::Unix)) return false;
    if (left.type == Type::Unix) return left.path == right.path;
    return left.address == right.address && left.port == right.port;
}

ControlSocket::ControlSocket(Descriptor descriptor, std::string path)
    : descriptor_(std::move(descriptor)), path_(std::move(path)) {
    struct stat own{};
    if (!path_.empty() && lstat(path_.c_str(), &own) == 0) file_ = own.st_ino;
}

ControlSocket::~ControlSocket() {
    struct stat found{};
    if (path_.empty() || lstat(path_.c_str(), &found) != 0) return;
    if (found.st_ino == file_ && S_ISSOCK(found.st_mode)) unlink(path_.c_str());
}

Result<std::unique_ptr<ControlSocket>> ControlSocket::open(const ControlSocketConfig& config,
                                                           const ControlSocket* beside) {
    const bool unix_socket = config.type == Type::Unix;
    const std::string what = "cannot take commands at " + text_of(config);
    if (unix_socket) {
        if (const auto cleared = clear_path(config.path); !cleared) {
            return std::unexpected(cleared.error());
        }
    }
    Descriptor socket = new_socket(unix_socket              ? AF_UNIX
                                   : config.address.is_v4() ? AF_INET
                                                            : AF_INET6);
    if (socket.number() < 0) return system_error(what);
    int bound = -1;
    if (unix_socket) {
        // On Linux the file gets the socket's mode minus the umask, so it is never more permissive.
        fchmod(socket.number(), kFileMode);
        const sockaddr_un address = unix_address(config.path);
        bound = bind(socket.number(), reinterpret_cast<const sockaddr*>(&address), sizeof address);
    } else {
        const InternetAddress address = internet_address(config.address, config.port);
        set_option(socket, SOL_SOCKET, SO_REUSEADDR, 1);
        if (!config.address.is_v4()) set_option(socket, IPPROTO_IPV6, IPV6_V6ONLY, 1);
        // Both sockets need SO_REUSEPORT until the new one listens.
        if (beside != nullptr) {
            set_option(beside->descriptor_, SOL_SOCKET, SO_REUSEPORT, 1);
            set_option(socket, SOL_SOCKET, SO_REUSEPORT, 1);
        }
        bound = bind(socket.number(), reinterpret_cast<const sockaddr*>(&address.storage),
                     address.size);
    }
    if (bound != 0 && errno == EADDRINUSE) {
        return fail(what + ": port " + std::to_string(config.port) +
                    " is in use by another program; end it, or choose another socket-port");
    }
    if (bound != 0 || ::listen(socket.number(), kBacklog) != 0) return system_error(what);
    // Do this after listen(): it may wait for the disk, and scripts connect once the file exists.
    if (unix_socket) chmod(config.path.c_str(), kFileMode);
    if (beside != nullptr) {
        set_option(socket, SOL_SOCKET, SO_REUSEPORT, 0);
        set_option(beside->descriptor_, SOL_SOCKET, SO_REUSEPORT, 0);
    }
    return std::unique_ptr<ControlSocket>(
        new ControlSocket(std::move(socket), unix_socket ? config.path : ""));
}

}  // namespace leasehold
