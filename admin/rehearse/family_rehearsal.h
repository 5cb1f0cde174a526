#pragma once
// Rehearses the captured exchanges of one family, and collects the differences.

#include "admin/rehearse/lifetime_comparison.h"
#include "admin/rehearse/rehearsal_site.h"
#include "admin/rehearse/server_links.h"

namespace leasehold {

/// Counts what the operator should know but is no difference, by its description.
using RehearsalNotes = std::map<std::string_view, std::uint64_t>;

/// Limits the memory. It applies to the clients of one family, and to their addresses.
inline constexpr std::size_t kRehearsedClientsMax = 2'000'000;

class FamilyRehearsal {
  public:
    /// `site` and `notes` must outlive this.
    FamilyRehearsal(RehearsalSite& site, ServerLinks links, IgnoredValues ignored,
                    RehearsalNotes& notes);

    /// Takes the exchanges in the order of their requests. Their messages must decode.
    void add(CapturedExchange exchange);
    /// A request from `replies_until` on may have been answered after the capture's end.
    void finish(DatabaseTime replies_until);

    /// The number of old replies that were compared.
    std::uint64_t compared() const { return compared_; }
    /// False if some were not.
    bool is_complete() const { return is_complete_; }
    const RehearsalFindings& findings() const { return findings_; }

  private:
    /// Nothing if the client's link is unknown.
    std::optional<Rehearsal> decide(std::uint32_t client, const CapturedExchange& exchange,
                                    const OldExchange& old);
    void compare(std::uint32_t client, const OldExchange& old, const Rehearsal& rehearsal);
    ReplyDifference refusal(const OldExchange& old, const Rehearsal& rehearsal) const;
    void record_leases(std::uint32_t client, const OldExchange& old, const Rehearsal& rehearsal);
    void check_subnet_id(std::uint32_t client, const Lease& lease, DatabaseTime time);
    void mark_served(std::uint32_t client);
    void keep_unserved(std::uint32_t client, CapturedExchange exchange, bool discovers);
    void compare_unserved(std::uint32_t client, const CapturedExchange& exchange);

    RehearsalSite& site_;
    ServerLinks links_;
    IgnoredValues ignored_;
    RehearsalNotes& notes_;
    PoolView view_;
    RehearsalFindings findings_;
    LifetimeComparison lifetimes_;
    std::uint64_t compared_ = 0;
    bool is_complete_ = true;
    /// By client: an old server has offered it a lease; it would not get its address.
    std::vector<bool> is_served_, is_displaced_;
    /// For each client that is not served so far, its first DISCOVER and its first other refusal.
    std::map<std::pair<std::uint32_t, bool>, CapturedExchange> unserved_;
    std::size_t unserved_size_ = 0;
};

}  // namespace leasehold
