#pragma once
// Addresses that this frontend has just offered, and to whom, so that nobody else is offered them
// for a while. Invented clients would starve everybody if that were more than a hint: whoever
// claims an address first has it. Not thread-safe; all times are the database's.

#include <cstdint>
#include <list>
#include <optional>
#include <unordered_map>

#include "base/bytes.h"
#include "base/ip.h"
#include "base/time.h"

namespace leasehold {

class HeldOffers {
  public:
    struct Hold {
        Ip address;
        bool newcomer = false;
        std::uint32_t number = 0;      ///< counts the holds, and wraps around
        std::uint64_t owner_hash = 0;  ///< hash64() with HashSeed::Probe
        DatabaseTime until;
    };

    HeldOffers() = default;
    /// No copies: the tables point into holds_.
    HeldOffers(HeldOffers&&) = default;
    HeldOffers& operator=(HeldOffers&&) = default;

    /// Others are not offered the address before `until`. `newcomer`: the store knew no row of that
    /// owner, and nobody's at the address that it could not have.
    void hold(const Ip& address, const Bytes& owner, DatabaseTime until, bool newcomer = false);
    /// It was not offered after all. Nothing happens if it is held for another.
    void let_go(const Ip& address, const Bytes& owner, DatabaseTime now);
    /// Forgets those that are over.
    void expire(DatabaseTime now);

    /// Has this frontend offered the address to `owner` lately?
    bool offered_to(const Ip& address, const Bytes& owner, DatabaseTime now) const;
    /// And was that a newcomer?
    bool offered_to_newcomer(const Ip& address, const Bytes& owner, DatabaseTime now) const;
    bool held_for_other(const Ip& address, const Bytes& owner, DatabaseTime now) const;
    /// nullptr: the address is not held.
    const Hold* hold_of(const Ip& address, DatabaseTime now) const;
    /// The newest hold of the owner with this hash; nullptr: it has none.
    const Hold* hold_for(std::uint64_t owner_hash, DatabaseTime now) const;

    /// How many holds were made or extended after this one.
    std::uint32_t age_of(const Hold& hold) const { return last_number_ - hold.number; }

    /// Offers outstanding at a time, which take 150 MB. A further one displaces the oldest.
    static constexpr std::size_t kMax = 1'000'000;

  private:
    using Holds = std::list<Hold>;

    struct Hash {
        std::size_t operator()(const Ip& address) const noexcept;
    };

    void forget_owner(Holds::iterator hold);
    void drop(Holds::iterator hold);

    std::uint32_t last_number_ = 0;
    Holds holds_;  ///< oldest first
    std::unordered_map<Ip, Holds::iterator, Hash> by_address_;
    std::unordered_map<std::uint64_t, Holds::iterator> by_owner_;
};

}  // namespace leasehold
