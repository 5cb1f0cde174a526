// The legal log in syslog. It writes to the daemon's socket itself, because syslog() reports no
// failure and may block for ever.

#include <sys/socket.h>
#include <sys/un.h>
#include <syslog.h>
#include <unistd.h>

#include <cerrno>

#include "events/kea/legal_files.h"
#include "server/scripts/legal_store.h"
#include "threads/descriptor.h"

namespace leasehold {
namespace {

class LegalSyslog : public LegalStore {
  public:
    explicit LegalSyslog(const LegalLogSettings& settings) : settings_(settings) {}

    /// Sends the first entry, as one message for each of its lines.
    Delivery write(std::span<const LegalEntry> entries) override {
        const LegalEntry& entry = entries.front();
        for (std::size_t i = 0; i < entry.lines.size(); ++i) {
            const std::string text = message(entry, i);
            // The second try finds a daemon that has restarted.
            if (send_message(text) || (reconnect() && send_message(text))) continue;
            const Error error = system_error("cannot send to " + settings_.syslog_socket).error();
            socket_ = Descriptor(-1);
            return {Delivery::Kind::Away, 0, error.message + ". Check that the syslog daemon runs"};
        }
        return {Delivery::Kind::Done, 1};
    }

  private:
    /// RFC 3164. Daemons often replace the header's time, so the text has the event's time too.
    std::string message(const LegalEntry& entry, std::size_t line) const {
        // A daemon cuts longer messages, and the socket may refuse them.
        constexpr std::size_t kSizeMax = 60'000;
        return "<" + std::to_string(settings_.facility * 8 + LOG_INFO) + ">" +
               legal_timestamp(entry.at, "%b %e %H:%M:%S") + " leasehold[" +
               std::to_string(getpid()) + "]: " + legal_line_start(entry, line, settings_) +
               "LEGAL_LOG_SYSLOG " + entry.lines[line].substr(0, kSizeMax);
    }

    bool send_message(const std::string& text) const {
        // On a stream, a NUL ends the message.
        const std::size_t size = text.size() + (type_ == SOCK_STREAM ? 1 : 0);
        return send(socket_.number(), text.c_str(), size, MSG_NOSIGNAL) ==
               static_cast<ssize_t>(size);
    }

    bool reconnect() {
        sockaddr_un address{};
        address.sun_family = AF_UNIX;
        settings_.syslog_socket.copy(address.sun_path, sizeof address.sun_path - 1);
        for (const int type : {SOCK_DGRAM, SOCK_STREAM}) {
            type_ = type;
            socket_ = Descriptor(socket(AF_UNIX, type | SOCK_CLOEXEC, 0));
            const timeval patience{1, 0};
            setsockopt(socket_.number(), SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience);
            // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast)
            const auto* generic = reinterpret_cast<const sockaddr*>(&address);
            if (connect(socket_.number(), generic, sizeof address) == 0) return true;
            if (errno != EPROTOTYPE) break;
        }
        return false;
    }

    const LegalLogSettings& settings_;
    Descriptor socket_{-1};
    int type_ = SOCK_DGRAM;
};

}  // namespace

std::unique_ptr<LegalStore> make_legal_syslog(const LegalLogSettings& settings) {
    return std::make_unique<LegalSyslog>(settings);
}

}  // namespace leasehold
