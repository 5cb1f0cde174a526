// Promise P10 across a failover, for random histories. The subscriber has heard some of the lost
// commits, and must agree with the table once every frontend has repeated its writes.

#include <algorithm>
#include <array>
#include <map>

#include "domain/lease_marks.h"
#include "domain/overlap.h"
#include "store/events/change_events.h"
#include "store/memory/memory_lease_store.h"
#include "store/repair/restore_rule.h"
#include "tests/store/contract.h"
#include "tests/support/soak.h"

namespace leasehold::test {
namespace {

constexpr std::array kOverlappingPrefixes = {"2001:db8::/56", "2001:db8::/60",
                                             "2001:db8:0:10::/60"};

/// Ignores the renewal of a lease that it does not know, as one that keeps routes or bills would.
struct StrictSubscriber : EventListener {
    bool listens(Family /*family*/) const override { return true; }
    void committed(std::span<const LeaseEvent> events) override {
        if (!is_connected) return;
        for (const LeaseEvent& event : events) {
            const std::string at = key_of(event.lease);
            story += "  event " + std::to_string(static_cast<int>(event.kind)) + " of " + at + "\n";
            if (event.kind == LeaseEventKind::Assigned) {
                names[at] = event.lease.hostname;
            } else if (event.kind != LeaseEventKind::Renewed) {
                names.erase(at);
            } else if (names.contains(at)) {
                names[at] = event.lease.hostname;
            }
        }
    }

    std::string key_of(const Lease& lease) const {
        return knows_lengths ? space_of(lease).text() : lease.address.text();
    }

    std::map<std::string, std::string> names;
    bool knows_lengths = false;  ///< as a routing table does
    bool is_connected = true;
    std::string story;
};

class RandomFailover {
  public:
    explicit RandomFailover(std::uint64_t seed) : random_(seed) {
        subscriber_->knows_lengths = random_.chance(1, 2);
    }

    /// Returns false if the repair reports a conflict, after which events promise nothing.
    bool play(std::size_t late_frontends) {
        serve();
        const std::vector<Lease> replicated = database_.rows();
        memories_ = {};
        tell("the standby falls behind");
        serve();
        subscriber_->is_connected = false;
        serve();
        subscriber_->is_connected = true;
        database_.clear();
        database_.overwrite(replicated);

        const DatabaseTime failover = now_ = now_ + seconds(1);
        const auto lost = memories_;
        for (std::size_t frontend = 0; frontend < lost.size(); ++frontend) {
            const bool is_late = frontend + late_frontends >= lost.size();
            tell("frontend " + std::to_string(frontend) + " is awaited");
            if (is_late) serve();
            tell("it repeats its writes");
            if (!repeat(lost.at(frontend), {now_, failover, is_late})) return false;
        }
        now_ = now_ + seconds(10);
        reclaim();
        return true;
    }

    std::map<std::string, std::string> names_in_table() const {
        std::map<std::string, std::string> names;
        for (const Lease& row : database_.rows()) {
            if (is_reported(row) && !row.owner.empty()) {
                names[subscriber_->key_of(row)] = row.hostname;
            }
        }
        return names;
    }
    const StrictSubscriber& subscriber() const { return *subscriber_; }

  private:
    enum class Step : std::uint8_t { Request, Offer, Release, Decline, Delete, Wait, Count };

    void tell(const std::string& line) { subscriber_->story += line + "\n"; }
    unsigned one_of(unsigned count) { return static_cast<unsigned>(random_.below(count)); }
    std::uint64_t write_id() { return random_.next() >> 8U; }
    void reclaim() { database_.reclaim({}, 100, 100 * kLifetime, write_id()); }

    void serve() {
        for (unsigned left = one_of(7); left > 0; --left) {
            now_ = now_ + seconds(1);
            const bool requests = random_.chance(1, 3);
            take(requests ? Step::Request : Step(one_of(static_cast<unsigned>(Step::Count))));
        }
    }

