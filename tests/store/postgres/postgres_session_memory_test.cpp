// A PostgreSQL session that runs out of memory. This file replaces operator new for the whole test
// program, except with a sanitizer, which brings its own.

#include <cstdlib>
#include <new>
#include <utility>

#include "store/sql/statement.h"
#include "tests/store/contract.h"

namespace {

/// This thread's allocation fails after so many more. Negative: none fails.
// NOLINTNEXTLINE(cppcoreguidelines-avoid-non-const-global-variables): operator new reads it
thread_local int allocations_until_failure = -1;

}  // namespace

#if !defined(__SANITIZE_ADDRESS__) && !defined(__SANITIZE_THREAD__)
// NOLINTBEGIN(cppcoreguidelines-no-malloc): this is the allocator
void* operator new(std::size_t size) {
    const bool fails = allocations_until_failure >= 0 && allocations_until_failure-- == 0;
    if (void* memory = fails ? nullptr : std::malloc(size)) return memory;
    throw std::bad_alloc();
}
void operator delete(void* memory) noexcept { std::free(memory); }
void operator delete(void* memory, std::size_t /*size*/) noexcept { std::free(memory); }
// NOLINTEND(cppcoreguidelines-no-malloc)
#endif

namespace leasehold::test {
namespace {

/// Returns false if the statements needed no more than so many allocations.
bool runs_out_of_memory(Session& session, std::span<const BoundStatement> steps, int allocations) {
    allocations_until_failure = allocations;
    try {
        (void)session.run_together(steps);
    } catch (const std::bad_alloc&) {
        return true;
    }
    return std::exchange(allocations_until_failure, -1) < 0;
}

TEST(PostgresMemory, NoLaterPipelineCommitsHalfOfAFailedTransaction) {
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
    GTEST_SKIP() << "with a sanitizer, no allocation can be made to fail";
#endif
    static constexpr Statement kInsert = {{"insert_half", true, "half:bigint"},
                                          "INSERT INTO halves VALUES ($half)"};
    static constexpr Statement kClear = {{"clear_halves", true}, "DELETE FROM halves RETURNING 1"};
    const auto bed = make_bed(BedKind::Postgres);
    bed->sql("CREATE TABLE halves (half bigint)");
    const std::vector<BoundStatement> both(2, {&kInsert, scalars_of({std::int64_t{1}})});
    const std::vector<BoundStatement> clear = {{&kClear, {}}};
    const auto session = bed->session();
    int allocations = 0;
    for (bool has_failed = true; has_failed && allocations < 1000; ++allocations) {
        // This prepares both statements.
        ASSERT_TRUE(session->run_together(both) && session->run_together(clear));
        has_failed = runs_out_of_memory(*session, both, allocations);
        ASSERT_TRUE(session->connected() || session->connect());
        EXPECT_NE(session->run_together(clear).value().rows.size(), 1U) << allocations;
    }
    EXPECT_GT(allocations, 1) << "no allocation has failed";
    bed->sql("DROP TABLE halves");
}

}  // namespace
}  // namespace leasehold::test
