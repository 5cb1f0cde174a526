#include "server/packets/responder.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "base/check.h"
#include "domain/ending_changes.h"
#include "domain/lease_reuse.h"
#include "server/database/pool_refresh.h"
#include "server/packets/client_usage.h"
#include "server/packets/event_causes.h"
#include "server/packets/hook_step.h"
#include "server/packets/host_lookup.h"
#include "server/packets/offer_holds.h"
#include "server/packets/outage.h"
#include "server/packets/pool_search.h"
#include "server/packets/rate_check.h"
#include "server/packets/unavailable_addresses.h"

namespace leasehold {

template <class Rules>
ResponderBy<Rules>::ResponderBy(LeaseStore& store, const ConfigHolder& config, SharedPoolView& view,
                                const ClusterHolder& cluster, Observer& observer, Clock clock,
                                HostStore* hosts, WaitForPing wait_for_ping,
                                Authorities authorities)
    : config_(config),
      cluster_(cluster),
      context_{store,      hosts, view, observer, std::move(clock), std::move(wait_for_ping),
               authorities} {}

template <class Rules>
Result<void> ResponderBy<Rules>::respond(std::span<const Datagram> batch, const Send& send) {
    check(batch.size() <= kBatchMax, "a batch holds at most kBatchMax datagrams");
    context_.observer.batch(batch.size());
    context_.now = context_.clock();
    context_.is_storm = batch.size() >= kStormBatchMin;
    context_.offer_hold = context_.is_storm ? kOfferHoldInStorm : kOfferHold;
    const std::shared_ptr<const Config> config = config_.current();
    const std::shared_ptr<const ClusterView> cluster = cluster_.current();
    ReplyQueue& replies = context_.replies;

    Open open = decode(batch, *config, *cluster);  // step 1
    decide_without_store(open, *cluster);
    replies.flush(send);
    remove_done(open);
    Open guessed, uncounted;
    Result<void> round = guess_renewals(open, guessed);
    for (; round && !(open.empty() && guessed.empty() && uncounted.empty()); remove_done(open)) {
        if (!open.empty() || guessed.empty()) round = look_up(open, uncounted, *cluster);  // step 2
        if (round) {
            decide(open);  // step 3
            replies.flush(send);
            // They come last, so that a wrong guess costs no other exchange its address.
            move_all(guessed, open);
            round = commit(open);  // step 4
            replies.flush(send);   // step 5
        }
        if (round) round = retry_full_pools(open);
        replies.flush(send);
    }
    if (round) return {};
    move_all(uncounted, open);
    move_all(guessed, open);
    for (Exchange<Rules>& exchange : open) {
        if (exchange.is_guessed) forget_guess(exchange);
    }
    consult_hook_in_outage(open, *cluster, context_);
    RateCheck<Rules>::drop_by_late_classes(open, cluster->identifiers, context_);
    renew_known_leases(open, *cluster, context_);
    replies.flush(send);
    report_unserved(open, round.error(), context_);
    return round;
}

template <class Rules>
auto ResponderBy<Rules>::decode(std::span<const Datagram> batch, const Config& config,
                                const ClusterView& cluster) -> Open {
    Observer& observer = context_.observer;
    Open open;
    open.reserve(batch.size());
    std::set<ClientId> clients;
    for (const Datagram& datagram : batch) {
        if (datagram.first_seen) observer.received(datagram);
        auto request = Rules::read(datagram, config, cluster.identifiers);
        if (!request) {
            observer.malformed(datagram, request.error());
            continue;
        }
        // The lanes put at most one message of a client into a batch. If they miss one, drop it
        // rather than check(): no input from a client may stop the process.
        if (!Rules::only_asks_for_options(*request) && !clients.insert(request->client).second) {
            observer.malformed(datagram, {"another message of this client is in its batch"});
            continue;
        }
        auto answerer = datagram.handover != nullptr
                            ? std::nullopt
                            : elected_other(*request, datagram.received, cluster, context_.view);
        if (answerer) {
            observer.decided(*request, {EventKind::NotElected, {}, std::move(*answerer)});
            continue;
        }
        if (RateCheck<Rules>::drops(datagram, *request, context_)) continue;
        Exchange<Rules>& exchange = open.emplace_back();
        exchange.datagram = &datagram;
        exchange.request = std::move(*request);
        exchange.grants.resize(Rules::grants_of(exchange.request));
        const Election* election = cluster.election_of(exchange.request.subnet);
        exchange.pool_share = election == nullptr ? Share{} : election->share();
    }
    context_.replies.start_batch(open.size());
    HostLookup<Rules>::find_for_clients(open, cluster, context_);
    consult_hook(open, cluster, context_);
    RateCheck<Rules>::drop_by_late_classes(open, cluster.identifiers, context_);
    for (const Exchange<Rules>& exchange : open) observer.understood(exchange.request);
    return open;
}

template <class Rules>
Result<void> ResponderBy<Rules>::guess_renewals(Open& open, Open& guessed) {
    const auto renewals =
        static_cast<std::size_t>(std::ranges::count_if(open, may_be_extended<Rules>));
    const bool among_others = renewals < open.size();
    if (renewals < (among_others ? kExtensionsAmongOthersMin : 1) ||
        !context_.store.extends_leases(Rules::kFamily, among_others) ||
        extension_backoff_.skips_batch()) {
        return {};
    }
    const Result<EventNeeds> needs = context_.store.event_needs(Rules::kFamily);
    if (!needs) return std::unexpected(needs.error());
    if (*needs != EventNeeds::Nothing) return {};  // an event needs the row as it was before

    std::vector<GrantRef<Rules>> grants;
    context_.view.with([&](const PoolView& view) {
        for (Exchange<Rules>& exchange : open) {
            if (!may_be_extended(exchange)) continue;
            exchange.is_guessed = guess_leases(exchange, view);
            if (!exchange.is_guessed) forget_guess(exchange);
            for (std::size_t i = 0; exchange.is_guessed && i < exchange.grants.size(); ++i)
                grants.push_back({exchange, i});
        }
    });
    if (auto read = HostLookup<Rules>::find_for_candidates(grants, context_); !read) return read;
    for (Exchange<Rules>& exchange : open) {
        if (!exchange.is_guessed) continue;
        if (decide_extension(exchange)) {
            exchange.next = NextStep::Commit;
        } else {
            forget_guess(exchange);
        }
    }
    Open others;
    guessed.reserve(renewals);
    others.reserve(open.size() - renewals);
    for (Exchange<Rules>& exchange : open) {
        Open& destination = exchange.is_guessed ? guessed : others;
        destination.push_back(std::move(exchange));
    }
    open = std::move(others);
    extension_backoff_.begin_batch(renewals, renewals - guessed.size());
    return {};
}

template <class Rules>
bool ResponderBy<Rules>::after_extension(Exchange<Rules>& exchange, const Outcome& outcome) {
    if (outcome.kind != Outcome::Kind::Applied) return false;
    // No look-up shows the view the database's clock, so the lease's new start does.
    context_.view.with([&](PoolView& view) {
        view.observe(begun_at(outcome.claimed.front()), context_.asked_at, context_.now);
    });
    if (!is_served_by(exchange, outcome.claimed)) return false;
    after_commit(exchange, outcome);
    return true;
}

template <class Rules>
Result<void> ResponderBy<Rules>::look_up(Open& open, Open& uncounted, const ClusterView& cluster) {
    ClientUsage usage(context_.store, context_.view);
    if (open.empty()) {
        // Counting leases may be slow, and a failure costs the session, so it comes last.
        std::swap(open, uncounted);
        return usage.count_leases(open);
    }
    Result<void> done = Rules::learn_from_conflicts(open, context_);
    if (done) done = PoolSearch<Rules>::catch_up_with_others(open, context_);
    if (done) done = read_leases(open, cluster);
    while (done && Rules::reread_with_leases(open, cluster.identifiers)) {
        HostLookup<Rules>::find_for_clients(open, cluster, context_);
        consult_hook(open, cluster, context_);
        RateCheck<Rules>::drop_by_late_classes(open, cluster.identifiers, context_);
        done = read_leases(open, cluster);
    }
    if (done) usage.read(open, uncounted);
    return done;
}

template <class Rules>
Result<void> ResponderBy<Rules>::read_leases(Open& open, const ClusterView& cluster) {
    std::vector<GrantRef<Rules>> asking;
    std::vector<Question> questions;
    questions.reserve(open.size());
    context_.view.with([&](PoolView& view) {
        view.known_hosts().set_frontends(cluster.identifiers.ours);
        for (Exchange<Rules>& exchange : open) {
            if (Rules::reuse_facts(exchange, context_)) continue;
            for (std::size_t i = 0; i < exchange.grants.size(); ++i) {
                const GrantRef<Rules> ref{exchange, i};
                Grant& grant = ref.grant();
                grant.question =
                    Rules::ask(exchange.request, i, view, grant.attempt, exchange.pool_share);
                hold_likely_address(ref, view, context_.offer_hold);
                if (is_known_newcomer(ref, view)) {
                    grant.facts = {};
                    grant.facts.now = view.now();
                    grant.facts.reservations = exchange.hosts_found;
                } else {
                    asking.push_back(ref);
                    questions.push_back(grant.question);
                }
            }
        }
    });
    if (asking.empty()) return {};
    auto answers =
        context_.timed(DatabaseCall::Read, [&] { return context_.store.look_up(questions); });
    if (!answers) return std::unexpected(answers.error());
    check(answers->size() == asking.size(), "look_up answers every question");
    const std::shared_ptr<const Doubt> doubt = context_.store.doubt();
    if (doubt != nullptr) {
        context_.view.with([&](PoolView& view) { view.restored().set_doubt(doubt); });
        if (auto read = PoolSearch<Rules>(context_).judge_named_reserves(asking); !read)
            return read;
    }
    context_.view.with([&](PoolView& view) {
        view.restored().set_doubt(doubt);
        view.observe(answers->front().now, context_.asked_at, context_.now);
        for (std::size_t i = 0; i < asking.size(); ++i) learn(view, questions[i], (*answers)[i]);
        for (std::size_t i = 0; i < asking.size(); ++i) {
            Facts& facts = asking[i].grant().facts;
            // Swap, so that the facts of the previous round are freed outside the lock.
            std::swap(facts, (*answers)[i]);
            facts.waited = context_.now - asking[i].exchange.datagram->received;
            facts.reservations = asking[i].exchange.hosts_found;
            note_hosts_in_use(asking[i], view);
            note_withheld_addresses(asking[i], view);
            Rules::mark_overlaps_as_taken(asking[i], view);
            PoolSearch<Rules>::mark_unwanted_as_taken(asking[i], view);
        }
    });
    context_.view.with_commits([&](const RecentCommits& commits) {
        for (const GrantRef<Rules>& ref : asking)
            commits.correct_wait(ref.grant().facts, ref.exchange.datagram->received);
    });
    if (auto read = Rules::read_replaced_leases(asking, context_); !read) return read;
    return HostLookup<Rules>::find_for_candidates(asking, context_);
}

/// True if this frontend has no subnet for the client but another may, so that it must not refuse.
/// All frontends share their server identifiers, and a refusal needs no database. It would arrive
/// before the other frontend's lease at every retransmission.
template <class Rules>
static bool leaves_to_others(const Exchange<Rules>& exchange, const ClusterView& cluster) {
    const EventKind kind = exchange.grants.front().event.kind;
    const bool refuses = kind == EventKind::NoSubnet || kind == EventKind::Refused;
    if (exchange.request.subnet != nullptr || !refuses) return false;
    return cluster.others_differ ||
           (cluster.others_serve && Rules::is_on_unknown_local_link(exchange.request));
}

template <class Rules>
void ResponderBy<Rules>::decide_without_store(Open& open, const ClusterView& cluster) {
    for (Exchange<Rules>& exchange : open) {
        if (needs_facts(exchange.request)) continue;
        exchange.decide();
        if (exchange.reply && leaves_to_others(exchange, cluster)) {
            exchange.grants.front().event.kind = EventKind::NoSubnet;
            exchange.reply.reset();
        }
        queue_reply(exchange);
    }
}

/// Returns the row that the repair of a failover needs because of this grant (promise P11), or
/// nullptr. It may stem from a commit that was left in doubt, which no frontend remembers.
static const Lease* row_to_remember(const Grant& grant) {
    const Event& event = grant.event;
    const auto own = std::ranges::find(grant.facts.mine, event.address, &Lease::address);
    const Lease* row = own != grant.facts.mine.end() ? &*own : nullptr;
    if (event.kind == EventKind::Reused) return row;  // confirmed without a write
    if (row == nullptr) row = grant.facts.at(event.address);
    const unsigned length = event.prefix_length == 0 ? 128 : event.prefix_length;
    return is_larger_prefix(row, length) && !is_live(*row, grant.facts) ? row : nullptr;
}

/// False: the client must not be answered.
static bool remember_rows(LeaseStore& store, std::span<const Grant> grants) {
    return std::ranges::all_of(grants, [&](const Grant& grant) {
        const Lease* row = row_to_remember(grant);
        return row == nullptr || store.remember(*row);
    });
}

template <class Rules>
void ResponderBy<Rules>::decide(Open& open) {
    for (Exchange<Rules>& exchange : open) {
        context_.observer.looked_up(exchange.request, exchange.grants);
        exchange.decide();
        if (!remember_rows(context_.store, exchange.grants)) exchange.reply.reset();
    }
    context_.view.with([&](PoolView& view) {
        for (Exchange<Rules>& exchange : open) {
            release_unused_holds(exchange, view);
            Rules::accept_declined_offer(exchange, view);
        }
    });
    for (Exchange<Rules>& exchange : open) choose_next_step(exchange);
}

/// For an exchange that has used up its searches. Each of them ended with addresses left to try, as
/// it does while the free map is still being filled, so the pools are not known to be full.
template <class Rules>
static void report_as_lost_race(Exchange<Rules>& exchange) {
    for (Grant& grant : exchange.grants) {
        if (!Rules::lacks_address(grant) || grant.event.kind != EventKind::PoolExhausted) continue;
        grant.event = {EventKind::LostRace, {}, "every address that was tried is taken"};
    }
}

template <class Rules>
void ResponderBy<Rules>::choose_next_step(Exchange<Rules>& exchange) {
    const bool last_round = exchange.rounds_left <= 1;
    const bool none_free = std::ranges::any_of(exchange.grants, Rules::lacks_address);
    const bool asks_for_more = none_free && !last_round && exchange.may_ask_for_more();
    if (none_free && !asks_for_more && exchange.searches_left == 0) report_as_lost_race(exchange);
    if (asks_for_more) {
        exchange.start_next_round();
    } else if (none_free && exchange.searches_left > 0) {
        exchange.next = NextStep::SearchPools;
    } else if (!hold_offered_addresses(exchange, context_.view, context_.offer_hold) &&
               !last_round) {
        exchange.start_next_round();
    } else if (Rules::leave_for_ping(exchange, context_)) {
        exchange.next = NextStep::None;
        context_.replies.note_undecided();
    } else if (!exchange.writes.empty() || Rules::add_offer_writes(exchange, context_.view)) {
        exchange.next = NextStep::Commit;
    } else {
        queue_reply(exchange);
    }
}

template <class Rules>
Result<void> ResponderBy<Rules>::commit(Open& open) {
    std::vector<Exchange<Rules>*> writing;
    std::vector<Writes> writes;
    for (Exchange<Rules>& exchange : open) {
        if (exchange.next != NextStep::Commit) continue;
        writing.push_back(&exchange);
        writes.push_back(exchange.writes);
    }
    if (writing.empty()) return {};
    const auto outcomes = context_.timed(DatabaseCall::Write, [&] {
        return add_event_causes<Rules>(context_.store, writing, writes).and_then([&] {
            return context_.store.commit(writes);
        });
    });
    if (!outcomes) return std::unexpected(outcomes.error());
    check(outcomes->size() == writing.size(), "commit answers every exchange");
    for (std::size_t i = 0; i < writing.size(); ++i) {
        Exchange<Rules>& exchange = *writing[i];
        const Outcome& outcome = (*outcomes)[i];
        if (exchange.is_guessed) {
            if (after_extension(exchange, outcome)) continue;
            forget_guess(exchange);
            extension_backoff_.note_failure();
            continue;
        }
        switch (outcome.kind) {
            case Outcome::Kind::Applied:
                after_commit(exchange, outcome);
                break;
            case Outcome::Kind::Refused:
                exchange.next = NextStep::None;
                context_.replies.note_undecided();
                context_.observer.refused(exchange.request, outcome.message);
                break;
            case Outcome::Kind::Conflict:
                context_.observer.conflict(exchange.request);
                exchange.write_error = outcome.message;
                after_conflict(exchange, outcome);
                break;
        }
    }
    return {};
}

template <class Rules>
void ResponderBy<Rules>::after_commit(Exchange<Rules>& exchange, const Outcome& outcome) {
    context_.view.with(
        [&](PoolView& view) { learn(view, exchange.grants, exchange.writes, outcome); });
    context_.view.with_commits(
        [&](RecentCommits& commits) { commits.note(outcome.claimed, context_.now); });
    exchange.durable = true;
    context_.observer.committed(exchange.request, exchange.writes);
    queue_reply(exchange);
    if (Rules::continues_after_commit(exchange)) exchange.start_next_round();
}

template <class Rules>
void ResponderBy<Rules>::after_conflict(Exchange<Rules>& exchange, const Outcome& outcome) {
    context_.view.with([&](PoolView& view) {
        for (const Grant& grant : exchange.grants)
            view.written_offers().settle(grant.event.address);
    });
    if (Rules::charge_conflict_to_grants(exchange, outcome)) return exchange.ask_again();
    exchange.start_next_round();
    if (exchange.rounds_left > 0) return;
    exchange.reply = Rules::give_up(exchange.request, exchange.grants);
    exchange.writes = {};
    queue_reply(exchange);
}

template <class Rules>
Result<void> ResponderBy<Rules>::retry_full_pools(Open& open) {
    PoolSearch<Rules> search(context_);
    bool writes = false;
    for (Exchange<Rules>& exchange : open) {
        if (exchange.next != NextStep::SearchPools) continue;
        const auto found = search.search_for(exchange);
        if (!found) return std::unexpected(found.error());
        if (*found) {
            --exchange.searches_left;
            exchange.start_next_round();
            exchange.rounds_left = kAttemptsMax;
        } else if (Rules::leave_for_ping(exchange, context_)) {
            exchange.next = NextStep::None;
            context_.replies.note_undecided();
        } else if (exchange.writes.empty()) {
            queue_reply(exchange);
        } else {
            // One grant stays without an address, but the leases of the others must be written.
            exchange.next = NextStep::Commit;
            writes = true;
        }
    }
    return writes ? commit(open) : Result<void>();
}

template class ResponderBy<Rules4>;
template class ResponderBy<Rules6>;

}  // namespace leasehold
