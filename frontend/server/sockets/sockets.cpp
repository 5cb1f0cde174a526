#include "server/sockets/sockets.h"

#include <net/if.h>
#include <sys/epoll.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <mutex>
#include <utility>

#include "base/check.h"
#include "cluster/member.h"
#include "server/runtime/family_names.h"
#include "server/sockets/port_check.h"
#include "server/sockets/short_list.h"
#include "server/sockets/socket_address.h"

namespace leasehold {

Sockets::Sockets(Family family, std::uint16_t port)
    : family_(family), port_(port), poller_(epoll_create1(EPOLL_CLOEXEC)) {
    check(poller_.number() >= 0, "an epoll descriptor can be had");
}

std::vector<int> Sockets::Served::descriptors() const {
    std::vector<int> all;
    if (raw) all.push_back(raw->descriptor());
    if (link) all.push_back(link->descriptor());
    for (const UdpSocket& socket : unicasts) all.push_back(socket.descriptor());
    return all;
}

Received Sockets::Served::receive(int descriptor) {
    if (raw && raw->descriptor() == descriptor) return raw->receive();
    if (link && link->descriptor() == descriptor) return link->receive();
    return std::ranges::find(unicasts, descriptor, &UdpSocket::descriptor)->receive();
}

/// Only DHCPv4 needs raw sockets, because DHCPv6 clients already have a link-local address.
bool Sockets::is_raw(const Interface& interface, const InterfacesConfig& config) const {
    return family_ == Family::V4 && config.raw_sockets && interface.ethernet;
}

Result<std::unique_ptr<Sockets::Served>> Sockets::open_one(const Interface& interface,
                                                           bool raw) const {
    if (!interface.up)
        return fail("interface " + interface.name +
                    (interface.index == 0 ? " does not exist" : " is down"));
    if (interface.addresses.empty()) {
        return fail("interface " + interface.name + " has no " + std::string(name_of(family_)) +
                    " address");
    }
    const auto is_ours = [&](const Ip& address) { return by_address_.contains(address); };
    if (const auto free = check_port_is_free(interface, port_, is_ours); !free) {
        return std::unexpected(free.error());
    }
    auto served = std::make_unique<Served>();
    served->interface = interface;
    // Open UDP sockets even beside a raw one. They receive unicasts, which the kernel would
    // otherwise answer with ICMP "port unreachable". Open them first, because they let a second
    // frontend on this interface identify the owner of the link socket (port_check.h).
    for (const Ip& address : interface.addresses) {
        if (is_link_local(address)) continue;
        auto socket = UdpSocket::for_address(interface, address, port_);
        if (!socket) return std::unexpected(socket.error());
        served->unicasts.push_back(std::move(*socket));
    }
    if (raw) {
        auto socket = RawSocket4::open(interface, port_);
        if (!socket) return std::unexpected(socket.error());
        served->raw.emplace(std::move(*socket));
    } else {
        auto socket = UdpSocket::for_link(interface, port_);
        if (!socket) return std::unexpected(socket.error());
        served->link.emplace(std::move(*socket));
    }
    return served;
}

/// Registers a socket with epoll, which drops it by itself when it is closed.
Result<void> Sockets::watch(int descriptor, const std::string& interface) const {
    epoll_event event{};
    event.events = EPOLLIN;
    event.data.fd = descriptor;
    if (epoll_ctl(poller_.number(), EPOLL_CTL_ADD, descriptor, &event) == 0) return {};
    return system_error("cannot wait for packets on " + interface);
}

Result<void> Sockets::open_shared(const Interface& interface, const Ip& address) {
    auto socket = UdpSocket::for_shared_address(interface, address, port_);
    if (!socket) return std::unexpected(socket.error());
    return watch(socket->descriptor(), interface.name).transform([&] {
        const std::unique_lock lock(mutex_);
        shared_.erase(address);
        shared_.emplace(address, std::move(*socket));
    });
}

void Sockets::close_shared(const Ip& address) {
    const std::unique_lock lock(mutex_);
    shared_.erase(address);
}

Result<void> Sockets::add(std::unique_ptr<Served> served) {
    const std::vector<int> descriptors = served->descriptors();
    for (const int descriptor : descriptors) {
        if (auto watched = watch(descriptor, served->interface.name); !watched) return watched;
    }
    served->number = ++opened_;
    const std::string name = served->interface.name;
    const std::unique_lock lock(mutex_);
    for (const int descriptor : descriptors) by_descriptor_[descriptor] = served.get();
    for (const UdpSocket& socket : served->unicasts) by_address_.emplace(socket.address(), &socket);
    served_.emplace(name, std::move(served));
    return {};
}

ServedInterface Sockets::close(const std::string& name) {
    // Destroyed after the lock is released: closing a raw socket takes milliseconds.
    std::unique_ptr<Served> served;
    const std::unique_lock lock(mutex_);
    served = std::move(served_.extract(name).mapped());
    for (const int descriptor : served->descriptors()) by_descriptor_.erase(descriptor);
    for (const UdpSocket& socket : served->unicasts) {
        auto entry = by_address_.lower_bound(socket.address());
        while (entry->second != &socket) ++entry;
        by_address_.erase(entry);
    }
    return {served->interface, served->heard};
}

bool Sockets::is_as_wanted(const Served& served, const Interface& wanted,
                           const InterfacesConfig& config) const {
    const Interface& open = served.interface;
    return wanted.up && wanted.index == open.index && wanted.addresses == open.addresses &&
           wanted.broadcasts == open.broadcasts && is_raw(wanted, config) == served.raw.has_value();
}

std::vector<std::string> Sockets::close_others(std::span<const Interface> wanted,
                                               const InterfacesConfig& config) {
    const InterfacesByName named = by_name(wanted);
    std::vector<std::string> closed;
    for (const auto& [name, served] : served_) {
        const auto found = named.find(name);
        if (found == named.end() || !is_as_wanted(*served, *found->second, config)) {
            closed.push_back(name);
        }
    }
    for (const std::string& name : closed) close(name);
    return closed;
}

void Sockets::close_if_changed(const Interface& wanted, const InterfacesConfig& config) {
    const auto found = served_.find(wanted.name);
    if (found != served_.end() && !is_as_wanted(*found->second, wanted, config)) close(wanted.name);
}

std::vector<ServedInterface> Sockets::close_lost(const InterfacesByName& all) {
    std::vector<ServedInterface> lost;
    for (auto next = served_.begin(); next != served_.end();) {
        const Interface& open = (next++)->second->interface;
        const auto found = all.find(open.name);
        if (found != all.end() && found->second->index == open.index) continue;
        lost.push_back(close(open.name));
    }
    return lost;
}

std::vector<const Sockets::Served*> Sockets::in_order() const {
    std::vector<const Served*> all;
    all.reserve(served_.size());
    for (const auto& [name, served] : served_) all.push_back(served.get());
    std::ranges::sort(all, {}, &Served::number);
    return all;
}

std::vector<ServedInterface> Sockets::served() const {
    const std::shared_lock lock(mutex_);
    std::vector<ServedInterface> all;
    for (const Served* served : in_order()) all.push_back({served->interface, served->heard});
    return all;
}

bool Sockets::serves(const std::string& interface) const {
    const std::shared_lock lock(mutex_);
    return served_.contains(interface);
}

OpenReport Sockets::open(std::span<const Interface> wanted, const InterfacesConfig& config) {
    OpenReport report;
    use_routing_ = config.use_routing;
    for (const Interface& interface : wanted) {
        if (served_.contains(interface.name)) continue;
        const bool raw = is_raw(interface, config);
        const auto opened = open_one(interface, raw).and_then([&](std::unique_ptr<Served> served) {
            return add(std::move(served));
        });
        if (!opened) {
            report.failed.push_back(opened.error().message);
            continue;
        }
        if (family_ == Family::V4 && config.raw_sockets && !raw) {
            report.notes.push_back("dhcp-socket-type raw: " + interface.name +
                                   " is no Ethernet and is served by UDP sockets; clients without "
                                   "an address are answered by broadcast there");
        }
        report.opened.push_back(text_of(*served_.at(interface.name)));
    }
    return report;
}

std::string Sockets::text_of(const Served& served) const {
    std::string text;
    for (const Ip& address : served.interface.addresses) {
        text += (text.empty() ? "" : ", ") + Endpoint{address, port_}.text();
    }
    return text + " on " + served.interface.name + (served.raw ? " (raw)" : "");
}

std::vector<Ip> Sockets::addresses() const {
    const std::shared_lock lock(mutex_);
    std::vector<Ip> all;
    for (const auto& [name, served] : served_) {
        std::ranges::copy(served->interface.addresses, std::back_inserter(all));
    }
    std::ranges::sort(all);
    all.erase(std::unique(all.begin(), all.end()), all.end());
    return all;
}

std::string Sockets::text() const {
    const std::shared_lock lock(mutex_);
    ShortList list;
    for (const Served* served : in_order()) list.add([&] { return text_of(*served); });
    return list.text("nothing yet");
}

Received Sockets::receive() {
    // The kernel reports ready sockets in turn, so a flood on one starves no other.
    std::array<epoll_event, 16> ready{};
    const int count = epoll_wait(poller_.number(), ready.data(), static_cast<int>(ready.size()), 0);
    const std::shared_lock lock(mutex_);
    Received all;
    for (int i = 0; i < count; ++i) {
        const int descriptor = ready[static_cast<std::size_t>(i)].data.fd;
        Received one;  // it stays empty while the socket is being opened or closed
        if (const auto found = by_descriptor_.find(descriptor); found != by_descriptor_.end()) {
            one = found->second->receive(descriptor);
            if (!one.datagrams.empty()) found->second->heard = true;
        }
        for (auto& [address, socket] : shared_) {
            if (socket.descriptor() == descriptor) one = socket.receive();
        }
        all.malformed += one.malformed;
        if (one.malformed > 0) all.why = std::move(one.why);
        if (all.datagrams.empty()) all.datagrams.swap(one.datagrams);
        std::ranges::move(one.datagrams, std::back_inserter(all.datagrams));
    }
    return all;
}

namespace {

/// Whether the packet needs the link's socket. On an interface without a global address all do.
bool leaves_on_link(const Outgoing& outgoing) {
    return outgoing.link_destination || outgoing.destination.is_broadcast() ||
           is_link_local(outgoing.destination) || is_link_local(outgoing.source);
}

}  // namespace

std::vector<Error> Sockets::send(std::span<const Outgoing> all) const {
    const std::shared_lock lock(mutex_);
    std::vector<Error> failed;
    while (!all.empty()) {
        // Batch consecutive packets that leave by the same socket.
        std::size_t count = 1;
        if (!leaves_on_link(all.front())) {
            while (count < std::min(all.size(), kDatagramsAtOnce) && !leaves_on_link(all[count]) &&
                   all[count].source == all.front().source &&
                   all[count].interface == all.front().interface) {
                ++count;
            }
        }
        const std::vector<Error> errors =
            leaves_on_link(all.front()) ? send_on_link(all.front()) : send_from(all.first(count));
        failed.insert(failed.end(), errors.begin(), errors.end());
        all = all.subspan(count);
    }
    return failed;
}

/// Sends packets that all have the same source and interface.
std::vector<Error> Sockets::send_from(std::span<const Outgoing> all) const {
    const Outgoing& first = all.front();
    const UdpSocket* socket = nullptr;
    if (const auto own = by_address_.find(first.source); own != by_address_.end()) {
        socket = own->second;
    } else if (const auto shared = shared_.find(first.source); shared != shared_.end()) {
        socket = &shared->second;
    } else {
        return {all.size(),
                Error{"cannot send from " + first.source.text() + ": it is not served"}};
    }
    if (use_routing_) return socket->send(all, 0);
    const auto served = served_.find(first.interface);
    return socket->send(all, served != served_.end() ? served->second->interface.index
                                                     : if_nametoindex(first.interface.c_str()));
}

std::vector<Error> Sockets::send_on_link(const Outgoing& outgoing) const {
    const auto found = served_.find(outgoing.interface);
    if (found == served_.end()) {
        return {Error{"cannot send on the link of " + outgoing.interface + ": it is not served"}};
    }
    const Served* served = found->second.get();
    if (served->raw) {
        const auto sent = served->raw->send(outgoing);
        return sent ? std::vector<Error>{} : std::vector<Error>{sent.error()};
    }
    // A UDP socket cannot send to a hardware address, so broadcast instead (RFC 2131 §4.1).
    Outgoing answer = outgoing;
    if (family_ == Family::V4) answer.destination = Ip::v4(0xffffffff);
    return served->link->send({&answer, 1}, served->interface.index);
}

}  // namespace leasehold
