#include "server/packets/responder.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/check.h"
#include "domain/clients/hosts.h"
#include "domain/v4/stashed_information.h"
#include "domain/v4/subnet_select.h"
#include "server/database/pool_refresh.h"
#include "server/packets/responder_exchange.h"

namespace leasehold {

template <class Rules>
ResponderBy<Rules>::ResponderBy(LeaseStore& store, const ConfigHolder& config, SharedPoolView& view,
                                const ClusterHolder& cluster, Observer& observer, Clock clock,
                                HostStore* hosts, WaitForPing wait_for_ping)
    : store_(store),
      config_(config),
      view_(view),
      cluster_(cluster),
      observer_(observer),
      clock_(std::move(clock)),
      hosts_(hosts),
      wait_for_ping_(std::move(wait_for_ping)) {}

template <class Rules>
template <class Ask>
auto ResponderBy<Rules>::timed(DatabaseCall call, const Ask& ask) {
    asked_ = clock_();
    auto answer = ask();
    now_ = clock_();
    observer_.asked(call, now_ - asked_, answer.has_value());
    return answer;
}

template <class Rules>
Result<void> ResponderBy<Rules>::respond(std::span<const Datagram> batch, const Send& send) {
    check(batch.size() <= kBatchMax, "a batch holds at most kBatchMax datagrams");
    observer_.batch(batch.size());
    now_ = clock_();
    const std::shared_ptr<const Config> config = config_.current();
    const std::shared_ptr<const ClusterView> cluster = cluster_.current();
    Exchanges open = read(batch, *config, *cluster);
    in_vain_ = !open.empty();
    find_hosts(open, *cluster);
    for (const Exchange& exchange : open) observer_.understood(exchange.request);
    answer_without_store(open, *cluster);
    flush(send);
    const auto is_done = [](const Exchange& e) { return e.stage == Exchange::Stage::Done; };
    // A count of leases may be slow, and its failure costs the session, so those come last.
    Exchanges uncounted;
    for (std::erase_if(open, is_done); !open.empty() || !uncounted.empty();
         std::erase_if(open, is_done)) {
        Result<void> round;
        if (open.empty()) {
            std::swap(open, uncounted);
            round = count_leases(open);
        } else {
            round = gather_facts(open, *cluster);
            if (round) read_usage(open, uncounted);
        }
        if (round) {
            decide_all(open);
            flush(send);
            round = commit(open);
            flush(send);
        }
        if (round) round = search_full_pools(open);
        if (!round) {
            std::ranges::move(uncounted, std::back_inserter(open));
            renew_in_outage(open, *cluster);
        }
        flush(send);
        if (!round) {
            // RFC 2131 §4.3.2 allows silence; whoever has not been answered needed the store.
            std::erase_if(open, is_done);
            for (const Exchange& exchange : open) {
                observer_.unserved(exchange.request, round.error());
            }
            in_vain_ = false;
            observer_.store_failed(round.error(), open.size());
            return round;
        }
    }
    return {};
}

template <class Rules>
Result<void> ResponderBy<Rules>::gather_facts(Exchanges& open, const ClusterView& cluster) {
    Result<void> done = learn_from_conflicts(open);
    if (done) done = catch_up_with_others(open);
    if (done) done = look_up(open);
    while (done && recall(open, cluster)) {
        find_hosts(open, cluster);
        done = look_up(open);
    }
    return done;
}

/// Such a message touches no lease, so it may share a batch with others of its client. An
/// INFORMATION-REQUEST need not even say who its client is (RFC 9915 §18.2.6).
static bool only_asks_for_options(const Request6& request) {
    return request.packet.type == MessageType6::InformationRequest;
}

static bool only_asks_for_options(const Request4& request) {
    return request.type == MessageType4::Inform;
}

template <class Rules>
auto ResponderBy<Rules>::read(std::span<const Datagram> batch, const Config& config,
                              const ClusterView& cluster) -> Exchanges {
    Exchanges open;
    open.reserve(batch.size());
    std::set<ClientId> clients;
    for (const Datagram& datagram : batch) {
        if (datagram.pings.empty()) observer_.received(datagram);
        auto request = Rules::read(datagram, config, cluster.identifiers);
        if (!request) {
            observer_.malformed(datagram, request.error());
            continue;
        }
        // The lanes let no two of a client into a batch. What they miss is dropped: nothing that a
        // client sends may stop the process.
        if (!only_asks_for_options(*request) && !clients.insert(request->client).second) {
            observer_.malformed(datagram, {"another message of this client is in its batch"});
            continue;
        }
        if (auto answerer = answered_by_other(*request, cluster)) {
            observer_.decided(*request, {EventKind::NotElected, {}, std::move(*answerer)});
            continue;
        }
        Exchange& exchange = open.emplace_back();
        exchange.datagram = &datagram;
        exchange.request = std::move(*request);
        exchange.grants.resize(Rules::grants_of(exchange.request));
        exchange.received = datagram.received;
        const Election* election = cluster.election_of(exchange.request.subnet);
        exchange.pool_share = election == nullptr ? Share{} : election->share();
    }
    return open;
}

/// A renewal costs the hosts databases one question, a DISCOVER two (find_reserved).
template <class Rules>
void ResponderBy<Rules>::find_hosts(Exchanges& open, const ClusterView& cluster) {
    std::vector<Exchange*> asking;
    std::vector<HostQuestion> questions;
    for (Exchange& exchange : open) {
        if (exchange.request.host_question.empty()) continue;
        asking.push_back(&exchange);
        questions.push_back(exchange.request.host_question);
    }
    if (asking.empty()) return;
    auto answers = timed(DatabaseCall::ReadReservations,
                         [&]() -> Result<std::vector<std::vector<Reservation>>> {
                             if (hosts_ == nullptr)
                                 return fail("no session with the hosts databases");
                             return hosts_->look_up(Rules::kFamily, questions);
                         });
    for (std::size_t i = 0; i < asking.size(); ++i) {
        Exchange& exchange = *asking[i];
        if (answers) exchange.hosts_found = std::move((*answers)[i]);
        const auto settled =
            settle_hosts(exchange.request, exchange.hosts_found, cluster.identifiers);
        if (settled) continue;
        observer_.malformed(*exchange.datagram, settled.error());
        exchange.stage = Exchange::Stage::Done;
    }
    if (!answers) {
        // Nothing is given to whom nobody knows, but what is a client's own may be told it again.
        Exchanges lost;
        for (Exchange* exchange : asking) {
            lost.push_back(*exchange);
            exchange->stage = Exchange::Stage::Done;
            observer_.unserved(exchange->request, answers.error());
        }
        renew_in_outage(lost, cluster);
        in_vain_ = false;
        observer_.store_failed(answers.error(), asking.size());
    }
    std::erase_if(open, [](const Exchange& e) { return e.stage == Exchange::Stage::Done; });
    // A global reservation may lead to other subnets (once: then they have been asked about).
    const auto asks = [](const Exchange& e) { return !e.request.host_question.empty(); };
    if (std::ranges::any_of(open, asks)) find_hosts(open, cluster);
}

template <class Rules>
Result<void> ResponderBy<Rules>::find_reserved(std::span<const Place> asking) {
    std::vector<Place> places;
    std::vector<HostQuestion> questions;
    for (const Place& place : asking) {
        HostQuestion question =
            Rules::ask_hosts(place.exchange->request, place.index, place.grant());
        if (question.empty()) continue;
        places.push_back(place);
        questions.push_back(std::move(question));
    }
    if (questions.empty()) return {};
    const auto answers = timed(DatabaseCall::ReadReservations,
                               [&] { return hosts_->look_up(Rules::kFamily, questions); });
    if (!answers) return tl::unexpected(answers.error());
    for (std::size_t i = 0; i < places.size(); ++i) {
        std::vector<Reservation>& known = places[i].grant().facts.reservations;
        known.insert(known.end(), (*answers)[i].begin(), (*answers)[i].end());
    }
    // The next probes look elsewhere.
    view_.with([&](PoolView& view) {
        for (const Place& place : places) {
            const Facts& facts = place.grant().facts;
            for (const Reservation& host : facts.reservations) {
                for (const Ip& address : addresses_of(host)) {
                    if (!is_kept_for_other(place.exchange->request, address, facts)) continue;
                    view.held_offers().hold(address, host.identifier.value,
                                            view.now() + kOfferHold);
                }
            }
        }
    });
    return {};
}

/// Without a relay the subnet also depends on the frontend's interfaces, which may differ between
/// frontends with one configuration. DHCPv4 refuses nothing on an unknown link.
static bool is_on_unknown_local_link(const Request4&) { return false; }
static bool is_on_unknown_local_link(const Request6& request) {
    return request.packet.relays.empty() && !is_on_closed_link(request);
}

/// All frontends share their server identifiers. A refusal for lack of a subnet needs no database,
/// so it would overtake the lease from a frontend that has that subnet, at every retransmission.
template <class AnyRequest>
static bool leaves_to_others(const AnyRequest& request, const Event& event,
                             const ClusterView& cluster) {
    const bool refuses = event.kind == EventKind::NoSubnet || event.kind == EventKind::Refused;
    if (request.subnet != nullptr || !refuses) return false;
    return cluster.others_differ || (cluster.others_serve && is_on_unknown_local_link(request));
}

template <class Rules>
void ResponderBy<Rules>::answer_without_store(Exchanges& open, const ClusterView& cluster) {
    for (Exchange& exchange : open) {
        if (needs_facts(exchange.request)) continue;
        exchange.decide();
        if (Event& event = exchange.grants.front().event;
            exchange.reply && leaves_to_others(exchange.request, event, cluster)) {
            event.kind = EventKind::NoSubnet;
            exchange.reply.reset();
        }
        queue_reply(exchange);
    }
}

/// A newcomer that takes this frontend's offer needs no facts: what the store said a moment ago is
/// that it has no row, and the claim knows better if that has changed. Then the exchange goes
/// round, with facts.
template <class Rules>
bool ResponderBy<Rules>::is_known_newcomer(const Place& place, const PoolView& view) {
    // It may have to know more than whether the address is its own: whether another waits for it.
    const Grant& grant = place.grant();
    if (grant.attempt > 0 || grant.question.candidates.size() > 1) return false;
    const auto address = Rules::chosen_offer(place.exchange->request, place.index);
    return address && view.held_offers().offered_to_newcomer(
                          *address, place.exchange->owner(place.index), view.now());
}

template <class Rules>
Result<void> ResponderBy<Rules>::look_up(Exchanges& open) {
    std::vector<Place> asking;
    std::vector<Question> questions;
    questions.reserve(open.size());
    view_.with([&](PoolView& view) {
        for (Exchange& exchange : open) {
            if constexpr (Rules::kFamily == Family::V4) {
                // To be offered what another was offered, too, is a hint, as every offer: nothing
                // need be asked again for it.
                if (hosts_ == nullptr && shares_offer(exchange.request)) {
                    exchange.grants.front().question.candidates = {*exchange.request.last_resort};
                    continue;
                }
            }
            for (std::size_t i = 0; i < exchange.grants.size(); ++i) {
                const Place place{&exchange, i};
                Grant& grant = exchange.grants[i];
                grant.question =
                    Rules::ask(exchange.request, i, view, grant.attempt, exchange.pool_share);
                exchange.hold_first(i, view);
                if (is_known_newcomer(place, view)) {
                    grant.facts = {};
                    grant.facts.now = view.now();
                    grant.facts.reservations = exchange.hosts_found;
                } else {
                    asking.push_back(place);
                    questions.push_back(grant.question);
                }
            }
        }
    });
    if (asking.empty()) return {};
    auto answers = timed(DatabaseCall::Read, [&] { return store_.look_up(questions); });
    if (!answers) return tl::unexpected(answers.error());
    check(answers->size() == asking.size(), "look_up answers every question");
    view_.with([&](PoolView& view) {
        view.observe(answers->front().now, asked_, now_);
        for (std::size_t i = 0; i < asking.size(); ++i) learn(view, questions[i], (*answers)[i]);
        for (std::size_t i = 0; i < asking.size(); ++i) {
            Facts& facts = asking[i].grant().facts;
            // The facts of the last round are freed after the lock.
            std::swap(facts, (*answers)[i]);
            facts.waited = now_ - asking[i].exchange->received;
            facts.reservations = asking[i].exchange->hosts_found;
            block_overlapped(asking[i], view);
            block_unwanted(asking[i], view);
        }
    });
    return hosts_ == nullptr ? Result<void>() : find_reserved(asking);
}

template <class Rules>
bool ResponderBy<Rules>::recall(Exchanges& open, const ClusterView& cluster) {
    bool any = false;
    if constexpr (Rules::kFamily == Family::V4) {
        for (Exchange& exchange : open) {
            Request4& request = exchange.request;
            const Facts& facts = exchange.grants.front().facts;
            if (request.recalls_from != nullptr) {
                request = recalled(request, facts, cluster.identifiers);
                any = true;
            } else if (const Subnet* leased = subnet_of_renewed_lease(request, facts)) {
                auto again = read_request4(request.packet, request.arrival, *request.config,
                                           cluster.identifiers, request.recalled, leased);
                if (!again) continue;
                request = std::move(*again);
                request.recalls_from = nullptr;
                any = true;
            }
        }
    }
    return any;
}

template <class Rules>
void ResponderBy<Rules>::decide_all(Exchanges& open) {
    for (Exchange& exchange : open) {
        observer_.looked_up(exchange.request, exchange.grants);
        exchange.decide();
    }
    view_.with([&](PoolView& view) {
        for (Exchange& exchange : open) {
            exchange.let_go_of_others(view);
            if constexpr (Rules::kFamily == Family::V4) {
                // Who was offered the address lately may decline it without a lease; nobody else is
                // believed.
                Grant& grant = exchange.grants.front();
                if (grant.event.kind == EventKind::DeclineIgnored &&
                    view.held_offers().offered_to(grant.event.address, exchange.owner(0),
                                                  view.now())) {
                    Decision4 decision = decline_offer(exchange.request, grant.facts);
                    grant.event = std::move(decision.event);
                    exchange.writes = std::move(decision.writes);
                    if (grant.event.kind == EventKind::DeclineLimit) {
                        view.note_unwanted(exchange.request.client, grant.event.address,
                                           view.now());
                    }
                }
            }
        }
    });
    for (Exchange& exchange : open) choose_stage(exchange);
}

template <class Rules>
void ResponderBy<Rules>::choose_stage(Exchange& exchange) {
    const bool last_round = exchange.rounds_left <= 1;
    const bool none_free = std::ranges::any_of(exchange.grants, Exchange::lacks_address);
    if (none_free && !last_round && exchange.may_ask_for_more()) {
        exchange.go_round_again();
    } else if (none_free && exchange.searches_left > 0) {
        exchange.stage = Exchange::Stage::PoolFull;
    } else if (held_by_other(exchange) && !last_round) {
        exchange.go_round_again();
    } else if (waits_for_ping(exchange)) {
        exchange.stage = Exchange::Stage::Done;
        in_vain_ = false;
    } else if (!exchange.writes.empty() || needs_written_offer(exchange)) {
        exchange.stage = Exchange::Stage::Writes;
    } else {
        queue_reply(exchange);
    }
}

template <class Rules>
Result<void> ResponderBy<Rules>::commit(Exchanges& open) {
    std::vector<Exchange*> writing;
    std::vector<Writes> writes;
    for (Exchange& exchange : open) {
        if (exchange.stage != Exchange::Stage::Writes) continue;
        writing.push_back(&exchange);
        writes.push_back(exchange.writes);
    }
    if (writing.empty()) return {};
    const auto outcomes = timed(DatabaseCall::Write, [&] { return store_.commit(writes); });
    if (!outcomes) return tl::unexpected(outcomes.error());
    check(outcomes->size() == writing.size(), "commit answers every exchange");
    for (std::size_t i = 0; i < writing.size(); ++i) {
        Exchange& exchange = *writing[i];
        const Outcome& outcome = (*outcomes)[i];
        switch (outcome.kind) {
            case Outcome::Kind::Applied:
                view_.with([&](PoolView& view) {
                    learn(view, exchange.grants, exchange.writes, outcome);
                });
                exchange.durable = true;
                observer_.committed(exchange.request, exchange.writes);
                queue_reply(exchange);
                if constexpr (Rules::kFamily == Family::V4) {
                    // Its address was found in use: the client gets another, unless that went on
                    // for long enough.
                    if (exchange.grants.front().event.kind == EventKind::FoundInUse &&
                        exchange.request.pings.size() < kPingsMax) {
                        exchange.go_round_again();
                    }
                }
                break;
            case Outcome::Kind::Refused:
                exchange.stage = Exchange::Stage::Done;
                in_vain_ = false;
                observer_.refused(exchange.request, outcome.message);
                break;
            case Outcome::Kind::Conflict:
                observer_.conflict(exchange.request);
                after_conflict(exchange, outcome);
                break;
        }
    }
    return {};
}

template <class Rules>
void ResponderBy<Rules>::renew_in_outage(Exchanges& open, const ClusterView& cluster) {
    // Another frontend with a database could have heard of the lease's end since.
    if (cluster.others_serve) return;
    const MonotonicTime now = clock_();
    for (Exchange& exchange : open) {
        if (exchange.stage == Exchange::Stage::Done) continue;
        if (!exchange.request.config->renewals_in_outage) return;
        exchange.reply = view_.with([&](PoolView& view) {
            return Rules::renew_in_outage(exchange.request, view.leases(), now, exchange.grants);
        });
        if (!exchange.reply) continue;
        exchange.writes = {};
        queue_reply(exchange);
    }
}

template <class Rules>
void ResponderBy<Rules>::queue_reply(Exchange& exchange) {
    // Promise P2: whatever must be written is durable before the client hears of it.
    check(exchange.durable || exchange.writes.empty(), "an answer waits for its writes");
    exchange.stage = Exchange::Stage::Done;
    for (const Grant& grant : exchange.grants) {
        in_vain_ = in_vain_ && grant.event.kind == EventKind::PoolExhausted;
        observer_.decided(exchange.request, grant.event);
    }
    if (!exchange.reply) return;
    released_.push_back(Rules::outgoing(*exchange.reply));
    observer_.sent(exchange.request, *exchange.reply, now_ - exchange.received);
}

/// Together: a system call for each would cost more than all else that is done for an answer.
template <class Rules>
void ResponderBy<Rules>::flush(const Send& send) {
    if (released_.empty()) return;
    send(released_);
    released_.clear();
}

template class ResponderBy<Rules4>;
template class ResponderBy<Rules6>;

}  // namespace leasehold
