// Turns events into entries of the legal log, and hands them to its store.

#include <atomic>
#include <utility>

#include "events/kea/exchange_events.h"
#include "server/runtime/clock.h"
#include "server/scripts/legal_store.h"
#include "server/scripts/library_receivers.h"

namespace leasehold {
namespace {

/// nullptr: the settings are unusable.
std::unique_ptr<LegalStore> make_legal_store(const LegalLogSettings& settings,
                                             const std::string& frontend, const Log& log) {
    switch (settings.type) {
        case LegalLogSettings::Type::File:
            return make_legal_files(settings, log);
        case LegalLogSettings::Type::Syslog:
            return make_legal_syslog(settings);
        case LegalLogSettings::Type::Database:
            return make_legal_table(settings, frontend);
        case LegalLogSettings::Type::Unusable:
            break;
    }
    return nullptr;
}

class LegalLogReceiver : public Receiver {
  public:
    LegalLogReceiver(const SubscriberSettings& settings, CurrentRules rules,
                     const std::string& frontend, const Log& log)
        : settings_(settings.legal_log),
          rules_(std::move(rules)),
          store_(make_legal_store(*settings_, frontend, log)) {}

    Delivery deliver(std::span<const LeaseEvent> events) override {
        if (store_ == nullptr) return {Delivery::Kind::Away, 0, settings_->problem};
        const std::shared_ptr<const Config> config = rules_();
        std::vector<LegalEntry> entries;
        std::vector<std::size_t> events_before;  // for each entry: those of earlier exchanges
        for (std::size_t first = 0; first < events.size();) {
            const auto rest = events.subspan(first);
            const auto exchange = rest.first(first_exchange_size(rest));
            for (LegalEntry& entry : legal_entries(exchange, *settings_, *config)) {
                entries.push_back(std::move(entry));
            }
            events_before.resize(entries.size(), first);
            first += exchange.size();
        }
        const MonotonicTime pause_at = monotonic_now() + seconds(1);
        for (std::size_t written = 0; written < entries.size();) {
            const bool between_exchanges =
                written > 0 && events_before[written] != events_before[written - 1];
            if (between_exchanges && (interrupted_ || monotonic_now() > pause_at)) {
                return {Delivery::Kind::Done, events_before[written]};
            }
            Delivery delivery = store_->write(std::span(entries).subspan(written));
            written += delivery.taken;
            if (delivery.kind == Delivery::Kind::Done) continue;
            delivery.taken = events_before.at(written);
            return delivery;
        }
        return {Delivery::Kind::Done, events.size()};
    }

    void interrupt() override { interrupted_ = true; }

  private:
    const std::shared_ptr<const LegalLogSettings> settings_;
    const CurrentRules rules_;
    const std::unique_ptr<LegalStore> store_;
    std::atomic<bool> interrupted_ = false;
};

}  // namespace

std::unique_ptr<Receiver> make_legal_log_receiver(const SubscriberSettings& settings,
                                                  CurrentRules rules, const std::string& frontend,
                                                  const Log& log) {
    return std::make_unique<LegalLogReceiver>(settings, std::move(rules), frontend, log);
}

}  // namespace leasehold
