#pragma once
// The fixture for the contract of lease events: a store with a frontend's options, a listener, and
// subscribers.

#include <atomic>
#include <mutex>

#include "store/events/event_store.h"
#include "store/events/known_subscribers.h"
#include "tests/store/contract.h"
#include "tests/store/troubled_session.h"

namespace leasehold::test {

inline const SubscriberId kAll4{Family::V4, "all"}, kAll6{Family::V6, "all"};
inline constexpr LeaseEventKinds kEveryKind = ~LeaseEventKinds{0};

using EventTexts = std::vector<std::string>;

/// "assigned 10.0.0.1 of 7" for an event of client(7); without "of" if it names no client.
EventTexts texts_of(std::span<const LeaseEvent> events);
/// Client n wants this IPv6 address or prefix.
Lease wish_of_prefix(unsigned n, std::string_view prefix);
/// With a numeric offer-lifetime, or with `auto` if it is open.
Writes offer_to(unsigned n, const Ip& at, bool open);

class RecordingListener final : public EventListener {
  public:
    std::atomic<bool> listens4 = false, listens6 = false;

    bool listens(Family family) const override {
        return family == Family::V4 ? listens4 : listens6;
    }
    void committed(std::span<const LeaseEvent> events) override;
    /// The events since the last call.
    std::vector<LeaseEvent> take();

  private:
    std::mutex mutex_;
    std::vector<LeaseEvent> events_;
};

class EventContract : public Contract {
  protected:
    void SetUp() override;

    /// As for another frontend, which has a list of subscribers of its own.
    StoreOptions frontend_options(const std::string& name);
    EventStore& outbox() { return *store_.all.events; }
    void subscribe(const SubscriberId& id, LeaseEventKinds kinds = kEveryKind);
    /// Reads and deletes all events of the subscriber.
    std::vector<LeaseEvent> take_events(const SubscriberId& id = kAll4);
    EventTexts take_texts(const SubscriberId& id = kAll4) { return texts_of(take_events(id)); }
    /// Replaces the store by one whose session `log_` watches. SQL only.
    void watch_session();
    /// Lets every list of subscribers become too old.
    void let_lists_age() { *host_us_ += kSubscribersRefresh.us; }

    std::shared_ptr<std::atomic<std::int64_t>> host_us_ =
        std::make_shared<std::atomic<std::int64_t>>(0);
    std::shared_ptr<RecordingListener> listener_ = std::make_shared<RecordingListener>();
    StoreOptions options_;
    SessionLog log_;
};

class SqlEventContract : public EventContract {};

}  // namespace leasehold::test