    void take(Step step) {
        if (step == Step::Wait) {
            tell("time passes");
            now_ = now_ + seconds(kLifetime * 2 / 3);
            if (random_.chance(1, 2)) reclaim();
            return;
        }
        const unsigned number = 1 + one_of(2), frontend = one_of(3);
        Lease wanted = wish(number, address(1 + one_of(2)));
        wanted.hostname = "pc" + std::to_string(number) + (random_.chance(1, 4) ? "-new" : "");
        // Only DHCPv4 writes offers.
        if (step == Step::Offer && (registers_ || delegates_)) return;
        if (registers_) {
            wanted.state = LeaseState::Registered;
            // A client may register many addresses.
            wanted.owner.push_back(wanted.address.bytes().back());
        } else if (delegates_) {
            const Prefix prefix = *Prefix::from_text(kOverlappingPrefixes.at(one_of(3)));
            wanted.kind = LeaseKind::Pd;
            wanted.address = prefix.address;
            wanted.prefix_length = prefix.length;
        }
        const Writes writes = writes_for(step, wanted);
        if (writes.empty()) return;
        tell("step " + std::to_string(static_cast<int>(step)) + " of " + wanted.hostname + " for " +
             space_of(wanted).text() + " on frontend " + std::to_string(frontend));
        const std::uint64_t id =
            step == Step::Offer ? kOpenOfferMark.put_on(write_id()) : write_id();
        const Outcome outcome = database_.apply({&writes, 1}, {&id, 1}).front();
        const auto remember = std::back_inserter(memories_.at(frontend));
        std::ranges::copy(outcome.changed, remember);
        if (step != Step::Offer) std::ranges::copy(outcome.claimed, remember);
    }

    Writes writes_for(Step step, Lease wanted) {
        const std::vector<Lease> rows = database_.rows();
        const auto own = std::ranges::find(rows, wanted.owner, &Lease::owner);
        const bool has_lease = own != rows.end() && is_reported(*own) && own->expires_at > now_;
        if (step != Step::Request && has_lease == (step == Step::Offer)) return {};
        if (step == Step::Release) return change(release(*own));
        if (step == Step::Decline) return change(decline(*own, kLifetime));
        if (step == Step::Delete) return change(let_go(*own));
        const bool offers = step == Step::Offer;
        wanted.valid_lifetime = offers ? kOpenOfferSeconds : lifetime_;
        wanted.fqdn_forward = !offers;
        Writes writes{{}, {{wanted, offers, offers}}};
        if (own != rows.end() && space_of(*own) != space_of(wanted)) {
            writes.changes.push_back(let_go(*own));
            // DHCPv6 holds the old address of a client that moves.
            const bool may_hold = has_lease && own->address != wanted.address;
            if (may_hold && random_.chance(1, 2)) writes.changes.back().hold_seconds = kLifetime;
        }
        return writes;
    }

    bool repeat(std::span<const Lease> remembered, const RestoreTerms& terms) {
        while (!remembered.empty()) {
            const auto batch = remembered.first(1 + random_.below(remembered.size()));
            remembered = remembered.subspan(batch.size());
            const RestoreDecision decision = decide_restore(batch, database_.rows(), terms);
            if (!decision.conflicts.empty()) return false;
            std::vector<Lease> rows;
            for (const RowSwap& swap : decision.swaps) {
                if (swap.changes_row) rows.push_back(swap.after);
                subscriber_->committed(events_of_swap(swap, now_));
            }
            database_.overwrite(rows);
        }
        return true;
    }

    Random random_;
    const std::uint32_t lifetime_ = random_.chance(1, 4) ? kInfiniteLifetime : kLifetime;
    const bool registers_ = random_.chance(1, 8), delegates_ = random_.chance(1, 3);
    DatabaseTime now_ = DatabaseTime{} + seconds(1'000'000);
    std::shared_ptr<StrictSubscriber> subscriber_ = std::make_shared<StrictSubscriber>();
    MemoryDatabase database_{[this] { return now_; }, {.listener = subscriber_}};
    std::array<std::vector<Lease>, 3> memories_;
};

void expect_agreement(std::size_t late_frontends) {
    const std::uint64_t seeds = is_soak() ? 100'000 : 5000;
    std::uint64_t complete = 0;
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
        RandomFailover failover(seed);
        if (!failover.play(late_frontends)) continue;
        ++complete;
        ASSERT_EQ(failover.subscriber().names, failover.names_in_table())
            << "seed " << seed << "\n"
            << failover.subscriber().story;
    }
    EXPECT_GT(complete, seeds / 2);
}

TEST(RestoreEvents, LeaveASubscriberInAgreementWithTheTable) { expect_agreement(0); }

TEST(RestoreEvents, CorrectASubscriberAfterALateFrontendHasDoneItsPart) { expect_agreement(1); }

TEST(RestoreEvents, CorrectASubscriberAfterTwoLateFrontends) { expect_agreement(2); }

}  // namespace
}  // namespace leasehold::test
