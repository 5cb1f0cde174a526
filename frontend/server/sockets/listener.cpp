#include "server/sockets/listener.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/text.h"
#include "server/runtime/family_names.h"
#include "server/sockets/short_list.h"

namespace leasehold {

namespace {

void tell(const OpenReport& report, const Log& log) {
    for (const std::string& note : report.notes) {
        log.info(LogTopic::Server, "DHCP4_CONFIG_NOTE", note);
    }
    for (const std::string& where : report.opened) {
        log.info(LogTopic::Server, "LEASEHOLD_SOCKETS_OPEN", "listens at " + where);
    }
    for (const std::string& why : report.failed) {
        log.warn(LogTopic::Server, "DHCPSRV_OPEN_SOCKET_FAIL", why);
    }
}

bool is_usable(const Interface& interface) {
    return interface.up && !interface.addresses.empty() && !interface.settles;
}

}  // namespace

Result<void> Listener::listen(const InterfacesConfig& config, MonotonicTime now) {
    std::vector<Interface> all = interfaces_;
    if (all.empty() || config.re_detect) {
        auto read = read_interfaces_();
        if (!read) return std::unexpected(read.error());
        all = std::move(*read);
    }
    const auto wanted = choose_interfaces(all, config.choices);
    if (!wanted) return std::unexpected(wanted.error());
    const std::vector<ServedInterface> before = sockets_.served();
    // A frontend starts even if a remembered interface fails, but a running one refuses to add it.
    std::set<std::string> added;
    for (const InterfaceChoice& one : config.choices) {
        if (one.is_remembered && !interfaces_.empty() && !is_named(one.name))
            added.insert(one.name);
    }
    config_ = config;
    choices_.clear();
    for (const InterfaceChoice& one : config.choices) choices_[one.name].push_back(one);
    interfaces_ = std::move(all);
    retries_left_ = config.socket_retries_max;
    for (const std::string& name : sockets_.close_others(*wanted, config)) {
        log_.info(LogTopic::Server, "LEASEHOLD_SOCKETS_CLOSED", "no longer listens on " + name);
    }
    const auto listens = open(*wanted, now);
    for (const auto& [name, had_clients] : std::exchange(followed_, {})) follow(name, had_clients);
    for (const ServedInterface& one : before) follow(one.interface.name, one.heard);
    for (const Interface& one : *wanted) follow(one.name, false);
    find_deaf(by_name(interfaces_));
    const bool refuses = std::ranges::any_of(*wanted, [&](const Interface& one) {
        return added.contains(one.name) && is_usable(one) && !sockets_.serves(one.name);
    });
    if (refuses) return fail(join(errors_, "; "));
    return listens;
}

Result<void> Listener::tick(MonotonicTime now) {
    if (!due_ || now < *due_) return {};
    --retries_left_;
    // An interface that was down or had no address may be usable by now. Open sockets stay open.
    const auto wanted = read_interfaces_().and_then([&](std::vector<Interface> all) {
        interfaces_ = std::move(all);
        return choose_interfaces(interfaces_, config_.choices);
    });
    if (!wanted) {
        log_.warn(LogTopic::Server, "DHCPSRV_OPEN_SOCKET_FAIL", wanted.error().message);
        return settle(wanted.error().message, {}, now);
    }
    const auto listens = open(*wanted, now);
    find_deaf(by_name(interfaces_));
    return listens;
}

void Listener::look(const std::vector<Interface>& all) {
    const InterfacesByName named = by_name(all);
    for (const ServedInterface& gone : sockets_.close_lost(named)) {
        follow(gone.interface.name, gone.heard);
        log_.warn(LogTopic::Server, "LEASEHOLD_SOCKETS_CLOSED",
                  "interface " + gone.interface.name +
                      " was removed: clients there are not heard until it is back");
    }
    errors_.clear();
    if (!followed_.empty()) interfaces_ = all;
    // Without re-detect, a reload uses interfaces_, which must not bring back a link's old state.
    for (Interface& known : interfaces_) {
        const auto now = named.find(known.name);
        if (now == named.end()) continue;
        known.up = now->second->up;
        known.carrier = now->second->carrier;
    }
    for (const auto& [name, had_clients] : followed_) {
        if (!sockets_.serves(name)) keep_open(name, all, named);
    }
    // An address that several hosts share comes and goes while they serve (VRRP).
    for (const ServedInterface& one : sockets_.served()) {
        const std::string& name = one.interface.name;
        if (named.at(name)->addresses == one.interface.addresses) continue;
        if (!config_.re_detect && !followed_.contains(name)) continue;
        keep_open(name, all, named);
        follow(name, one.heard);
    }
    find_deaf(named);
}

bool Listener::is_chosen(const std::string& interface) const {
    return is_named(interface) || star_covers(interface);
}

bool Listener::star_covers(const std::string& interface) const {
    if (!is_named("*")) return false;
    const auto loopback = std::ranges::find(interfaces_, true, &Interface::loopback);
    return loopback == interfaces_.end() || loopback->name != interface;
}

/// Adds the interface to followed_ if it is chosen and not yet served.
void Listener::follow(const std::string& name, bool had_clients) {
    if (!sockets_.serves(name) && is_chosen(name)) followed_.try_emplace(name, had_clients);
}

void Listener::keep_open(const std::string& name, std::span<const Interface> all,
                         const InterfacesByName& named) {
    std::vector<InterfaceChoice> choices;
    if (const auto found = choices_.find(name); found != choices_.end()) choices = found->second;
    if (star_covers(name)) choices.push_back({name, std::nullopt});
    const auto wanted = choose_interfaces(all, named, choices);
    if (!wanted) {
        errors_.push_back(wanted.error().message);
        return;
    }
    for (const Interface& one : *wanted) {
        if (one.up && !one.addresses.empty()) sockets_.close_if_changed(one, config_);
    }
    const OpenReport report = sockets_.open(*wanted, config_);
    tell({report.opened, report.notes, {}}, log_);
    errors_.insert(errors_.end(), report.failed.begin(), report.failed.end());
}

/// Updates hearing_ with the interfaces that cannot receive. It ignores one that only "*" chose and
/// that never had a client, such as the bridge of removed containers, while another can receive.
void Listener::find_deaf(const InterfacesByName& all) {
    Hearing hearing{"", false};
    ShortList deaf;
    const auto add = [&](const std::string& name, const std::string& why) {
        deaf.add([&] { return name + " (" + why + ")"; });
    };
    const std::vector<ServedInterface> served = sockets_.served();
    for (const auto& [name, had_clients] : followed_) {
        if (sockets_.serves(name) || (!served.empty() && !had_clients && !is_named(name))) continue;
        const auto now = all.find(name);
        const auto chosen = choices_.find(name);
        if (now == all.end() || !now->second->up) {
            add(name, now == all.end() ? "removed" : "down");
        } else {
            // The host may lack the one address that the configuration names.
            const bool names_address = chosen != choices_.end() && chosen->second.front().address;
            add(name, is_usable(*now->second) && !names_address ? "its socket cannot be opened"
                                                                : no_address());
        }
    }
    hearing.anywhere = std::ranges::any_of(served, [&](const ServedInterface& one) {
        const auto found = all.find(one.interface.name);
        return found != all.end() && found->second->up && found->second->carrier;
    });
    for (const ServedInterface& one : served) {
        const auto found = all.find(one.interface.name);
        if (found == all.end()) continue;
        const Interface& now = *found->second;
        const bool matters = one.heard || is_named(now.name);
        if (!now.up && matters) {
            add(now.name, "down");
        } else if (now.up && !now.carrier && (matters || !hearing.anywhere)) {
            add(now.name, "no carrier");
        }
    }
    hearing.deaf = deaf.text();
    if (!hearing.anywhere && hearing.deaf.empty()) {
        // The other family may be served, so say which one lacks an interface.
        const std::string family(name_of(sockets_.family()));
        hearing.deaf = config_.choices.empty() ? "any " + family + " interface (none is chosen)"
                                               : "any interface";
    }
    hearing_ = std::move(hearing);
}

Result<void> Listener::open(std::span<const Interface> wanted, MonotonicTime now) {
    const OpenReport report = sockets_.open(wanted, config_);
    tell(report, log_);
    errors_ = report.failed;
    if (!report.failed.empty()) return settle(report.failed.front(), wanted, now);
    if (config_.choices.empty()) {
        log_.warn(LogTopic::Server, "DHCPSRV_NO_SOCKETS_OPEN",
                  "interfaces-config.interfaces is empty: this frontend serves nobody");
        return settle("", wanted, now);
    }
    if (!sockets_.addresses().empty()) return settle("", wanted, now);
    return settle("\"*\" matches no interface that is up and has an " +
                      std::string(name_of(sockets_.family())) + " address",
                  wanted, now);
}

std::string Listener::no_address() const {
    return "no " + std::string(name_of(sockets_.family())) + " address";
}

Result<void> Listener::settle(const std::string& problem, std::span<const Interface> wanted,
                              MonotonicTime now) {
    due_.reset();
    if (problem.empty()) return {};
    if (retries_left_ > 0) {
        due_ = now + milliseconds(config_.socket_retry_wait_ms);
        return {};
    }
    // An interface with a tentative address is followed, and opened as soon as that may be used.
    const bool waits = std::ranges::any_of(wanted, &Interface::settles);
    if (!waits && sockets_.addresses().empty() && !starts_without_interfaces(config_))
        return fail("no interface can be served: " + problem);
    const auto has_failed = [&](const Interface& one) {
        return !one.settles && !sockets_.serves(one.name);
    };
    if (!config_.require_all_sockets || (waits && std::ranges::none_of(wanted, has_failed)))
        return {};
    return fail("service-sockets-require-all: not every interface can be served: " + problem);
}

}  // namespace leasehold
