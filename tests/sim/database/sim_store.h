#pragma once
// The memory store behind a network that fails. A commit whose answer was lost is in doubt and
// repeated with the same write_ids until the database answers, as SqlLeaseStore does.

#include "counts.h"
#include "database/sim_session.h"
#include "oracle.h"
#include "store/lease_store.h"

namespace leasehold::sim {

class SimStore : public LeaseStore {
  public:
    SimStore(SimDatabase& database, SimSession session, Oracle& oracle, Counts& counts)
        : database_(database), session_(std::move(session)), oracle_(oracle), counts_(counts) {}

    Result<std::vector<Facts>> look_up(std::span<const Question> questions) override;
    Result<std::vector<Outcome>> commit(std::span<const Writes> batch) override;
    bool extends_leases(Family, bool) const override { return true; }
    Result<Page<Lease>> list(const LeaseFilter& filter, const Cursor& cursor) override;
    Result<Changes> changed_since(const Mark& mark) override;
    Result<std::size_t> reclaim(Share share, std::size_t max, std::uint32_t hold_seconds) override;

  protected:
    enum class Passage : std::uint8_t { Open, Barred, Lost };

    /// Comes before every attempt.
    virtual Passage pass() {
        session_.reconnect();
        return Passage::Open;
    }
    template <class Answer>
    Result<Answer> answer_to(std::function<Answer()> at_the_database) {
        if (pass() != Passage::Open) return std::unexpected(connection_lost());
        auto answer = session_.attempt<Answer>(std::move(at_the_database));
        if (!answer) return std::unexpected(connection_lost());
        return Result<Answer>(std::in_place, *std::move(answer));
    }

    SimDatabase& database_;
    SimSession session_;
    Oracle& oracle_;
    Counts& counts_;

  private:
    struct Transaction;

    Error connection_lost();
};

}  // namespace leasehold::sim
