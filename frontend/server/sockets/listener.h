#pragma once
// Keeps the frontend's sockets open as interfaces-config says: warns of an interface that cannot be
// opened and serves the others, tries again without ever waiting, and says when to give up. An
// interface that was removed, or was not fit to be opened, is served as soon as it can be.
// One thread at a time uses it (listener_thread.h).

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

    /// Opens what can be opened, at the start and at each reload (with `re-detect` the interfaces
    /// are read again), and closes what is not to be served any more. Error: an interface or
    /// address that is not there, and nothing has changed; or no interface is open, or not all of
    /// them and service-sockets-require-all is set, and no retry is left; unless an address of them
    /// is still being checked (Interface::settles).
    Result<void> listen(const InterfacesConfig& config, MonotonicTime now);

    /// When the next try is due, if one is.
    std::optional<MonotonicTime> due() const { return due_; }
    /// Is something tried again?
    bool retries() const { return due_ || !errors_.empty(); }
    /// What could not be opened, as of the last try.
    const std::vector<std::string>& errors() const { return errors_; }
    /// Tries again if it is time. Error: as of listen(), after the last try.
    Result<void> tick(MonotonicTime now);
    /// These are the interfaces of this host now: drops the sockets of those that are gone, opens
    /// those that are fit, and touches no other socket. Never a reason to end.
    void look(const std::vector<Interface>& all);
    const Hearing& hearing() const { return hearing_; }
    const Sockets& sockets() const { return sockets_; }
    /// Those of this host, as they were read last.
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
    /// After a try that met this problem (empty: none): the next one, or the end.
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
    /// Interfaces that are opened as soon as they can be, and again when their addresses change,
    /// which come one by one. True: clients were heard there.
    std::map<std::string, bool> followed_;
    Hearing hearing_;
};

}  // namespace leasehold
