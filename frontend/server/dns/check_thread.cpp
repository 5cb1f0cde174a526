#include "server/dns/check_thread.h"

#include <utility>

#include "server/dns/lookup.h"

namespace leasehold {

DnsCheckThread::DnsCheckThread(Stores stores, std::shared_ptr<const Config> config,
                               std::shared_ptr<const DnsSettings> zones, const GssKeys* keys)
    : stores_(std::move(stores)),
      config_(std::move(config)),
      zones_(std::move(zones)),
      keys_(keys) {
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
    const std::unique_ptr<DnsLookup> lookup = make_dns_lookup([this] { return keys_; });
    FailoverCheck comparison(config_, zones_, *lookup);
    while (!thread.is_stopping()) {
        if (thread.wait(comparison.pause())) continue;
        if (auto end = comparison.step(stores_)) return *std::move(end);
    }
    return {};
}

}  // namespace leasehold
