// Six writers lease, renew and release for the same clients, whose lines have a limit of two.

#include <array>
#include <atomic>
#include <thread>

#include "base/random.h"
#include "tests/store/slots/slot_words.h"
#include "tests/support/soak.h"

namespace leasehold::test {
namespace {

constexpr unsigned kRacingLines = 2, kRacingClients = 12;
constexpr std::uint32_t kLineLimit = 2;

class SlotRace : public Contract {
  protected:
    void run_writer(LeaseStore& store, unsigned seed, unsigned rounds) {
        Random dice(seed);
        for (unsigned round = 0; round < rounds && !HasFailure(); ++round) {
            act(store, static_cast<unsigned>(dice.next() % kRacingClients), dice.next() % 3);
            if (round % 16 == 0) (void)store.forget_slots();
        }
    }

    std::atomic<unsigned> claims_ = 0, conflicts_ = 0, refusals_ = 0;

  private:
    /// `action` 0: a release; 1: a renewal past the relay; 2: a request through the relay.
    void act(LeaseStore& store, unsigned n, std::uint64_t action) {
        std::vector<LimitedClass> classes;
        if (action == 2) classes.push_back({n % kRacingLines + 1, kLineLimit});
        const Question asked = slot_question(n, std::move(classes));
        const auto answers = store.look_up({&asked, 1});
        ASSERT_TRUE(answers) << answers.error().message;
        const Facts& known = answers->front();
        if (action != 2 && (known.mine.empty() || !is_live(known.mine.front(), known))) return;
        const auto writes =
            action == 0 ? change(release(known.mine.front())) : claim_with_slots(n, known);
        if (!writes) {
            ++refusals_;
            return;
        }
        const auto outcomes = store.commit({&*writes, 1});
        ASSERT_TRUE(outcomes) << outcomes.error().message;
        ASSERT_NE(outcomes->front().kind, kRefused) << outcomes->front().message;
        if (action == 0) return;
        ++(outcomes->front().kind == kApplied ? claims_ : conflicts_);
        check_lines(store);
    }

    /// One statement reads all rows, so they are from one moment.
    static void check_lines(LeaseStore& store) {
        const auto page = store.list({}, {});
        ASSERT_TRUE(page) << page.error().message;
        std::array<unsigned, kRacingLines> leases{};
        for (const Lease& row : page->rows) {
            if (row.state == LeaseState::Assigned) ++leases.at(row.address.number() % kRacingLines);
        }
        for (const unsigned count : leases) ASSERT_LE(count, kLineLimit);
    }
};

TEST_P(SlotRace, NoLineEverHasThreeLeases) {
    constexpr unsigned kWriters = 6, kLegsMax = 200;
    const unsigned rounds = is_soak() ? 2000 : 60;
    std::vector<BedStore> stores(kWriters);
    for (auto& store : stores) store = bed_->store();
    // In memory, a writer may finish before the next one starts.
    const unsigned conflicts_min = GetParam() == BedKind::Memory ? 0 : 5;
    const auto has_raced = [&] {
        return claims_ >= 20 && refusals_ >= 20 && conflicts_ >= conflicts_min;
    };
    for (unsigned leg = 0; leg < kLegsMax && !has_raced() && !HasFailure(); ++leg) {
        std::vector<std::thread> writers;
        writers.reserve(kWriters);
        for (unsigned i = 0; i < kWriters; ++i) {
            writers.emplace_back(
                [&, i] { run_writer(*stores[i], leg * kWriters + i + 1, rounds); });
        }
        for (std::thread& writer : writers) writer.join();
    }
    EXPECT_TRUE(has_raced()) << claims_ << " claims, " << conflicts_ << " conflicts";
}

INSTANTIATE_TEST_SUITE_P(, SlotRace,
                         ::testing::Values(BedKind::Memory, BedKind::Sqlite, BedKind::Postgres,
                                           BedKind::MariaDb, BedKind::MariaDbGalera),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
