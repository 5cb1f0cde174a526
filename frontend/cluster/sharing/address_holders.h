#pragma once
// Elects a holder for each shared address. Every frontend tells all others its fitness, and which
// addresses it holds or is taking. Nobody takes an address that another one claims: only its holder
// gives it up, to a fitter or less loaded frontend. The others take a vacant address in the order
// of their ranks, once no host on the link has answered for it. So the link is a second witness
// when gossip is cut. Two holders give no wrong lease (promise P6).
//
// Not thread-safe, and has no clock or socket.

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "cluster/gossip_message.h"
#include "cluster/sharing/address_status.h"

namespace leasehold {

/// Something that the caller must do on the address's link.
struct AddressAction {
    enum class Kind : std::uint8_t {
        Probe,     ///< ask whether another host has the address
        Take,      ///< add it to the interface for kLifetime
        Keep,      ///< renew that lifetime
        Announce,  ///< update the neighbours' caches
        Release,
    };
    Kind kind = Kind::Probe;
    Ip address;
    std::string reason = {};  ///< of Release
    bool operator==(const AddressAction&) const = default;
};

class AddressHolders {
  public:
    /// The time between two calls of step(), and between two probes.
    static constexpr Duration kStep = milliseconds(100);
    /// The kernel removes the address of a holder that has not renewed it for so long.
    static constexpr Duration kLifetime = seconds(2);
    /// A claim that is not repeated counts for so long.
    static constexpr Duration kClaimKept = milliseconds(1200);
    /// Frontends notice the loss of their common database up to 3 s apart. So a holder without it
    /// waits this long for the others to lose it too.
    static constexpr Duration kDatabasePatience = seconds(4);

    explicit AddressHolders(std::string self) : self_(std::move(self)) {}

    /// `own` has this frontend's shared addresses. It releases any address that `own` lacks.
    std::vector<AddressAction> step(const std::map<Ip, Fitness>& own, MonotonicTime now);
    /// Another host on the link has said that it has the address.
    void hear_neighbour(const Ip& address, std::string hardware, MonotonicTime now);

    void receive(const GossipMessage& message, MonotonicTime now);
    /// True if tell() has something new or overdue for the others.
    bool has_news(MonotonicTime now) const;
    /// Returns the messages that are due.
    std::vector<GossipToMember> tell(std::span<const Member> members, MonotonicTime now);

    std::vector<SharedAddressStatus> status(MonotonicTime now) const;

  private:
    struct Own {
        Fitness fitness = Fitness::Unable;
        AddressHold hold = AddressHold::None;
        MonotonicTime claimed_at = {}, held_at = {};  ///< when any frontend last did that
        /// While it is taken.
        unsigned silent_probes = 0;
        MonotonicTime probe_due = {};
        /// While it is held.
        MonotonicTime kept_at = {}, announce_due = {}, best_at = {};
        Duration announce_pause = {};
        bool has_rival = false;
        /// The latest run of answers from other hosts.
        std::string neighbour = {};
        MonotonicTime neighbour_since = {}, neighbour_at = {};
    };
    struct Told {
        std::vector<AddressClaim> claims;
        MonotonicTime at;
    };
    struct Contender;
    using Actions = std::vector<AddressAction>;

    std::vector<AddressClaim> claims(MonotonicTime now) const;
    /// This frontend first, and then the others that have the address configured.
    std::vector<Contender> contenders(const Ip& address, MonotonicTime now) const;
    static bool has_stranger(const Own& own, MonotonicTime now);
    static void take(const Ip& address, Own& own, MonotonicTime now, Actions& actions);
    static void keep(const Ip& address, Own& own, MonotonicTime now, Actions& actions);
    /// Empty if the holder should keep the address.
    static std::string reason_to_release(Own& own, std::span<const Contender> all,
                                         MonotonicTime now);
    static void contend(Own& own, std::span<const Contender> all, MonotonicTime now);

    std::string self_;
    std::map<Ip, Own> own_;
    MonotonicTime stepped_at_;
    std::map<std::string, Told> heard_;
    Told told_;
    std::vector<std::string> told_to_;
};

}  // namespace leasehold
