#pragma once
// Decides which rows `leasehold-admin after-restore` writes. A restored database does not know what
// was leased after its backup, so every part of every pool is held for one lifetime: for the owner
// of its row, or for nobody if it has no row or was released. Pure, so that the simulator runs it
// too.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "admin/import/subnet_plan.h"
#include "domain/lease.h"

namespace leasehold {

/// The user_context of rows that are held for nobody; it tells operators where they come from.
inline constexpr std::string_view kHeldByRestore = R"({"leasehold": {"held-by": "after-restore"}})";

/// In a pool of more addresses or prefixes than this, only the existing rows are held. A new
/// client's hash is unlikely to hit one of the few that are in use.
inline constexpr std::uint64_t kRestorePoolMax = 1 << 24;
/// In a pool of more prefixes than this, one row holds many free prefixes together. Smaller pools
/// get a row for each, so that the views, which count rows, show them as full.
inline constexpr std::uint64_t kRestoreSinglePrefixesMax = 1 << 16;

/// A pool of addresses or prefixes.
struct RestoredPool {
    LeaseKind kind = LeaseKind::V4;
    std::uint32_t subnet_id = 0;
    IpRange range;
    std::uint8_t length = 32;    ///< of what it gives: 32, 128 or delegated-len
    std::uint32_t lifetime = 0;  ///< seconds

    bool is_too_large() const;
};

/// All pools of the configuration, by subnet.
std::vector<RestoredPool> restored_pools(const SubnetPlan& plan);

struct RestoreStep {
    enum class Kind : std::uint8_t {
        Hold,    ///< write a row for nobody
        Extend,  ///< write the existing row with a later end
        Keep,    ///< the row lasts long enough
        /// The owner does not get this prefix back, because a later one overlaps with it, or
        /// because it has ended and reaches beyond the pool. Other steps hold its addresses.
        Drop,
        Block,  ///< write a row for nobody in place of a released one
    };
    Kind kind = Kind::Keep;
    /// The row to write, or the existing one. Its write_id is that of the row at its address, or 0.
    Lease lease;

    bool writes() const { return kind != Kind::Keep && kind != Kind::Drop; }
};

/// Turns the rows of one pool into steps. It keeps only rows that overlap each other in memory, and
/// writes no address beyond the last row added until finish().
class RestorePlanner {
  public:
    /// `now` is the database's time.
    RestorePlanner(const RestoredPool& pool, DatabaseTime now,
                   std::function<void(RestoreStep)> emit);

    /// Takes the rows of all kinds by ascending address. Those that begin before the pool matter if
    /// they reach into it; rows that do not touch the pool are ignored.
    void add(Lease row);
    void finish();

  private:
    std::map<Ip, Lease> choose_from_group();
    void settle_group();
    void extend(Lease row);
    void hold_until(const std::optional<Ip>& end);
    const Lease* blocker_at(const Ip& address) const;
    void hold(const Prefix& space);
    void pass(const Prefix& space);

    const RestoredPool pool_;
    const DatabaseTime now_, end_;
    const std::function<void(RestoreStep)> emit_;
    /// The shortest prefix that one row for nobody may hold.
    const std::uint8_t hold_length_min_;
    /// The first address that no step covers yet; nothing: the whole pool is covered.
    std::optional<Ip> next_;
    /// Rows that all lie within one of them, which ends at group_last_.
    std::vector<Lease> group_;
    Ip group_last_;
    /// Dropped rows, registrations and rows of another kind: a hold may begin at the same address.
    std::map<Ip, Lease> others_;
};

}  // namespace leasehold
