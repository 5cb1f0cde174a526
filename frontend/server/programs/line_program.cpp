#include "server/programs/line_program.h"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cerrno>

#include "base/escape.h"
#include "server/runtime/clock.h"

namespace leasehold {

Result<void> LineProgram::start(const std::vector<std::string>& arguments) {
    return ChildProcess::start({arguments}).transform([&](ChildProcess started) {
        process_.emplace(std::move(started));
    });
}

Result<void> LineProgram::connect(const std::string& socket_path) {
    Descriptor made(socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    socket_path.copy(address.sun_path, sizeof address.sun_path - 1);
    const auto* const generic = reinterpret_cast<const sockaddr*>(&address);
    // A unix socket connects or fails at once.
    if (made.number() < 0 || ::connect(made.number(), generic, sizeof address) != 0) {
        return system_error("cannot connect to " + socket_path);
    }
    socket_ = std::move(made);
    return {};
}

std::array<pollfd, 3> LineProgram::streams() const {
    return {{{output(), POLLIN, 0},
             {unsent_.empty() ? -1 : input(), POLLOUT, 0},
             {process_ && !errors_.has_ended() ? process_->errors() : -1, POLLIN, 0}}};
}

bool LineProgram::flush() {
    if (unsent_.empty()) return true;
    // The frontend ignores SIGPIPE.
    const ssize_t written = write(input(), unsent_.data(), unsent_.size());
    if (written < 0) return errno == EAGAIN || errno == EINTR;
    unsent_.erase(0, static_cast<std::size_t>(written));
    return true;
}

void LineProgram::read_errors() {
    if (process_) errors_.read(process_->errors(), monotonic_now());
}

std::string LineProgram::stop() {
    socket_ = Descriptor(-1);
    unsent_.clear();
    lines_ = LineReader(rules_.line_size_max);
    if (!process_) return "";
    process_->close_input();
    process_->wait(rules_.exit_patience);
    const ChildProcess::End end = process_->stop(rules_.term_patience);
    if (rules_.kills_leftovers) process_->kill_group();
    const std::string last = errors_.finish(process_->errors(), monotonic_now());
    process_.reset();
    return end.text() + (last.empty() ? "" : " (" + escaped_line(last, 200) + ")");
}

Duration LineProgram::schedule_restart() {
    const Duration pause = backoff_.next();
    restart_at_ = monotonic_now() + pause;
    return pause;
}

}  // namespace leasehold
