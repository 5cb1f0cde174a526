#include "server/database/report_writer.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "server/observer/journal.h"
#include "server/runtime/clock.h"
#include "store/subnet_usage.h"

namespace leasehold {
namespace {

constexpr Duration kReportRetry = seconds(10), kForgetPeriod = seconds(60);
constexpr Duration kEventsKept = seconds(7L * 86'400), kClientLinesKept = seconds(86'400);
/// Few enough for SQLite, where clients wait while they are written.
constexpr std::size_t kSamplesAtOnce = 500;

std::size_t position_of(const std::vector<ServedFamily>& served) {
    return served.front().cluster.current()->election.position();
}

}  // namespace

void ReportWriter::tick(ReportStore& store, const std::vector<ServedFamily>& served,
                        const LeaseCounts& counts, MonotonicTime now) {
    if (now < retry_due_) return;
    const auto done = write_lines(store)
                          .and_then([&] { return sample(store, served, counts, now); })
                          .and_then([&] {
                              return position_of(served) == 0 ? forget(store, now) : Result<void>();
                          });
    if (done || done.error().kind == Error::Kind::Barred) return;
    retry_due_ = now + kReportRetry;
    if (std::exchange(error_, done.error().message) == done.error().message) return;
    log_.warn(LogTopic::Database, "LEASEHOLD_REPORTS_NOT_WRITTEN",
              error_ +
                  "; the web page lacks this frontend's events and samples until it can write to "
                  "cluster_log and pool_sample. Leases do not depend on them");
}

Result<void> ReportWriter::write_lines(ReportStore& store) {
    const std::vector<Journal::Entry> entries = log_.journal().unwritten();
    if (entries.empty()) return {};
    const auto today = store.now();
    if (!today) return std::unexpected(today.error());
    const MonotonicTime now = monotonic_now();
    std::vector<SharedLine> lines;
    lines.reserve(entries.size());
    for (const auto& [line, at] : entries) lines.emplace_back(line).at = *today - (now - at);
    auto added = store.add_lines(lines);
    if (added) log_.journal().mark_written(entries);
    log_.journal().set_write_error(added ? "" : added.error().message);
    return added;
}

Result<void> ReportWriter::sample(ReportStore& store, const std::vector<ServedFamily>& served,
                                  const LeaseCounts& counts, MonotonicTime now) {
    if (now < sample_due_ || !counts.complete) return {};
    const auto today = store.now();
    if (!today) return std::unexpected(today.error());
    const Duration late{today->us % kPoolSamplePeriod.us};
    std::vector<PoolSample> samples;
    for (const ServedFamily& family : served) {
        const auto config = family.config.current();
        for (const SubnetUsage& usage : usage_of(*config, counts)) {
            if (usage.total == 0) continue;
            samples.push_back(
                {usage.kind, usage.subnet->id, *today - late, usage.used(), usage.total});
        }
    }
    // Frontends that write in the same order cannot deadlock.
    std::ranges::sort(samples, {},
                      [](const PoolSample& one) { return std::tuple(one.kind, one.subnet_id); });
    for (std::span<const PoolSample> rest = samples; !rest.empty();) {
        const auto some = rest.first(std::min(rest.size(), kSamplesAtOnce));
        if (auto added = store.add_samples(some); !added) return added;
        rest = rest.subspan(some.size());
    }
    error_.clear();
    // Frontends take turns, because on Galera equal rows at the same moment would conflict.
    const auto turn = static_cast<std::int64_t>(position_of(served) % 10);
    sample_due_ = now + (kPoolSamplePeriod - late) + seconds(1 + 5 * turn);
    return {};
}

Result<void> ReportWriter::forget(ReportStore& store, MonotonicTime now) {
    if (now < forget_due_) return {};
    const auto deleted = store.forget_samples();
    if (!deleted) return std::unexpected(deleted.error());
    if (*deleted) return {};  // more may be due at the next tick
    for (const LineTopic topic : kLineTopics) {
        const Duration kept = topic == LineTopic::Event ? kEventsKept : kClientLinesKept;
        if (auto done = store.forget_lines(topic, kept, kSharedLinesMax); !done) return done;
    }
    forget_due_ = now + kForgetPeriod;
    return {};
}

}  // namespace leasehold
