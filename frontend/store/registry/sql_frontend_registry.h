#pragma once
// The registry over any SQL database. Each call ends within its deadline, which applies to each
// part of configure() on SQLite. After an error, the next call reconnects if necessary.

#include <memory>
#include <span>

#include "store/registry/frontend_registry.h"
#include "store/sql/database.h"

namespace leasehold {

class SqlFrontendRegistry final : public FrontendRegistry {
  public:
    explicit SqlFrontendRegistry(SessionHandle session, Duration deadline = seconds(5));

    Result<Registered> beat(const FrontendRow& own) override;
    Result<Registered> read() override;
    Result<bool> leave(const FrontendRow& own) override;
    Result<void> configure(const FrontendRow& own, std::span<const ConfiguredPool> pools) override;
    Result<void> reconfigure(const FrontendRow& own, std::span<const ConfiguredPool> stored,
                             std::span<const ConfiguredPool> pools) override;
    Result<std::vector<Bytes>> gossip_keys() override;
    Result<std::vector<Bytes>> server_duids() override;
    bool met_lock() const override { return met_lock_; }

  private:
    template <class Call>
    auto call(Call one_try) -> Result<typename decltype(one_try())::value_type>;
    /// Returns the first column of each row. Fails with the message `lacks` if there are no rows.
    Result<std::vector<Bytes>> read_some(const Statement& statement, const char* lacks);
    /// Runs `work` in a transaction.
    template <class Work>
    auto in_transaction(Work work) -> decltype(work());
    SessionResult<Registered> write_and_read(const FrontendRow& own,
                                             std::span<const Argument> arguments);
    SessionResult<Registered> read_rows();
    /// The pools of a range of subnets, which one transaction replaces.
    struct PoolPart {
        std::span<const ConfiguredPool> pools;
        std::int64_t first_id, last_id;
    };
    /// Writes `all`, which is ascending by subnet, in as many parts as the database needs.
    Result<void> write_range(const FrontendRow& own, const PoolPart& all);
    /// The first part sets `configured_at` for all.
    SessionResult<void> write_pools(const FrontendRow& own, const PoolPart& part,
                                    std::optional<DatabaseTime>& configured_at);
    SessionResult<void> forget_pools();

    Database database_;  ///< no other thread uses its session
    Session* const session_ = &database_.session();
    /// Kept across retries, because a repeated in-doubt heartbeat finds this instance's own row.
    std::optional<FrontendRow> replaced_;
    /// False once the server has refused the query, which would log an error at every heartbeat.
    bool may_read_standbys_ = true;
    bool met_lock_ = false;
};

}  // namespace leasehold
