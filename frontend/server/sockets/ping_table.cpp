#include "server/sockets/ping_table.h"

namespace leasehold {

bool PingTable::add(Datagram discover, const PingOrder& order, MonotonicTime now) {
    if (const auto there = waiting_.find(order.address); there != waiting_.end()) {
        there->second.discover = std::move(discover);
        return true;
    }
    if (waiting_.size() >= size_max_ || !send_(order.address)) return false;
    const MonotonicTime due = now + milliseconds(order.check.reply_timeout_ms);
    waiting_.emplace(order.address, Waiting{.discover = std::move(discover),
                                            .check = order.check,
                                            .subnet_id = order.subnet_id,
                                            .due = due});
    due_.emplace(due, order.address);
    if (!order.witnesses.empty() && !answering_.contains(order.subnet_id)) begin_survey(order, now);
    return true;
}

void PingTable::begin_survey(const PingOrder& order, MonotonicTime now) {
    std::erase_if(surveys_,
                  [&](const auto& each) { return each.second.begun + kSurveyPause <= now; });
    if (surveys_.contains(order.subnet_id)) return;
    Survey survey{order.address, {order.witnesses.begin(), order.witnesses.end()}, now};
    for (const Ip& witness : survey.silent) {
        if (witness != order.address) send_(witness);
    }
    surveys_.emplace(order.subnet_id, std::move(survey));
}

void PingTable::tick(MonotonicTime now) {
    while (!due_.empty() && due_.begin()->first <= now) {
        const Ip address = due_.begin()->second;
        Waiting& waiting = waiting_.at(address);
        if (waiting.has_replied || waiting.sent >= waiting.check.requests) {
            if (!waiting.has_replied) answering_.erase(waiting.subnet_id);
            finish(address);
            continue;
        }
        due_.erase(due_.begin());
        ++waiting.sent;
        waiting.due = now + milliseconds(waiting.check.reply_timeout_ms);
        due_.emplace(waiting.due, address);
        send_(address);
    }
}

MonotonicTime PingTable::next_due() const {
    return due_.empty() ? MonotonicTime::never() : due_.begin()->first;
}

bool PingTable::awaits_survey(const Ip& address, const Waiting& waiting) const {
    const auto survey = surveys_.find(waiting.subnet_id);
    return survey != surveys_.end() && survey->second.address == address &&
           !survey->second.have_all_replied();
}

void PingTable::replied(const Ip& address) {
    std::vector<Ip> may_be_done{address};
    for (auto& [subnet_id, survey] : surveys_) {
        if (survey.silent.erase(address) == 0 || !survey.have_all_replied()) continue;
        answering_.insert(subnet_id);
        may_be_done.push_back(survey.address);
    }
    if (const auto found = waiting_.find(address); found != waiting_.end()) {
        found->second.has_replied = true;
    }
    for (const Ip& each : may_be_done) {
        const auto found = waiting_.find(each);
        if (found == waiting_.end()) continue;
        if (found->second.has_replied && !awaits_survey(each, found->second)) finish(each);
    }
}

void PingTable::finish(const Ip& address) {
    Waiting waiting = std::move(waiting_.extract(address).mapped());
    due_.erase({waiting.due, address});
    const bool in_use = waiting.has_replied && !answering_.contains(waiting.subnet_id);
    waiting.discover.pings.push_back({address, in_use});
    done_.push_back(std::move(waiting.discover));
}

std::vector<Datagram> PingTable::take_done() { return std::exchange(done_, {}); }

void PingTable::forget_subnets_unless(const std::function<bool(std::uint32_t id)>& is_pinged) {
    std::erase_if(answering_, std::not_fn(is_pinged));
}

}  // namespace leasehold
