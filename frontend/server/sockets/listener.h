#pragma once
// Keeps the frontend's sockets open according to interfaces-config. It warns about an interface
// that cannot be opened, serves the others, retries without blocking, and reports when to give up.
// An interface that was removed or unusable is served as soon as possible. One thread at a time
// uses it (listener_thread.h).

#include <map>
#include <optional>

#include "base/time.h"
#include "server/observer/observer_log.h"
#include "server/sockets/sockets.h"

namespace leasehold {

class Listener {
  public:
    Listener(Sockets& sockets, ReadInterfaces read_interfaces, const Log& log)
        : sockets_(sockets), read_interfaces_(std::move(read_interfaces)), log_(log) {}

    /// Opens the chosen interfaces and closes the others, at the start and at each reload. With
    /// `re-detect` it reads the interfaces again. Fails without any change if a named interface or
    /// address does not exist. With no retry left, it also fails if no interface is open, or if
    /// service-sockets-require-all is set and one is not open; but a tentative address
    /// (Interface::settles) is waited for.
    Result<void> listen(const InterfacesConfig& config, MonotonicTime now);

    /// When the next try is due, if one is.
    std::optional<MonotonicTime> due() const { return due_; }
    /// Whether any socket is still being retried.
    bool retries() const { return due_ || !errors_.empty(); }
    /// The errors of the last attempt to open sockets.
    const std::vector<std::string>& errors() const { return errors_; }
    /// Retries if that is due. After the last retry it fails like listen().
    Result<void> tick(MonotonicTime now);
    /// Takes the host's current interfaces. Closes the sockets of removed ones, and opens those
    /// that have become usable or changed their addresses. Never fails.
    void look(const std::vector<Interface>& all);
    const Hearing& hearing() const { return hearing_; }
    const Sockets& sockets() const { return sockets_; }
    /// The host's interfaces, as last read.
    const std::vector<Interface>& interfaces() const { return interfaces_; }

  private:
    void follow(const std::string& name, bool had_clients);
    /// Opens the interface if it is not open, or not with the addresses that it has now.
    void keep_open(const std::string& name, std::span<const Interface> all,
                   const InterfacesByName& named);
    bool is_chosen(const std::string& interface) const;
    /// "*" stands for every interface but the loopback.
    bool star_covers(const std::string& interface) const;
    bool is_named(const std::string& interface) const { return choices_.contains(interface); }
    void find_deaf(const InterfacesByName& all);
    Result<void> open(std::span<const Interface> wanted, MonotonicTime now);
    /// Schedules a retry if there is a `problem`. With no retry left, decides whether to fail.
    Result<void> settle(const std::string& problem, std::span<const Interface> wanted,
                        MonotonicTime now);
    std::string no_address() const;

    Sockets& sockets_;
    ReadInterfaces read_interfaces_;
    const Log& log_;
    InterfacesConfig config_;
    std::map<std::string, std::vector<InterfaceChoice>> choices_;  ///< of `config_`, by name
    std::vector<Interface> interfaces_;  ///< of this host, when they were read last
    std::uint32_t retries_left_ = 0;
    std::optional<MonotonicTime> due_;
    std::vector<std::string> errors_;
    /// Interfaces that are opened as soon as possible, and again when their addresses change, since
    /// those appear one by one. The value is true if the interface has had clients.
    std::map<std::string, bool> followed_;
    Hearing hearing_;
};

}  // namespace leasehold
