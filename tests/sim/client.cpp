#include "client.h"

#include <algorithm>

namespace leasehold::sim {

namespace {

constexpr unsigned kTriesMax = 4;
// Shorter than a request can hang in a frontend behind a slow database: a client's old RELEASE may
// be decided after its next lease was given, and must not end that.
constexpr Duration kOffAfterRelease = seconds(3);

}  // namespace

Client::Client(unsigned number, std::vector<LeaseKind> wishes, Timeline& timeline, Random random,
               Counts& counts, Transmit transmit)
    : name_("c" + std::to_string(number)),
      wishes_(std::move(wishes)),
      hwaddr_{2,
              0,
              0,
              0,
              static_cast<std::uint8_t>(number >> 8),
              static_cast<std::uint8_t>(number & 0xff)},
      timeline_(timeline),
      random_(random),
      counts_(counts),
      transmit_(std::move(transmit)),
      // Some of DHCPv4 never do: RFC 3074 §4 then has nothing to go by.
      says_how_long_(family() == Family::V6 || number % 3 != 0),
      in_a_hurry_(number % 5 == 4) {}

Family Client::family() const { return wishes_.front() == LeaseKind::V4 ? Family::V4 : Family::V6; }

void Client::start_after(Duration delay) {
    in_this_state(delay, [this] { enter(ClientState::Selecting); });
}

void Client::in_this_state(Duration delay, std::function<void()> action) {
    timeline_.after(delay, [this, armed = generation_, run = std::move(action)] {
        if (armed == generation_) run();
    });
}

std::uint32_t Client::new_transaction() {
    return static_cast<std::uint32_t>(random_.next()) & 0xffffffU;
}

std::vector<Leased> Client::for_each_wish(std::span<const Leased> given) const {
    std::vector<Leased> all;
    for (const LeaseKind kind : wishes_) {
        const auto found = std::ranges::find(given, kind, &Leased::kind);
        all.push_back(found == given.end() ? Leased{kind, {}, 0} : *found);
    }
    return all;
}

void Client::enter(ClientState state) {
    state_ = state;
    ++generation_;
    tries_ = 0;
    if (state == ClientState::Bound) return;
    if (state != ClientState::Requesting) {
        const bool comes_back = state == ClientState::Renewing || state == ClientState::Rebinding ||
                                state == ClientState::Rebooting;
        asked_for_ = comes_back ? leases_ : for_each_wish({});
    }
    if (state == ClientState::Off) return;
    // RFC 2131 §4.4.1: a client may go on with the xid of the OFFER, and RFC 2131 §2: it says how
    // long it has tried to get or renew a lease. In DHCPv6 each message begins anew with both.
    const bool v6 = family() == Family::V6;
    const bool requests = state == ClientState::Requesting;
    if (v6 || !requests) transaction_ = new_transaction();
    asked_at_ = timeline_.now();
    if (v6 || (!requests && state != ClientState::Rebinding)) began_at_ = asked_at_;
    transmit();
}

Saying Client::saying(ClientState about, std::vector<Leased> leases) const {
    Saying saying{about, transaction_, hwaddr_, {}, false, std::move(leases), server_};
    if (says_how_long_) saying.waited = timeline_.now() - began_at_;
    saying.in_a_hurry = in_a_hurry_ && about == ClientState::Selecting;
    if (saying.asks_for_leases()) saying.hostname = hostname_;
    return saying;
}

void Client::transmit() {
    transmit_(saying(state_, asked_for_));
    retransmit_later();
}

void Client::retransmit_later() {
    const Duration wait = milliseconds(2000 + static_cast<std::int64_t>(random_.below(2000)));
    in_this_state(wait, [this] {
        const bool leased = state_ == ClientState::Renewing || state_ == ClientState::Rebinding;
        if (++tries_ < kTriesMax || leased || state_ == ClientState::Selecting) {
            transmit();
        } else {
            enter(ClientState::Selecting);
        }
    });
}

void Client::receive(const Answer& answer, unsigned decline_per_mille) {
    const bool waits = state_ != ClientState::Off && state_ != ClientState::Bound;
    if (answer.transaction != transaction_ || !waits) return;
    const bool selects = state_ == ClientState::Selecting;
    switch (answer.kind) {
        case Answer::Kind::Offer:
            if (!selects || answer.leases.empty()) return;
            asked_for_ = for_each_wish(answer.leases);
            server_ = answer.server;
            return enter(ClientState::Requesting);
        case Answer::Kind::Refusal:
            if (selects) return;
            count("naks");
            if (!pauses_) return enter(ClientState::Selecting);
            enter(ClientState::Off);
            return start_after(kOffAfterRelease);
        case Answer::Kind::Lease:
            if (selects && !answer.at_once) return;
            if (selects) count("rapid commits");
            if (state_ == ClientState::Requesting && random_.chance(decline_per_mille, 1000)) {
                count("declines");
                return give_up(ClientState::Declining, for_each_wish(answer.leases));
            }
            return bound(answer);
    }
}

/// Says it once, and stays off for a while.
void Client::give_up(ClientState about, std::vector<Leased> leases) {
    transaction_ = new_transaction();
    transmit_(saying(about, std::move(leases)));
    enter(ClientState::Off);
    start_after(kOffAfterRelease);
}

void Client::bound(const Answer& answer) {
    if (state_ == ClientState::Renewing || state_ == ClientState::Rebinding) {
        count("renewals");
        if (answer.server != server_) count("takeovers");
    }
    leases_ = for_each_wish(answer.leases);
    server_ = answer.server;
    const Leased& shortest = *std::ranges::min_element(answer.leases, {}, &Leased::lifetime);
    lease_end_ = asked_at_ + seconds(shortest.lifetime);
    enter(ClientState::Bound);
    arm_lease_timers(answer.renew_after, answer.rebind_after);
}

void Client::arm_lease_timers(std::uint32_t t1, std::uint32_t t2) {
    // Each timer outlives the state it was armed in, but not the lease it belongs to.
    const auto when_still_leased = [this, end = lease_end_](std::uint32_t delay, auto action) {
        timeline_.after(seconds(delay), [this, end, action] {
            if (lease_end_ == end && uses_leases()) action();
        });
    };
    when_still_leased(t1, [this] { enter(ClientState::Renewing); });
    when_still_leased(t2, [this] { enter(ClientState::Rebinding); });
    const Duration left{std::max<std::int64_t>(0, (lease_end_ - timeline_.now()).us)};
    timeline_.after(left, [this, end = lease_end_] {
        if (lease_end_ != end || !is_leased()) return;
        count("leases lost by expiry");
        enter(ClientState::Selecting);
    });
}

bool Client::is_leased() const {
    return state_ == ClientState::Bound || state_ == ClientState::Renewing ||
           state_ == ClientState::Rebinding;
}

bool Client::uses_leases() const { return is_leased() && timeline_.now() < lease_end_; }

bool Client::is_served() const {
    return uses_leases() && std::ranges::all_of(leases_, &Leased::is_any);
}

bool Client::lacks(LeaseKind kind) const {
    if (std::ranges::find(wishes_, kind) == wishes_.end()) return false;
    return !uses_leases() || !std::ranges::find(leases_, kind, &Leased::kind)->is_any();
}

void Client::release() {
    if (!uses_leases()) return;
    count("releases");
    give_up(ClientState::Releasing, leases_);
}

void Client::replace(std::uint16_t visitor, Duration delay) {
    hwaddr_[2] = static_cast<std::uint8_t>(visitor >> 8);
    hwaddr_[3] = static_cast<std::uint8_t>(visitor & 0xff);
    enter(ClientState::Off);
    start_after(delay);
}

void Client::reboot() {
    if (!uses_leases()) return;
    count("reboots");
    enter(ClientState::Rebooting);
}

}  // namespace leasehold::sim
