#include "server/runtime/service_manager.h"

#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include <charconv>
#include <cstddef>
#include <cstring>

namespace leasehold {

namespace {

/// The send timeout, so that a stuck service manager cannot block the frontend.
constexpr timeval kSendMax{0, 200'000};
/// Watchdog messages for each timeout, so that two of three may be lost or late.
constexpr std::int64_t kWorksPerPatience = 3;

std::optional<std::int64_t> number_in(const std::optional<std::string>& text) {
    std::int64_t number = 0;
    if (!text) return std::nullopt;
    const char* end = text->data() + text->size();
    const auto read = std::from_chars(text->data(), end, number);
    if (read.ec != std::errc() || read.ptr != end || number <= 0) return std::nullopt;
    return number;
}

}  // namespace

ServiceManager::ServiceManager(const Environment& environment) : socket_(-1) {
    std::string address = environment("NOTIFY_SOCKET").value_or("");
    // Other addresses (vsock:) are for managers outside a virtual machine.
    if (address.empty() || (address[0] != '/' && address[0] != '@')) return;
    if (address.size() >= sizeof(sockaddr_un::sun_path)) return;
    if (address[0] == '@') address[0] = '\0';
    socket_ = Descriptor(socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
    if (socket_.number() < 0) return;
    setsockopt(socket_.number(), SOL_SOCKET, SO_SNDTIMEO, &kSendMax, sizeof kSendMax);
    address_ = std::move(address);
    const auto process = number_in(environment("WATCHDOG_PID"));
    const auto patience = number_in(environment("WATCHDOG_USEC"));
    if (patience && process.value_or(getpid()) == getpid()) {
        period_ = Duration{*patience / kWorksPerPatience};
    }
}

void ServiceManager::send(const std::string& message) const {
    if (address_.empty()) return;
    sockaddr_un to{};
    to.sun_family = AF_UNIX;
    std::memcpy(to.sun_path, address_.data(), address_.size());
    const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + address_.size());
    sendto(socket_.number(), message.data(), message.size(), MSG_NOSIGNAL,
           reinterpret_cast<const sockaddr*>(&to), size);
}

void ServiceManager::starts(const std::string& status, MonotonicTime now) {
    if (!began_) began_ = now;
    if (now - *began_ > kStartMax) tell(status, now);
    works(now);
}

void ServiceManager::tell(const std::string& status, MonotonicTime now) {
    if (status == status_) return;
    status_ = status;
    due_ = now;
    if (!period_) send("READY=1\nSTATUS=" + status_);
    works(now);
}

void ServiceManager::works(MonotonicTime now) {
    if (!period_ || status_.empty() || now < due_) return;
    send("READY=1\nSTATUS=" + status_ + "\nWATCHDOG=1");
    due_ = now + *period_;
}

void ServiceManager::tell_stopping() { send("STOPPING=1\nSTATUS=answers what it has received"); }

}  // namespace leasehold
