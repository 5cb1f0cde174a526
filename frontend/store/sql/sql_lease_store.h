#pragma once
// The contract over any SQL database: turns questions and writes into the statements of
// statements.h, and their answers back. Connects when first used, and again when the session was
// lost.

#include <memory>
#include <set>

#include "base/random.h"
#include "store/lease_store.h"
#include "store/session.h"
#include "store/store_options.h"

namespace leasehold {

class SqlLeaseStore final : public LeaseStore {
  public:
    /// `random` makes the write_ids.
    SqlLeaseStore(std::unique_ptr<Session> session, Random random, StoreOptions options = {});

    bool busy() const override { return busy_; }
    Result<std::vector<Facts>> look_up(std::span<const Question> questions) override;
    Result<std::vector<Outcome>> commit(std::span<const Writes> batch) override;
    Result<Page<Lease>> list(const LeaseFilter& filter, const Cursor& cursor) override;
    Result<Changes> changed_since(const Mark& mark) override;
    Result<std::size_t> move_leases(std::span<const LeaseMove> moves) override;
    Result<std::size_t> reclaim(Share share, std::size_t max, std::uint32_t hold_seconds) override;
    Result<std::size_t> reclaim_all(std::size_t max, std::uint32_t hold_seconds) override;
    Result<std::size_t> forget_history(std::uint32_t retention_seconds) override;
    Result<bool> count_leases(LeaseCounts& counts, const Configs& configs,
                              Duration patience) override;

  private:
    Session::Deadline start_call();
    template <class Work>
    auto until_done(Work work) -> Result<typename decltype(work())::value_type>;
    Result<Answer> run(const Statement& statement, std::span<const Argument> arguments);
    SessionResult<Answer> ask(std::span<const Question> questions,
                              std::span<const std::vector<Bytes>> owners);
    bool renews(const Writes& writes) const;
    Result<void> connect();
    Result<Answer> search(const LeaseFilter& filter, std::vector<Argument> arguments);
    Result<std::size_t> reclaim_pages(Share share, std::size_t max, std::uint32_t hold_seconds,
                                      unsigned pages_max);
    Result<std::size_t> reclaim_rows(const std::vector<Ip>& addresses, std::uint32_t hold_seconds);

    std::unique_ptr<Session> session_;
    Random random_;
    StoreOptions options_;
    bool busy_ = false;
    bool count_was_locked_ = false;  ///< the last count_leases() met locks
    /// Of IPv6, as the last look_up found them: a hint for what comes next.
    std::set<Ip> going_on_;
    Bytes reclaimed_up_to_;  ///< where reclaim() goes on; empty: at the start of the table
};

}  // namespace leasehold
