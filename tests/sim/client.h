#pragma once
// A DHCP client of either family, as RFC 2131 §4.4 draws it (figure 5): init, selecting,
// requesting, bound, renewing, rebinding, init-reboot; with releases and declines. RFC 9915 §18.2
// has the same states. It knows nothing of the servers but what they say.

#include <functional>
#include <span>
#include <string>

#include "base/random.h"
#include "counts.h"
#include "language.h"
#include "timeline.h"

namespace leasehold::sim {

class Client {
  public:
    using Transmit = std::function<void(const Saying&)>;

    /// `wishes`: what it wants, one of each kind; all of one family.
    Client(unsigned number, std::vector<LeaseKind> wishes, Timeline& timeline, Random random,
           Counts& counts, Transmit transmit);

    void start_after(Duration delay);
    /// From now on it waits before it starts over, so that it cannot win by sheer repetition.
    void pause_after_refusals() { pauses_ = true; }
    void set_hostname(std::string hostname) { hostname_ = std::move(hostname); }
    /// Makes this client and one of the other family a dual-stack host.
    void share_hardware_with(const Client& other) { hwaddr_ = other.hwaddr_; }
    void receive(const Answer& answer, unsigned decline_per_mille);
    /// Gives the leases back and stays off for a while; nothing if there are none.
    void release();
    /// Starts again and asks for what it had; nothing if there is no lease.
    void reboot();
    /// Comes back as somebody else who was never here: a visitor with a new hardware address.
    void replace(std::uint16_t visitor, Duration delay);

    /// True while the client uses what it leases: bound, renewing or rebinding, and the leases not
    /// over.
    bool uses_leases() const;
    /// And has all that it wants.
    bool is_served() const;
    /// It wants a lease of this kind, and uses none.
    bool lacks(LeaseKind kind) const;
    /// One for each wish.
    const std::vector<Leased>& leases() const { return leases_; }
    /// The end of the leases by the client's reckoning: counted from when it asked (RFC 2131
    /// §4.4.5). All end with the first.
    DatabaseTime lease_end() const { return lease_end_; }
    /// What its last message asked for, one for each wish.
    const std::vector<Leased>& asked_for() const { return asked_for_; }
    std::uint32_t transaction() const { return transaction_; }
    const HardwareAddress& hwaddr() const { return hwaddr_; }
    const std::string& name() const { return name_; }
    Family family() const;

  private:
    bool is_leased() const;
    void enter(ClientState state);
    void transmit();
    void retransmit_later();
    void give_up(ClientState about, std::vector<Leased> leases);
    void bound(const Answer& answer);
    void arm_lease_timers(std::uint32_t t1, std::uint32_t t2);
    /// Runs the action after the delay unless the client has moved on by then.
    void in_this_state(Duration delay, std::function<void()> action);
    std::uint32_t new_transaction();
    /// Of these, one for each wish.
    std::vector<Leased> for_each_wish(std::span<const Leased> given) const;
    Saying saying(ClientState about, std::vector<Leased> leases) const;
    void count(const char* what) { counts_.add(family(), what); }

    std::string name_, hostname_;
    std::vector<LeaseKind> wishes_;
    HardwareAddress hwaddr_;
    Timeline& timeline_;
    Random random_;
    Counts& counts_;
    Transmit transmit_;
    bool says_how_long_;
    bool in_a_hurry_;  ///< asks for rapid commit (RFC 4039, RFC 9915 §18.2.1)

    bool pauses_ = false;

    ClientState state_ = ClientState::Off;
    std::uint64_t generation_ = 0;  ///< counts state changes: timers of an older one are void
    unsigned tries_ = 0;
    std::uint32_t transaction_ = 0;
    DatabaseTime asked_at_, began_at_;
    std::vector<Leased> asked_for_, leases_;
    Bytes server_;
    DatabaseTime lease_end_;
};

}  // namespace leasehold::sim
