#include "server/dns/check_thread.h"

#include <utility>

#include "server/dns/lookup.h"

namespace leasehold {

DnsCheckThread::DnsCheckThread(OpenStore open_store, std::shared_ptr<const Config> config,
                               std::shared_ptr<const DnsSettings> zones)
    : open_store_(std::move(open_store)), config_(std::move(config)), zones_(std::move(zones)) {
    const auto started = try_starting_threads([this] {
        LoopThread& thread = thread_.emplace();
        thread.start("dns check", [this, &thread] { outcome_ = run(thread); });
    });
    if (!started) outcome_ = {false, started.error().message};
}

std::optional<CheckOutcome> DnsCheckThread::outcome() const {
    if (thread_ && !thread_->has_ended()) return std::nullopt;
    return outcome_;
}

CheckOutcome DnsCheckThread::run(LoopThread& thread) const {
    const auto store = open_store_();
    if (!store) return {false, store.error().message};
    const std::unique_ptr<DnsLookup> lookup = make_dns_lookup();
    FailoverCheck comparison(config_, zones_, *lookup);
    while (!thread.is_stopping()) {
        if (thread.wait(comparison.pause())) continue;
        if (auto end = comparison.step(**store)) return *std::move(end);
    }
    return {};
}

}  // namespace leasehold
