#include "server/hooks/hook_link.h"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cerrno>
#include <utility>

#include "events/hooks/answer.h"

namespace leasehold {

HookLink::HookLink() : lines_(kHookLineSizeMax) {}

Result<std::unique_ptr<HookLink>> HookLink::open(const HookSettings& settings) {
    std::unique_ptr<HookLink> link(new HookLink());
    if (!settings.command.empty()) {
        auto program = ChildProcess::start({settings.command});
        if (!program) return tl::unexpected(program.error());
        link->program_.emplace(std::move(*program));
        return link;
    }
    link->socket_ = Descriptor(::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    settings.socket.copy(address.sun_path, sizeof address.sun_path - 1);
    // A unix socket connects or fails at once.
    const int number = link->socket_.number();
    if (number < 0 ||
        connect(number, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) {
        return system_error("cannot connect to " + settings.socket);
    }
    return link;
}

bool HookLink::flush() {
    if (unsent_.empty()) return true;
    // The frontend ignores SIGPIPE.
    const ssize_t written = write(questions(), unsent_.data(), unsent_.size());
    if (written < 0) return errno == EAGAIN || errno == EINTR;
    unsent_.erase(0, static_cast<std::size_t>(written));
    return true;
}

std::optional<std::string> HookLink::exit_text() {
    const auto end = program_ ? program_->wait(milliseconds(100)) : std::nullopt;
    return end ? std::optional(end->text()) : std::nullopt;
}

void HookLink::stop() {
    if (!program_) return;
    program_->close_input();
    program_->wait(milliseconds(100));
    program_->stop(milliseconds(300));
    program_->kill_group();
}

}  // namespace leasehold
