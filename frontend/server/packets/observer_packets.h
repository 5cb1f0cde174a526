#pragma once
// The Observer of a running frontend. It counts every event, and logs one line for each, with Kea's
// message ids and client labels. Lines that a flood repeats are summarised (repeated_lines.h)
// unless the topic is logged at DEBUG. A traced client's events are logged at any log level.
// Thread-safe.

#include <functional>
#include <mutex>
#include <optional>
#include <utility>

#include "base/log_limiter.h"
#include "cluster/client_traces.h"
#include "server/observer/counters.h"
#include "server/observer/full_pools.h"
#include "server/observer/observer_log.h"
#include "server/observer/repeated_lines.h"
#include "server/packets/observer.h"
#include "server/queues/lanes.h"

namespace leasehold {

class PacketObserver : public Observer {
  public:
    /// `traces` may be nullptr.
    PacketObserver(const Log& log, Counters& counters, ClientTraces* traces = nullptr)
        : log_(log), counters_(counters), traces_(traces) {}

    using Ended =
        std::function<void(const Request&, const Datagram&, std::span<const Grant>, const Writes&)>;
    /// Passes every call of ended() on. Call it before the workers start.
    void on_ended(Ended listener) { on_ended_ = std::move(listener); }
    void ended(const Request& request, const Datagram& datagram, std::span<const Grant> grants,
               const Writes& writes) override {
        if (on_ended_) on_ended_(request, datagram, grants, writes);
    }

    void received(const Datagram& datagram) override;
    void malformed(const Datagram& datagram, const Error& error) override;
    void decided(const Request& request, const Event& event) override;
    void sent(const Request& request, const Reply4& reply, Duration waited) override;
    void sent(const Request& request, const Reply6& reply, Duration waited) override;
    void refused(const Request& request, const std::string& why) override;
    void store_failed(Family family, const Error& error, std::size_t exchanges) override;
    void asked(DatabaseCall call, Duration took, bool answered) override;
    void conflict(const Request& request) override;
    void batch(std::size_t size) override;
    void ping_skipped(const Request& request, const Ip& address) override;
    void understood(const Request& request) override;
    void asking(Authority authority, const Request& request, const std::string& question) override;
    void advised(const Request& request) override;
    void looked_up(const Request& request, std::span<const Grant> grants) override;
    void pinging(const Request& request, const Ip& address) override;
    void committed(const Request& request, const Writes& writes) override;
    void unserved(const Request& request, const Error& error) override;
    /// The datagram was dropped as a duplicate of a message that is being answered.
    void copied(const Datagram& datagram);
    /// A full lane dropped the datagram. Every thread that dispatches calls this.
    void queue_full(const Queued& dropped);
    /// A reply could not be sent.
    void send_failed(Family family, const Error& error);
    /// Logs how many lines were suppressed. May be called often; pass never() in the last call.
    void tick(MonotonicTime now);
    /// The datagram was dropped because service is disabled, or stopped by on-fail.
    void service_stopped(const Datagram& datagram);
    FullPools& full_pools() { return full_pools_; }

  private:
    void count(Family family, Counter counter, std::uint64_t times = 1);
    void count(const Request& request, const Event& event);
    template <class Reply>
    void report_sent(const Request& request, const Reply& reply, std::uint8_t type,
                     std::string_view name, Duration waited);
    /// The identifier by which the client is traced, if it is.
    std::optional<HostIdentifier> traced(const Request& request) const;
    /// The client's label, to begin a log line with. Empty if the line is disabled or suppressed as
    /// a repeat. With `per_client`, only repeats by the same client count.
    std::string line_start(const Request& request, const LineKind& kind,
                           unsigned debug_level = kDebugBasic, bool per_client = false);
    void write(const Request& request, const LineKind& kind, const std::string& line) const;
    /// Adds the event to the cluster's log if it is a refusal, or the lease that ends one.
    void share_refusal(const Request& request, const Event& event, const LineKind& kind) const;
    void share_trace(const HostIdentifier& client, const LineKind& kind,
                     std::string_view text) const;
    /// Logs a datagram that is dropped without being decoded, if that line is enabled or its client
    /// is traced.
    void log_dropped(const Datagram& datagram, const LineKind& kind, std::string_view text,
                     const std::string& why = "");
    /// True if one more line of this kind may be written. `client` is as for RepeatedLines.
    bool admits(const LineKind& kind, std::string_view client = "");

    const Log& log_;
    Counters& counters_;
    ClientTraces* traces_;
    Ended on_ended_;
    std::mutex queue_full_mutex_;
    LogLimiter queue_full_;
    RepeatedLines repeated_;
    FullPools full_pools_;
};

}  // namespace leasehold
