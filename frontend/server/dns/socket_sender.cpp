#include "server/dns/socket_sender.h"

#include <algorithm>
#include <iterator>

namespace leasehold {
namespace {

/// An update without an answer gives up its turn after this, so that a silent zone stops no other.
constexpr Duration kKeyTurnMax = milliseconds(500);
/// How long after its start suspend() waits for an update.
constexpr Duration kSuspensionPatience = milliseconds(100);

}  // namespace

void SocketDnsSender::send(std::uint64_t id, const DnsUpdate& update, const DnsServer& server,
                           Duration timeout) {
    auto& queue = server.gss && keys_ != nullptr ? lanes_[server.gss->id].waiting : waiting_;
    queue.push_back({id, update, server, timeout});
    start_waiting();
}

bool SocketDnsSender::awaits_key(const DnsServer& server) const {
    return server.gss && keys_ != nullptr && keys_->is_awaited(*server.gss);
}

void SocketDnsSender::start(const Waiting& update) {
    const Result<SharedSigner> signer = signer_for(update.server, keys_);
    running_.push_back({update.id,
                        DnsExchange(encode_dns_update(update.update, new_dns_id()), update.server,
                                    signer, update.timeout, clock_()),
                        update.server.gss, signer.value_or(nullptr)});
}

void SocketDnsSender::start_waiting() {
    for (; !waiting_.empty() && running_.size() < kDnsExchangesMax; waiting_.pop_front()) {
        start(waiting_.front());
    }
    for (auto& [id, lane] : lanes_) advance(lane);
}

void SocketDnsSender::advance(GssLane& lane) {
    if (lane.running_id) {
        const bool is_running = std::ranges::count(running_, *lane.running_id, &Running::id) > 0;
        if (is_running && clock_() < lane.started_at + kKeyTurnMax) return;
        lane.running_id.reset();
        lane.turn.reset();
    }
    if (is_suspended_) return lane.turn.reset();
    if (lane.waiting.empty()) return;
    const Waiting& next = lane.waiting.front();
    if (!lane.turn) lane.turn = keys_->queue_for(*next.server.gss, turn_waker_);
    if (!lane.turn->has_come()) return;
    start(next);
    lane.running_id = next.id;
    lane.started_at = clock_();
    lane.waiting.pop_front();
}

void SocketDnsSender::send(std::uint64_t id, const NameChange& change, const DhcpDdnsClient& to) {
    auto channel = std::ranges::find(channels_, to, &KeaDdnsChannel::to);
    if (channel == channels_.end()) channel = channels_.emplace(channel, to);
    channel->send(id, change, clock_());
}

void SocketDnsSender::cancel_all() {
    waiting_.clear();
    running_.clear();
    lanes_.clear();
    turn_waker_.clear();
    channels_.clear();
}

void SocketDnsSender::wait(int waker, MonotonicTime deadline) const {
    std::vector<pollfd> descriptors{{waker, POLLIN, 0}, {turn_waker_.descriptor(), POLLIN, 0}};
    for (const auto& [id, lane] : lanes_) {
        if (lane.running_id) deadline = std::min(deadline, lane.started_at + kKeyTurnMax);
    }
    const auto await = [&](const auto& part) {
        part.add_awaited(descriptors);
        deadline = std::min(deadline, part.due());
    };
    for (const Running& each : running_) await(each.exchange);
    for (const KeaDdnsChannel& each : channels_) await(each);
    poll_until(descriptors, deadline);
}

std::vector<DnsReply> SocketDnsSender::suspend() {
    is_suspended_ = true;
    std::vector<DnsReply> replies;
    for (auto& [id, lane] : lanes_) advance(lane);
    for (auto& [id, lane] : lanes_) {
        const MonotonicTime end = lane.started_at + kSuspensionPatience;
        while (lane.running_id && clock_() < end) {
            wait(-1, end);
            std::ranges::move(collect(), std::back_inserter(replies));
        }
    }
    return replies;
}

void SocketDnsSender::resume() {
    if (std::exchange(is_suspended_, false)) start_waiting();
}

std::vector<DnsReply> SocketDnsSender::collect() {
    const MonotonicTime now = clock_();
    turn_waker_.clear();
    std::vector<DnsReply> replies;
    running_.remove_if([&](Running& each) {
        const auto& outcome = each.exchange.advance(now);
        if (!outcome) return false;
        ignored_ += each.exchange.ignored();
        // A server that has lost the key cannot sign its refusal either.
        const bool doubts_key = outcome->kind == DnsReply::Kind::BadKey ||
                                (outcome->is_echo && outcome->answer.code == DnsCode::Refused);
        if (doubts_key && each.gss && keys_ != nullptr) {
            keys_->note_rejection(*each.gss, each.signer);
        }
        replies.push_back({each.id, outcome->kind, outcome->answer.code, outcome->error});
        return true;
    });
    start_waiting();
    for (KeaDdnsChannel& each : channels_) each.collect(now, replies);
    channels_.remove_if([&](const KeaDdnsChannel& each) { return each.is_idle(now); });
    return replies;
}

}  // namespace leasehold
