#include "server/sharing/callers.h"

#include <algorithm>
#include <mutex>
#include <utility>

namespace leasehold {

struct Callers::Mail {
    Waker waker;
    std::mutex mutex;
    std::map<std::uint64_t, std::vector<Writer>> payloads;  ///< by connection

    /// Where the next record goes. Needs the mutex.
    Writer& payload_for(std::uint64_t connection) {
        if (payloads.empty()) waker.wake();
        std::vector<Writer>& all = payloads[connection];
        if (all.empty() || all.back().size() >= SealedStream::kPayloadMax / 4) all.emplace_back();
        return all.back();
    }
};

Callers::Callers(const SharingContext& context, const Log& log)
    : context_(context), log_(log), mail_(std::make_shared<Mail>()) {}

void Callers::send_back(std::span<const Outgoing> all) {
    const std::scoped_lock lock(mail_->mutex);
    for (const Outgoing& one : all) {
        if (one.connection != 0) write_reply(one, mail_->payload_for(one.connection));
    }
}

void Callers::listen(MonotonicTime now) {
    if (listener_ || now < listen_due_ || context_.cluster.current()->helpers.empty()) return;
    listen_due_ = now + seconds(5);
    auto listener = WorkConnection::listen(*context_.endpoint);
    if (listener) {
        listener_ = std::move(*listener);
    } else if (failures_.happened(now)) {
        log_.warn(LogTopic::Cluster, "LEASEHOLD_SHARING_FAILED",
                  listener.error().message + ". This frontend cannot help others");
    }
}

void Callers::send(MonotonicTime now) {
    listen(now);
    std::unique_lock lock(mail_->mutex);
    const auto payloads = std::exchange(mail_->payloads, {});
    if (!payloads.empty()) mail_->waker.clear();
    lock.unlock();
    // Without its database a frontend drops messages, and must not report them as done.
    if (!payloads.empty() && !context_.can_help()) return close_all();
    for (const auto& [number, all] : payloads) {
        const auto caller = callers_.find(number);
        if (caller == callers_.end()) continue;
        for (const Writer& payload : all) caller->second.connection.send(payload.view());
    }
    for (auto next = callers_.begin(); next != callers_.end();) {
        next = next->second.connection.flush() ? std::next(next) : callers_.erase(next);
    }
}

void Callers::add_awaited(std::vector<pollfd>& all) const {
    all.push_back({mail_->waker.descriptor(), POLLIN, 0});
    if (listener_) all.push_back({listener_->number(), POLLIN, 0});
    for (const auto& [number, caller] : callers_) all.push_back(caller.connection.awaited());
}

void Callers::accept(MonotonicTime now) {
    auto connection = WorkConnection::accept(*listener_, *context_.keys.current());
    if (!connection) {
        // The process may be out of descriptors, and poll() would then return at once.
        listener_.reset();
        listen_due_ = now + kHelperSilenceMax;
        return;
    }
    const auto is_stranger = [](const auto& entry) {
        return !entry.second.connection.stream().is_proved();
    };
    if (std::cmp_greater_equal(std::ranges::count_if(callers_, is_stranger), kStrangersMax)) {
        callers_.erase(std::ranges::find_if(callers_, is_stranger));
    }
    callers_.emplace(++last_number_, Caller{std::move(*connection), now});
}

bool Callers::read(std::uint64_t number, WorkConnection& connection, MonotonicTime now) {
    auto all = connection.receive(now);
    if (!all || !context_.can_help()) return false;
    std::vector<Queued> queued;
    for (WorkRecords& records : *all) {
        for (WorkRecords::Messages& work : records.work) {
            const std::shared_ptr<const Handover> handover(
                new Handover{number}, [mail = mail_, done = work.number](const Handover* ended) {
                    const std::unique_ptr<const Handover> owner(ended);
                    const std::scoped_lock lock(mail->mutex);
                    write_done(done, mail->payload_for(ended->connection));
                });
            for (Queued& one : work.queued) {
                one.datagram.handover = handover;
                queued.push_back(std::move(one));
            }
        }
    }
    context_.enqueue(std::move(queued));
    return true;
}

void Callers::receive(std::span<const pollfd> polled, MonotonicTime now) {
    const auto has_news = [&](int descriptor) {
        const auto own = std::ranges::find(polled, descriptor, &pollfd::fd);
        return own != polled.end() && (own->revents & ~POLLOUT) != 0;
    };
    for (auto next = callers_.begin(); next != callers_.end();) {
        auto& [number, caller] = *next;
        WorkConnection& connection = caller.connection;
        const bool stays =
            has_news(connection.awaited().fd)
                ? read(number, connection, now)
                : connection.stream().is_open() || now - caller.since < kHelperSilenceMax;
        next = stays ? std::next(next) : callers_.erase(next);
    }
    if (listener_ && has_news(listener_->number())) accept(now);
}

void Callers::close_all() { callers_.clear(); }

}  // namespace leasehold
