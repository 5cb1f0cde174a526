#pragma once
// Facts about a lease that have no column, and are encoded in `write_id` and `changed_at`. Columns
// would not do: during a rolling upgrade, older frontends overwrite rows without resetting them.

#include "base/hash.h"
#include "domain/lease.h"

namespace leasehold {

/// The leading bits of a write_id, which has 63. The others are random.
class WriteMark {
  public:
    constexpr WriteMark(std::uint64_t value, unsigned bits) : value_(value), shift_(63 - bits) {}

    /// The lowest and the highest write_id that have the mark.
    constexpr std::uint64_t first() const { return put_on(0); }
    constexpr std::uint64_t last() const { return put_on(~std::uint64_t{0}); }
    constexpr std::uint64_t bits_of(std::uint64_t id) const { return id >> shift_; }
    constexpr bool is_on(std::uint64_t id) const { return bits_of(id) == value_; }
    constexpr std::uint64_t put_on(std::uint64_t id) const {
        return value_ << shift_ | (id & ((std::uint64_t{1} << shift_) - 1));
    }

  private:
    std::uint64_t value_;
    unsigned shift_;
};

/// An offer that a frontend writes by itself (offer-lifetime: auto), and one for a numeric
/// offer-lifetime. new_write_id() avoids both marks.
inline constexpr WriteMark kOpenOfferMark(0x5ead0f, 24), kFixedOfferMark(0x3f1ced0f, 31);
/// The lease holds slots, so the look-up reads them even if the client's message shows no limited
/// class. Another write that has this mark by chance only costs that read.
inline constexpr WriteMark kSlotMark(0x5ead10, 24);
/// A declined row names no client. This mark, with decliner_of() that client, lets all frontends
/// count its declines.
constexpr WriteMark decliner_mark(std::uint32_t decliner) { return {decliner, 32}; }

inline std::uint32_t decliner_of(const Lease& declined) {
    return static_cast<std::uint32_t>(decliner_mark(0).bits_of(declined.write_id));
}

/// Stands for the client in the declined row of an address that answered a ping.
inline constexpr std::uint32_t kPingDecliner = 0x5ead1200;

inline bool is_found_by_ping(const Lease& row) {
    return row.state == LeaseState::Declined && decliner_of(row) == kPingDecliner;
}

/// A command has deleted the lease. The row names no client, so a hash of its owner follows.
inline constexpr std::uint32_t kDeletedTag = 0x5ead11;
inline constexpr unsigned kDeletedOwnerBits = 23;
inline constexpr WriteMark kDeletedMark(kDeletedTag, 24);
constexpr WriteMark deleted_mark(std::uint32_t owner) {
    return {std::uint64_t{kDeletedTag} << kDeletedOwnerBits | owner, 24 + kDeletedOwnerBits};
}

/// The hash of an owner key for deleted_mark(). It is the same in every subnet.
inline std::uint32_t deleted_owner_of(ByteView owner) {
    const std::uint64_t hash = hash64(owner_key_in_subnet(owner, 0), HashSeed::Known);
    return static_cast<std::uint32_t>(hash >> (64 - kDeletedOwnerBits));
}

/// The latest time at which a deleted lease would have ended. DHCP cannot tell a client of a
/// deletion, so it may use the address until then. The zero time for every other row.
inline DatabaseTime end_of_deleted(const Lease& row) {
    const bool was_live = row.state == LeaseState::Released && row.expires_at >= row.changed_at;
    if (!was_live || !kDeletedMark.is_on(row.write_id)) return {};
    return row.changed_at + seconds(row.valid_lifetime);
}

/// The first client that requests the address of an open offer gets it. One in 2^24 leases of the
/// first release has the mark by chance, so the lifetime counts too.
inline bool is_open_offer(const Lease& row) {
    return row.state == LeaseState::Assigned && row.valid_lifetime == kOpenOfferSeconds &&
           kOpenOfferMark.is_on(row.write_id);
}

/// Its row is a lease like any other, but it makes no events and holds no slot.
inline bool is_fixed_offer(const Lease& row) {
    return row.state == LeaseState::Assigned && kFixedOfferMark.is_on(row.write_id);
}

/// A claim that begins a lease sets changed_at to the start of its lifetime, and a renewal keeps
/// it. A renewal that others must notice sets it to this much before the start.
inline constexpr Duration kAmendment{1};

/// True unless the lease has been renewed. A lease without end does not show its renewals.
inline bool is_first_write(const Lease& row) { return row.changed_at == begun_at(row); }

}  // namespace leasehold
