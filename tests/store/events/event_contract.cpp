#include "tests/store/events/event_contract.h"

#include <utility>

#include "store/open/sql_stores.h"

namespace leasehold::test {

EventTexts texts_of(std::span<const LeaseEvent> events) {
    constexpr const char* kKinds[] = {"",         "assigned", "renewed",   "released",
                                      "declined", "expired",  "recovered", "test"};
    EventTexts texts;
    texts.reserve(events.size());
    for (const LeaseEvent& event : events) {
        const Lease& lease = event.lease;
        std::string text = kKinds[static_cast<std::size_t>(event.kind)];
        text += " " + lease.address.text();
        if (!lease.hwaddr.empty()) text += " of " + std::to_string(lease.hwaddr.back());
        texts.push_back(std::move(text));
    }
    return texts;
}

Lease wish_of_prefix(unsigned n, std::string_view prefix) {
    const Prefix space = Prefix::from_text(prefix).value();
    Lease lease = wish(n, space.address);
    lease.kind = space.length == 128 ? LeaseKind::Na : LeaseKind::Pd;
    lease.prefix_length = space.length;
    lease.owner = owner_key(lease.kind, kSubnet, 0, client(n));
    return lease;
}

Writes offer_to(unsigned n, const Ip& at, bool open) {
    Lease lease = wish(n, at);
    lease.valid_lifetime = open ? kOpenOfferSeconds : 300;
    return {{}, {{lease, /*offers=*/true, open}}};
}

void RecordingListener::committed(std::span<const LeaseEvent> events) {
    const std::lock_guard lock(mutex_);
    events_.insert(events_.end(), events.begin(), events.end());
}

std::vector<LeaseEvent> RecordingListener::take() {
    const std::lock_guard lock(mutex_);
    return std::exchange(events_, {});
}

void EventContract::SetUp() {
    bed_ = make_bed(GetParam());
    options_ = frontend_options("east");
    store_ = bed_->store(options_);
}

StoreOptions EventContract::frontend_options(const std::string& name) {
    StoreOptions options = patient_options();
    options.frontend = name;
    options.listener = listener_;
    options.subscribers =
        std::make_shared<KnownSubscribers>([us = host_us_] { return MonotonicTime{us->load()}; });
    return options;
}

void EventContract::subscribe(const SubscriberId& id, LeaseEventKinds kinds) {
    const auto done =
        outbox().subscribe({.id = id, .kinds = kinds, .kept_for = seconds(9'999'999)});
    ASSERT_TRUE(done) << done.error().message;
}

std::vector<LeaseEvent> EventContract::take_events(const SubscriberId& id) {
    auto stored = outbox().read(id, 100'000, 0);
    EXPECT_TRUE(stored) << stored.error().message;
    std::vector<LeaseEvent> events;
    std::vector<std::uint64_t> ids;
    if (!stored) return events;
    for (StoredEvent& each : *stored) {
        ids.push_back(each.id);
        events.push_back(std::move(each.event));
    }
    const auto erased = outbox().erase(id, ids, false);
    EXPECT_TRUE(erased) << erased.error().message;
    return events;
}

void EventContract::watch_session() {
    store_ =
        sql_stores(std::make_unique<TroubledSession>(bed_->session(), log_), Random(99), options_);
}

INSTANTIATE_TEST_SUITE_P(, EventContract,
                         ::testing::Values(BedKind::Memory, BedKind::Sqlite, BedKind::Postgres,
                                           BedKind::MariaDb),
                         bed_name);
INSTANTIATE_TEST_SUITE_P(, SqlEventContract,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

}  // namespace leasehold::test
