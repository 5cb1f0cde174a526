#pragma once
// Finds the RADIUS verdict for each message of one family: in the cache, by an Access-Request, or
// by on-failure. Workers bring the messages, and one thread calls advance(). Thread-safe.

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "domain/hooks/radius_settings.h"
#include "server/hooks/consultations.h"
#include "server/radius/radius_client.h"

namespace leasehold {

class RadiusBroker final : public HookAccess {
  public:
    /// `wake` is called when there are new questions or settings. `log` must outlive this.
    RadiusBroker(Family family, HookLog& log, std::function<void()> wake)
        : family_(family), log_(log), wake_(std::move(wake)) {}

    void consult(std::span<Consultation> batch, MonotonicTime now) override;

    // For the main thread
    /// Empties the cache if the requests or their servers have changed.
    void configure(const Config& config);
    /// Returns the number of verdicts removed.
    std::size_t clear_cache();
    bool is_configured() const;
    /// Why RADIUS impairs the frontend; empty if it does not.
    std::string trouble(MonotonicTime now) const;
    /// See Consultations::shut_down().
    void shut_down();

    struct Progress {
        std::vector<Datagram> done;   ///< the messages that have finished waiting
        std::vector<pollfd> awaited;  ///< call again when one is ready, or else at `due`
        MonotonicTime due = MonotonicTime::never();
    };
    /// Sends the new questions, and takes the answers. Only one thread may call it.
    Progress advance(MonotonicTime now);

  private:
    /// A question that no message waits for, sent during an outage to notice its end.
    struct Probe {
        HookQuestion question;
        std::uint64_t cache_epoch = 0;
    };
    using Requests = std::vector<std::pair<std::uint64_t, RadiusMessage>>;

    // These need the lock.
    void admit(Consultation& consultation, const HookQuestion& question, MonotonicTime now);
    void take_outcome(const RadiusClient::Outcome& outcome, MonotonicTime now);
    /// Fails the questions that have waited too long, and returns when to call it next.
    MonotonicTime expire(MonotonicTime now);
    Requests take_requests();

    const Family family_;
    HookLog& log_;
    const std::function<void()> wake_;

    mutable std::mutex mutex_;
    std::shared_ptr<const RadiusSettings> settings_;  ///< nullptr: there is no access service
    Consultations consultations_{log_};
    RadiusClient::Health health_;
    std::optional<Probe> new_probe_;
    MonotonicTime probe_due_ = {};

    // Only advance() uses these. The client works without the lock, because it may block.
    std::optional<RadiusClient> client_;
    std::map<std::uint64_t, Probe> sent_probes_;  ///< by id
    std::uint64_t probe_count_ = 0;
};

}  // namespace leasehold
