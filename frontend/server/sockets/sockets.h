#pragma once
// All sockets of the frontend for one family of DHCP, interface by interface: an interface is
// served whole or not at all. One thread at a time opens and closes sockets, one thread receives,
// and any thread sends. No lock is held while a socket is opened or closed, and the cost of a
// packet does not depend on the number of interfaces.

#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <shared_mutex>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "server/sockets/raw_socket4.h"
#include "server/sockets/udp_socket.h"

namespace leasehold {

/// The outcome of opening sockets, as texts for the log.
struct OpenReport {
    std::vector<std::string> opened;  ///< "192.0.2.1:67 on eth0 (raw)", per interface
    std::vector<std::string> notes;
    std::vector<std::string> failed;  ///< why, per interface
};

/// An interface as it was opened, and whether it has ever received a datagram.
struct ServedInterface {
    Interface interface;
    bool heard = false;
};

class Sockets {
  public:
    Sockets(Family family, std::uint16_t port);

    Family family() const { return family_; }

    /// Opens the wanted interfaces that are not open yet. Skips and reports those that fail.
    OpenReport open(std::span<const Interface> wanted, const InterfacesConfig& config);
    /// Closes the interfaces that are no longer wanted, or whose addresses or socket type have
    /// changed. Returns their names.
    std::vector<std::string> close_others(std::span<const Interface> wanted,
                                          const InterfacesConfig& config);
    /// Closes this interface if its open sockets no longer match `wanted`.
    void close_if_changed(const Interface& wanted, const InterfacesConfig& config);

    /// Closes and returns the interfaces that are missing from `all`, or were recreated under the
    /// same name. Their sockets would never receive again.
    std::vector<ServedInterface> close_lost(const InterfacesByName& all);
    /// In the order in which they were opened.
    std::vector<ServedInterface> served() const;
    bool serves(const std::string& interface) const;

    /// Opens a new socket for a shared address that this frontend is about to take. It stays open
    /// for late replies when the address has moved on. Any thread may call these two.
    Result<void> open_shared(const Interface& interface, const Ip& address);
    void close_shared(const Ip& address);

    /// The addresses that are served, ascending, each once.
    std::vector<Ip> addresses() const;
    /// "192.0.2.1:67 on eth0 (raw), …"; "nothing yet".
    std::string text() const;
    /// Readable when one of the sockets is.
    int descriptor() const { return poller_.number(); }
    /// Reads one batch from each of up to 16 readable sockets. Never blocks.
    Received receive();
    /// Broadcasts and packets for a hardware address leave by the interface's raw socket, or as UDP
    /// broadcasts if there is none. DHCPv6 packets for a link-local address leave by the
    /// interface's link socket. All others leave by the UDP socket of their source. Returns an
    /// error for each packet that could not be sent.
    std::vector<Error> send(std::span<const Outgoing> all) const;

  private:
    struct Served {
        Interface interface;
        std::optional<RawSocket4> raw;
        std::optional<UdpSocket> link;    ///< used if there is no raw socket
        std::vector<UdpSocket> unicasts;  ///< one for each address that is not link-local
        std::atomic<bool> heard = false;
        std::uint64_t number = 0;  ///< grows with each interface that is opened

        std::vector<int> descriptors() const;
        Received receive(int descriptor);
    };

    Result<std::unique_ptr<Served>> open_one(const Interface& interface, bool raw) const;
    Result<void> watch(int descriptor, const std::string& interface) const;
    Result<void> add(std::unique_ptr<Served> served);
    ServedInterface close(const std::string& name);
    bool is_as_wanted(const Served& served, const Interface& wanted,
                      const InterfacesConfig& config) const;
    std::vector<const Served*> in_order() const;
    bool is_raw(const Interface& interface, const InterfacesConfig& config) const;
    std::string text_of(const Served& served) const;
    std::vector<Error> send_on_link(const Outgoing& outgoing) const;
    std::vector<Error> send_from(std::span<const Outgoing> all) const;

    const Family family_;
    const std::uint16_t port_;
    const Descriptor poller_;  ///< epoll
    std::atomic<bool> use_routing_ = false;
    std::uint64_t opened_ = 0;

    /// The thread that opens and closes is the only writer, so it reads without this lock.
    mutable std::shared_mutex mutex_;
    std::map<std::string, std::unique_ptr<Served>> served_;
    std::unordered_map<int, Served*> by_descriptor_;
    /// Several interfaces may have one address. The kernel then gives each datagram to any one of
    /// their sockets, and each of them can send.
    std::multimap<Ip, const UdpSocket*> by_address_;
    std::map<Ip, UdpSocket> shared_;  ///< every access needs the lock
};

}  // namespace leasehold
