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

/// What opening sockets came to, in words.
struct OpenReport {
    std::vector<std::string> opened;  ///< "192.0.2.1:67 on eth0 (raw)", per interface
    std::vector<std::string> notes;
    std::vector<std::string> failed;  ///< why, per interface
};

/// An interface as it was opened, and whether anything was ever heard there.
struct ServedInterface {
    Interface interface;
    bool heard = false;
};

class Sockets {
  public:
    Sockets(Family family, std::uint16_t port);

    Family family() const { return family_; }

    /// Opens the interfaces that are wanted and not open. What fails is left out.
    OpenReport open(std::span<const Interface> wanted, const InterfacesConfig& config);
    /// Closes what is open and not wanted, or not so: other addresses, another kind of sockets.
    /// Returns the names of the interfaces.
    std::vector<std::string> close_others(std::span<const Interface> wanted,
                                          const InterfacesConfig& config);
    /// Closes this one interface if it is open otherwise than it is wanted.
    void close_if_changed(const Interface& wanted, const InterfacesConfig& config);

    /// Closes the sockets of interfaces that are not among these any more, or were made anew under
    /// their old names: such sockets never hear anything again. Returns the interfaces.
    std::vector<ServedInterface> close_lost(const InterfacesByName& all);
    /// In the order in which they were opened.
    std::vector<ServedInterface> served() const;
    bool serves(const std::string& interface) const;

    /// The addresses that are served, ascending, each once.
    std::vector<Ip> addresses() const;
    /// "192.0.2.1:67 on eth0 (raw), …"; "nothing yet".
    std::string text() const;
    /// Readable when one of the sockets is.
    int descriptor() const { return poller_.number(); }
    /// One batch from each of some sockets that have heard something. Never blocks.
    Received receive();
    /// What is broadcast, or addressed to a client's hardware, leaves by the raw socket of its
    /// interface, or is broadcast by UDP if there is none. Of DHCPv6, what goes to a link-local
    /// address leaves on the link of its interface. The rest leaves by the UDP socket of its
    /// source. Tells of each that could not be sent.
    std::vector<Error> send(std::span<const Outgoing> all) const;

  private:
    struct Served {
        Interface interface;
        std::optional<RawSocket4> raw;
        std::optional<UdpSocket> link;    ///< in the place of a raw one
        std::vector<UdpSocket> unicasts;  ///< one for each address, but for link-local ones
        std::atomic<bool> heard = false;
        std::uint64_t number = 0;  ///< grows with each interface that is opened

        std::vector<int> descriptors() const;
        Received receive(int descriptor);
    };

    Result<std::unique_ptr<Served>> open_one(const Interface& interface, bool raw) const;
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
};

}  // namespace leasehold
