#include "server/observer/journal.h"

#include <algorithm>
#include <utility>

#include "base/escape.h"

namespace leasehold {
namespace {

constexpr std::size_t kJournalTextMax = 1000, kJournalNameMax = 255;

/// A client that is still waiting asks again within this time.
constexpr Duration kRefusalLasts = seconds(3600);

std::size_t place_of(LineTopic topic) { return static_cast<std::size_t>(topic) - 1; }

}  // namespace

Journal::Journal(std::string frontend, std::uint64_t first_number)
    : frontend_(std::move(frontend)), next_number_(first_number), written_below_(first_number) {}

bool Journal::admits_refusal(std::uint64_t hash, MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    if (now >= second_ends_) {
        second_ends_ = now + seconds(1);
        refusals_in_second_ = 0;
    }
    Seen& seen = refusals_[hash % refusals_.size()];
    if (refusals_in_second_ == kRefusalsPerSecond || (seen.hash == hash && now < seen.until)) {
        return false;
    }
    seen = {hash, now + kJournalRepeat};
    refused_until_ = seen.until + kRefusalLasts;
    ++refusals_in_second_;
    return true;
}

bool Journal::ends_refusal(std::uint64_t hash, MonotonicTime now) {
    if (now >= refused_until_.load(std::memory_order_relaxed)) return false;
    const std::lock_guard lock(mutex_);
    Seen& seen = refusals_[hash % refusals_.size()];
    if (seen.hash != hash) return false;
    seen = {};
    return true;
}

void Journal::set_write_error(std::string error) {
    const std::lock_guard lock(mutex_);
    write_error_ = std::move(error);
}

std::string Journal::write_error() const {
    const std::lock_guard lock(mutex_);
    return write_error_;
}

void Journal::add(SharedLine line, MonotonicTime now) {
    line.frontend = frontend_;
    line.hostname = escaped_line(line.hostname, kJournalNameMax);
    line.text = escaped_line(line.text, kJournalTextMax);
    const std::lock_guard lock(mutex_);
    std::deque<Entry>& topic = topics_[place_of(line.topic)];
    const bool repeats_event =
        line.topic == LineTopic::Event && !topic.empty() && topic.back().line.id == line.id &&
        topic.back().line.text == line.text && now < topic.back().at + kJournalRepeat;
    if (repeats_event) return;
    line.number = next_number_++;
    if (topic.size() == kJournalLines) topic.pop_front();
    topic.push_back({std::move(line), now});
}

std::vector<Journal::Entry> Journal::unwritten() const {
    const std::lock_guard lock(mutex_);
    std::vector<Entry> entries;
    for (const std::deque<Entry>& topic : topics_) {
        const auto first = std::ranges::partition_point(
            topic, [&](const Entry& entry) { return entry.line.number < written_below_; });
        entries.insert(entries.end(), first, topic.end());
    }
    return entries;
}

void Journal::mark_written(const std::vector<Entry>& entries) {
    const std::lock_guard lock(mutex_);
    for (const Entry& entry : entries) {
        written_below_ = std::max(written_below_, entry.line.number + 1);
    }
}

std::vector<SharedLine> Journal::latest(const LineQuery& query, MonotonicTime now,
                                        DatabaseTime today) const {
    const std::lock_guard lock(mutex_);
    const std::deque<Entry>& topic = topics_[place_of(query.topic)];
    std::vector<SharedLine> lines;
    for (auto entry = topic.rbegin(); entry != topic.rend() && lines.size() < query.limit;
         ++entry) {
        SharedLine line = entry->line;
        line.at = today - (now - entry->at);
        if (query.matches(line)) lines.push_back(std::move(line));
    }
    return lines;
}

}  // namespace leasehold
