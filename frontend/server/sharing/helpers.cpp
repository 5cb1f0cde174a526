#include "server/sharing/helpers.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "server/queues/backlog.h"
#include "server/runtime/clock.h"
#include "store/lease_store.h"

namespace leasehold {
namespace {

constexpr Duration kReconnectAfter = milliseconds(500);
constexpr std::size_t kWorkSizeMax = SealedStream::kPayloadMax / 4;

}  // namespace

void Helpers::give(Helper& helper, const Datagram& datagram) {
    std::vector<Work>& chosen = helper.chosen;
    if (chosen.empty() || chosen.back().count == kBatchMax ||
        chosen.back().packed.size() >= kWorkSizeMax) {
        chosen.emplace_back();
    }
    chosen.back().add(datagram);
    ++helper.pending;
}

bool Helpers::copy_late(std::span<const Queued> queued) {
    const std::shared_ptr<const ClusterView> cluster = context_.cluster.current();
    if (cluster->identifiers.shared.empty()) return false;
    const std::scoped_lock lock(mutex_);
    for (const Queued& one : queued) {
        const Ip& address = one.datagram.arrival.interface_address;
        if (!one.may_hand_over || !std::ranges::contains(cluster->identifiers.shared, address) ||
            !late_.is_late(one, cluster->election.max_ack_delay())) {
            continue;
        }
        needs_help_ = true;
        Helper* const helper = by_client_[next_late_++];
        if (helper == nullptr || helper->pending >= kKeptMin) continue;
        give(*helper, one.datagram);
        counters_.add(Counter::MessagesHandedOver);
    }
    return needs_help_;
}

bool Helpers::choose(std::vector<Queued>& queued, std::optional<std::size_t> load) {
    // Without a database this frontend keeps only what no helper can take.
    std::size_t waiting = load.value_or(kPendingMax);
    if (waiting + queued.size() <= kKeptMin) return copy_late(queued);
    std::vector<Queued> kept;
    const std::scoped_lock lock(mutex_);
    needs_help_ = true;
    for (Queued& one : queued) {
        Helper* const helper =
            by_client_[one.peek.client_id.value_or(one.peek.hwaddr.value_or(0)) % kBuckets];
        if (!one.may_hand_over || helper == nullptr || waiting < kKeptMin ||
            helper->pending >= std::min(waiting, kPendingMax)) {
            ++waiting;
            kept.push_back(std::move(one));
            continue;
        }
        give(*helper, one.datagram);
    }
    counters_.add(Counter::MessagesHandedOver, queued.size() - kept.size());
    queued = std::move(kept);
    return true;
}

void Helpers::assign_clients() {
    std::vector<Helper*> ready;
    for (Helper& helper : helpers_) {
        if (helper.is_ready) ready.push_back(&helper);
    }
    std::ranges::sort(ready, {}, [](const Helper* one) { return one->member.name; });
    std::vector<Candidate> candidates;
    candidates.reserve(ready.size());
    for (const Helper* one : ready)
        candidates.push_back({one->member.name, one->member.report.weight});
    by_client_ = {};
    if (ready.empty()) return;
    std::ranges::transform(owners_of_buckets(candidates), by_client_.begin(),
                           [&](std::size_t owner) { return ready[owner]; });
}

void Helpers::connect(const ClusterView& cluster, MonotonicTime now) {
    std::erase_if(failed_at_, [&](const auto& entry) { return now - entry.second > seconds(60); });
    for (const Member& member : cluster.helpers) {
        const auto is_it = [&](const Helper& one) { return one.member.name == member.name; };
        const auto failed = failed_at_.find(member.name);
        if (failed != failed_at_.end() && now - failed->second < kReconnectAfter) continue;
        if (std::ranges::any_of(helpers_, is_it)) continue;
        auto connection = WorkConnection::connect(member.endpoint, *context_.keys.current());
        if (connection) {
            helpers_.push_back({member, std::move(*connection), now});
        } else {
            note_failure(member, connection.error().message, /*had_work=*/false, now);
        }
    }
}

bool Helpers::send(MonotonicTime now) {
    const std::shared_ptr<const ClusterView> cluster = context_.cluster.current();
    std::unique_lock lock(mutex_);
    const bool needs_help = std::exchange(needs_help_, false);
    lock.unlock();
    if (needs_help) connect(*cluster, now);
    bool has_changed = false;
    for (auto helper = helpers_.begin(); helper != helpers_.end();) {
        // A helper that has left the view gets no more work, but may finish its messages.
        const bool is_named =
            std::ranges::contains(cluster->helpers, helper->member.name, &Member::name);
        const bool is_ready = is_named && helper->connection.stream().is_open();
        lock.lock();
        has_changed |= std::exchange(helper->is_ready, is_ready) != is_ready;
        std::vector<Work> chosen = std::exchange(helper->chosen, {});
        lock.unlock();
        if (helper->sent.empty() && is_ready) helper->heard_at = now;
        for (Work& work : chosen) {
            work.number = next_number_++;
            Writer payload;
            write_work(work, now, payload);
            helper->connection.send(payload.view());
            helper->sent.emplace(work.number, std::move(work));
        }
        const auto flushed = helper->connection.flush();
        if (!flushed || (!is_named && helper->sent.empty())) {
            helper = close(helper, flushed ? "" : flushed.error().message, now);
        } else {
            ++helper;
        }
    }
    lock.lock();
    if (has_changed) assign_clients();
    if (has_changed && by_client_.front() != nullptr && starts_.happened(now)) {
        log_.info(LogTopic::Cluster, "LEASEHOLD_SHARING_STARTED",
                  "hands the messages that it cannot answer in time to other frontends");
    }
    return needs_help;
}

void Helpers::add_awaited(std::vector<pollfd>& all) const {
    for (const Helper& helper : helpers_) all.push_back(helper.connection.awaited());
}

Result<void> Helpers::read(Helper& helper, MonotonicTime now) {
    const auto all = helper.connection.receive(now);
    if (!all) return std::unexpected(all.error());
    if (!all->empty()) helper.heard_at = now;
    const auto is_same_family = [](const Outgoing& one, const Outgoing& other) {
        return one.destination.is_v4() == other.destination.is_v4();
    };
    std::size_t finished = 0;
    for (const WorkRecords& records : *all) {
        for (const auto part : records.replies | std::views::chunk_by(is_same_family))
            context_.send(part);
        for (const std::uint32_t number : records.done) {
            if (const auto work = helper.sent.extract(number)) finished += work.mapped().count;
        }
    }
    const std::scoped_lock lock(mutex_);
    helper.pending -= finished;
    return {};
}

void Helpers::receive(std::span<const pollfd> polled, MonotonicTime now) {
    for (auto helper = helpers_.begin(); helper != helpers_.end();) {
        const auto own = std::ranges::find(polled, helper->connection.awaited().fd, &pollfd::fd);
        const bool has_news = own != polled.end() && (own->revents & ~POLLOUT) != 0;
        auto works = has_news ? read(*helper, now) : Result<void>();
        const bool is_idle = helper->sent.empty() && helper->connection.stream().is_open();
        if (works && !is_idle && now - helper->heard_at > kHelperSilenceMax) {
            works = fail("it has been silent for 1 s");
        }
        helper =
            works ? std::next(helper) : close(helper, is_idle ? "" : works.error().message, now);
    }
}

void Helpers::note_failure(const Member& member, const std::string& error, bool had_work,
                           MonotonicTime now) {
    // A frontend that has just started may not be listening yet.
    const bool is_first = failed_at_.insert_or_assign(member.name, now).second;
    if (error.empty() || (is_first && !had_work) || !failures_.happened(now)) return;
    log_.warn(LogTopic::Cluster, "LEASEHOLD_SHARING_FAILED",
              "cannot hand messages to \"" + member.name + "\" at TCP " + member.endpoint.text() +
                  ": " + error + ". This frontend answers them itself");
}

auto Helpers::close(Place helper, const std::string& error, MonotonicTime now) -> Place {
    std::vector<Work> unfinished;
    {
        const std::scoped_lock lock(mutex_);
        helper->is_ready = false;
        assign_clients();
        unfinished = std::move(helper->chosen);
    }
    unfinished.insert_range(unfinished.begin(),
                            helper->sent | std::views::values | std::views::as_rvalue);
    for (const Work& work : unfinished) {
        // The clients of older messages have asked again.
        if (now - work.received >= Backlog::kWaitMin) continue;
        counters_.add(Counter::MessagesTakenBack, work.count);
        context_.enqueue(messages_of(work));
    }
    note_failure(helper->member, error, !unfinished.empty(), now);
    return helpers_.erase(helper);
}

void Helpers::close_all() {
    while (!helpers_.empty()) close(helpers_.begin(), "", monotonic_now());
}

}  // namespace leasehold
