#include "server/control/control_names.h"

#include <algorithm>
#include <utility>

#include "server/sockets/socket_address.h"

namespace leasehold {
namespace {

constexpr Duration kResolveAgain = seconds(10);

/// Whether a socket that is configured by address already uses this endpoint. It takes precedence.
bool is_taken(const Ip& address, std::uint16_t port,
              const std::vector<ControlSocketConfig>& sockets) {
    return std::ranges::any_of(sockets, [&](const ControlSocketConfig& other) {
        return other.type != ControlSocketConfig::Type::Unix && other.host.empty() &&
               other.address == address && other.port == port;
    });
}

}  // namespace

std::vector<ControlSocketConfig> ControlNames::resolved(
    const std::vector<ControlSocketConfig>& sockets) const {
    std::vector<ControlSocketConfig> known;
    for (ControlSocketConfig socket : sockets) {
        if (!socket.host.empty()) {
            const auto name = names_.find(socket.host);
            if (name == names_.end() || !name->second.address) continue;
            socket.address = *name->second.address;
            socket.host.clear();
            if (is_taken(socket.address, socket.port, sockets) ||
                is_taken(socket.address, socket.port, known)) {
                continue;
            }
        }
        known.push_back(std::move(socket));
    }
    return known;
}

bool ControlNames::tick(const std::vector<ControlSocketConfig>& sockets, MonotonicTime now) {
    std::erase_if(names_, [&](const auto& name) {
        return std::ranges::count(sockets, name.first, &ControlSocketConfig::host) == 0;
    });
    bool learnt = false;
    for (const ControlSocketConfig& socket : sockets) {
        if (socket.host.empty()) continue;
        Name& name = names_[socket.host];
        if (name.address || now < name.next_try) continue;
        if (!name.lookup) name.lookup.emplace("resolver", std::bind_front(resolve_, socket.host));
        const auto answer = name.lookup->wait({});
        if (!answer) continue;
        name.lookup.reset();
        if (const Result<Ip>& address = *answer) {
            name.address = *address;
            learnt = true;
            if (is_loopback(*address) && socket.host != "localhost") {
                log_.warn(LogTopic::Server, "LEASEHOLD_CONTROL_NOT_OPEN",
                          "other hosts cannot reach the url at " + socket.host +
                              ", because here the name stands only for the loopback address " +
                              address->text() +
                              ": correct /etc/hosts and restart, or write an address in the url");
            }
            if (!is_taken(*address, socket.port, sockets)) continue;
            log_.warn(LogTopic::Server, "LEASEHOLD_CONTROL_NOT_OPEN",
                      "the url at " + socket.host +
                          " is a control socket too: that socket's certificates and users count, "
                          "not those of the peer");
        } else {
            give_up(socket.host, address.error().message, now);
        }
    }
    return learnt;
}

void ControlNames::give_up(const std::string& name, const std::string& why, MonotonicTime now) {
    Name& failed = names_[name];
    failed.address.reset();
    failed.next_try = now + kResolveAgain;
    if (std::exchange(failed.told, why) == why) return;
    log_.warn(LogTopic::Server, "LEASEHOLD_CONTROL_NOT_OPEN",
              "takes no commands at " + name + ", the host in its own url: " + why +
                  ". It tries again every 10 s, and serves DHCP meanwhile");
}

}  // namespace leasehold
