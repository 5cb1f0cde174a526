// run_script with durable delivery.

#include <atomic>
#include <utility>

#include "domain/events/script_settings.h"
#include "events/kea/exchange_events.h"
#include "server/runtime/clock.h"
#include "server/scripts/library_receivers.h"
#include "server/scripts/script_process.h"

namespace leasehold {
namespace {

class ScriptReceiver : public Receiver {
  public:
    ScriptReceiver(const SubscriberSettings& settings, CurrentRules rules, const Log& log)
        : script_(settings.script), rules_(std::move(rules)), process_(log, settings.name) {}

    Delivery deliver(std::span<const LeaseEvent> events) override {
        if (script_->path.empty()) {
            return {Delivery::Kind::Away, 0, "no script is run: give its full path as 'name'"};
        }
        const MonotonicTime pause_at = monotonic_now() + seconds(1);
        std::size_t taken = 0;
        do {
            const auto rest = events.subspan(taken);
            const auto exchange = rest.first(first_exchange_size(rest));
            Delivery delivery = call_for(exchange);
            delivery.taken = taken;
            if (delivery.kind != Delivery::Kind::Done) return delivery;
            taken += exchange.size();
        } while (taken < events.size() && monotonic_now() < pause_at);
        return {Delivery::Kind::Done, taken};
    }

    void interrupt() override { interrupted_ = true; }

  private:
    /// Makes all calls of the exchange even if one fails, since scripts often fail only at hook
    /// points that they do not know.
    Delivery call_for(std::span<const LeaseEvent> exchange) {
        const unsigned interface_index = interface_index_of(cause_of_exchange(exchange));
        Delivery delivery;
        for (const ProgramCall& call :
             program_calls(script_->path, script_calls(exchange, *rules_(), interface_index))) {
            const Result<ScriptEnd> end = run(call);
            if (!end) return {Delivery::Kind::Away, 0, end.error().message};
            if (end->kind == ScriptEnd::Kind::Succeeded) continue;
            delivery = {Delivery::Kind::Rejected, 0, end->error, /*is_exact=*/true};
        }
        return delivery;
    }

    Result<ScriptEnd> run(const ProgramCall& call) {
        const auto stopped = fail("the subscriber is being stopped");
        if (interrupted_) return stopped;
        const auto started = process_.start(call, milliseconds(script_->timeout_ms));
        if (!started) return std::unexpected(started.error());
        while (!interrupted_) {
            if (auto end = process_.check()) return std::move(*end);
            std::vector<pollfd> watched;
            const int pause_ms = process_.watch(watched);
            poll(watched.data(), watched.size(), pause_ms);
        }
        process_.kill();
        return stopped;
    }

    const std::shared_ptr<const ScriptSettings> script_;
    const CurrentRules rules_;
    ScriptProcess process_;
    std::atomic<bool> interrupted_ = false;
};

}  // namespace

std::unique_ptr<Receiver> make_script_receiver(const SubscriberSettings& settings,
                                               CurrentRules rules, const Log& log) {
    return std::make_unique<ScriptReceiver>(settings, std::move(rules), log);
}

}  // namespace leasehold
