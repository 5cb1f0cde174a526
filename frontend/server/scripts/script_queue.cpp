#include "server/scripts/script_queue.h"

namespace leasehold {

void ScriptQueue::add(ScriptJob job) {
    const std::uint64_t number = next_number_++;
    bytes_ += job.bytes;
    Queued& queued = jobs_[number] = {std::move(job)};
    for (const Ip& address : queued.job.addresses) {
        std::list<std::uint64_t>& line = by_address_[address];
        if (!line.empty()) ++queued.blocked_by;
        line.push_back(number);
    }
    if (queued.blocked_by == 0) ready_.insert(number);
}

std::optional<std::pair<std::uint64_t, decltype(ScriptJob::calls)>> ScriptQueue::take() {
    if (ready_.empty()) return std::nullopt;
    const std::uint64_t number = ready_.extract(ready_.begin()).value();
    return std::pair(number, std::move(jobs_.at(number).job.calls));
}

void ScriptQueue::done(std::uint64_t number) {
    const ScriptJob& job = jobs_.at(number).job;
    for (const Ip& address : job.addresses) {
        std::list<std::uint64_t>& line = by_address_.at(address);
        line.pop_front();
        if (line.empty()) {
            by_address_.erase(address);
        } else if (--jobs_.at(line.front()).blocked_by == 0) {
            ready_.insert(line.front());
        }
    }
    bytes_ -= job.bytes;
    jobs_.erase(number);
}

}  // namespace leasehold
