#include "server/queries/lease_queries.h"

#include <algorithm>
#include <utility>

#include "server/runtime/clock.h"

namespace leasehold {

namespace {

/// The most leases in one answer over UDP. A datagram has no room for many more.
constexpr std::size_t kLeasesMax = 500;
/// How long a stop waits for requesters to take their last message.
constexpr Duration kTerminationMin = milliseconds(100), kTerminationMax = seconds(1);

bool may_anybody_ask(const Config* config) {
    return config != nullptr && !config->lease_query.requesters.empty();
}

}  // namespace

LeaseQueries::LeaseQueries(ServedFamily v4, ServedFamily v6, std::function<Stores()> stores,
                           Send send, Counters& counters, const Log& log)
    : v4_(v4),
      v6_(v6),
      stores_(std::move(stores)),
      send_(std::move(send)),
      counters_(counters),
      log_(log) {}

LeaseQueries::~LeaseQueries() {
    // The server asks the desk, and what the desk still does belongs to connections of the server.
    if (bulk_) bulk_->end();
    desk_.reset();
}

Result<Switch> LeaseQueries::prepare(const Configs& configs, const Configs&) {
    if (!bulk_) {
        if (!may_anybody_ask(configs.v4.get()) && !may_anybody_ask(configs.v6.get()))
            return Switch{};
        desk_.emplace(stores_);
        context_.emplace(v4_, v6_, *desk_, counters_, log_);
        bulk_.emplace(*context_);
    }
    return bulk_->prepare(configs);
}

bool LeaseQueries::takes(const Datagram& datagram) {
    const Family family = datagram.family();
    if (!may_anybody_ask((family == Family::V4 ? v4_ : v6_).config.current().get())) return false;
    counters_.add(counter_of(family, Counter::Received));
    auto query = context_->read(family, datagram.wire, datagram.arrival, /*bulk=*/false);
    if (!query) return true;
    if (!query->search) {
        send(*query, datagram, query->refusal);
        return true;
    }
    const auto run = std::make_shared<QueryRun>(std::move(*query));
    const bool posted = desk_->post(
        [this, run, datagram](const Stores& stores) { answer(*stores.leases, *run, datagram); });
    if (!posted) context_->not_answered(family, Counter::QueueFull, "too many wait");
    return true;
}

void LeaseQueries::answer(LeaseStore& store, QueryRun& run, const Datagram& asked) {
    const auto answers = run.next(store, kLeasesMax);
    if (!answers) {
        return context_->not_answered(asked.family(), Counter::ProcessingFailed,
                                      answers.error().message);
    }
    send(run.query(), asked, answers->front());
}

void LeaseQueries::send(const LeaseQuery& query, const Datagram& asked, const QueryAnswer& answer) {
    const Outgoing outgoing{answer.wire, query.destination, query.destination_port,
                            asked.arrival.interface, asked.arrival.interface_address};
    counters_.add(counter_of(asked.family(), Counter::Sent));
    context_->sent(asked.family(), answer, query.destination);
    send_({&outgoing, 1});
}

bool LeaseQueries::stop(Duration patience) {
    if (!desk_) return true;
    const MonotonicTime deadline = monotonic_now() + patience;
    // Requesters are told even if waiting for the database has used up the time for the stop.
    bulk_->terminate(std::clamp(patience, kTerminationMin, kTerminationMax));
    return desk_->stop(deadline - monotonic_now());
}

}  // namespace leasehold
