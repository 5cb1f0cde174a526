#include "tests/dns/keeper_bed.h"

namespace leasehold {

KeeperBed::Frontend::Frontend(KeeperBed& bed, Family of)
    : family(of),
      store(bed.database, bed.epoch),
      sender(bed.network, [&bed] { return bed.now_; }),
      keeper(
          {dns_duty(of), "frontend", ++bed.last_id_}, sender, [&bed] { return bed.now_; },
          [&bed](DnsEvent event, const std::string&) { ++bed.events[event]; }) {
    store.before_call = [&bed] { bed.now_ = bed.now_ + bed.call_time; };
}

KeeperBed::KeeperBed() {
    network.after = [this](Duration delay, std::function<void()> action) {
        // Whole milliseconds let many datagrams share one step of run().
        in_transit_.emplace(now_ + milliseconds(delay.us / 1000 + 1), std::move(action));
    };
    add_zone("example.org", {{kServer}});
    for (const char* name : {"in-addr.arpa", "ip6.arpa"}) {
        zones->reverse[name] = {name, {{kServer}}};
        server.zones.insert(name);
    }
    start(Family::V4);
    start(Family::V6);
}

KeeperBed::Frontend& KeeperBed::start(Family family) {
    configure(frontends.emplace_back(*this, family));
    return frontends.back();
}

void KeeperBed::configure(Frontend& frontend) const {
    auto config = std::make_shared<Config>();
    config->family = frontend.family;
    config->ddns = rules;
    Pool& pool = config->subnets.emplace_back().pools.emplace_back();
    pool.range = {address(0, frontend.family), address(999, frontend.family)};
    Subnet& subnet = config->subnets.back();
    subnet.id = kReservingSubnet;
    if (rules.publishes_reservations) {
        subnet.prefix = {address(0, frontend.family),
                         static_cast<std::uint8_t>(frontend.family == Family::V4 ? 16 : 64)};
        subnet.ddns = rules;
        subnet.hostnames.suffix = "example.org";
    }
    config->reservations = Reservations(reservations);
    config->asks_hosts_databases = has_hosts_database;
    frontend.keeper.configure(config, zones ? std::make_shared<DnsSettings>(*zones) : nullptr);
}

void KeeperBed::reload() {
    for (Frontend& frontend : frontends) configure(frontend);
}

void KeeperBed::add_zone(const std::string& name, std::vector<DnsServer> servers) {
    zones->forward[name] = {name, std::move(servers)};
    server.zones.insert(name);
}

void KeeperBed::tick(Frontend& frontend) {
    DnsKeeper& keeper = frontend.keeper;
    keeper.tick(frontend.store.all());
    if (keeper.begin_check()) frontend.checker.emplace(keeper.config(), keeper.zones(), lookup);
    while (frontend.checker) {
        if (const auto outcome = frontend.checker->step(frontend.store.all())) {
            frontend.checker.reset();
            keeper.end_check(*outcome);
        } else if (frontend.checker->pause() > Duration{}) {
            return;
        }
    }
}

void KeeperBed::run(Duration length) {
    // A fast walk needs one tick for each page.
    constexpr unsigned kStepsAtOnceMax = 500;
    const MonotonicTime until = now_ + length;
    for (unsigned steps = 0; now_ < until;) {
        const MonotonicTime begun = now_;
        while (!in_transit_.empty() && in_transit_.begin()->first <= now_) {
            in_transit_.extract(in_transit_.begin()).mapped()();
        }
        MonotonicTime next = until;
        for (Frontend& one : frontends) {
            if (one.frozen) continue;
            for (const DnsReply& reply : one.sender.poll()) one.keeper.take(reply);
            if (one.keeper.due() <= now_) tick(one);
            next = std::min({next, one.keeper.due(), one.sender.due()});
        }
        if (!in_transit_.empty()) next = std::min(next, in_transit_.begin()->first);
        now_ = std::max(now_, next);
        steps = now_ > begun ? 0 : steps + 1;
        ASSERT_LT(steps, kStepsAtOnceMax) << "a keeper spins";
    }
}

Duration KeeperBed::drain(Duration limit) {
    Duration took;
    do {
        run();
        took = took + seconds(1);
    } while (took < limit && !database.dns().list(Family::V4, DnsRows::Pending, {}, 1)->empty());
    return took;
}

Ip KeeperBed::address(unsigned number, Family family) {
    return (family == Family::V4 ? Ip::v4(0x0a000000) : *Ip::from_text("2001:db8::")).plus(number);
}

Lease KeeperBed::give(const Ip& at, unsigned client, const std::string& name) {
    Lease lease;
    lease.kind = at.is_v4() ? LeaseKind::V4 : LeaseKind::Na;
    lease.address = at;
    Writer hwaddr;
    hwaddr.u16(0x200);
    hwaddr.u32(client);
    lease.client_id = lease.hwaddr = hwaddr.take();
    lease.valid_lifetime = 3600;
    lease.expires_at = database_now() + seconds(lease.valid_lifetime);
    lease.hostname = name;
    lease.fqdn_forward = lease.fqdn_reverse = true;
    lease.changed_at = database_now();
    change(lease);
    return lease;
}

void KeeperBed::change(Lease lease) {
    lease.changed_at = database_now();
    lease.write_id = ++last_id_;
    database.overwrite({&lease, 1});
}

void KeeperBed::end(Lease lease, LeaseState state) {
    lease.state = state;
    change(std::move(lease));
}

DnsRecord KeeperBed::row(const Ip& at) {
    const auto rows = database.dns().records_at({&at, 1}).value();
    EXPECT_EQ(rows.size(), 1U) << at.text();
    return rows.empty() ? DnsRecord() : rows.front();
}

bool KeeperBed::is_clean() {
    const auto has_none = [&](Family family) {
        return database.dns().list(family, DnsRows::All, {}, 1)->empty();
    };
    return server.names.empty() && has_none(Family::V4) && has_none(Family::V6);
}

}  // namespace leasehold
