#include "server/hooks/consultations.h"

#include <algorithm>
#include <utility>

#include "base/hash.h"

namespace leasehold {
namespace {

/// This many failed questions in a row impair the frontend, until one succeeds or the time is over.
constexpr unsigned kFailuresForTrouble = 3;
constexpr Duration kTroubleTime = seconds(60);

OpenQuestions::Sender sender_of(const Request& request) {
    return {hash64(request.client.value, HashSeed::Worker),
            hash64(as_bytes(came_by(request)), HashSeed::Worker)};
}

}  // namespace

void Consultations::configure(const FailureRules& rules, std::size_t questions_max) {
    rules_ = rules;
    questions_.limit_to(questions_max);
    cache_.shrink_to(rules_.cache_size);
}

void Consultations::admit(Consultation& consultation, const HookQuestion& question,
                          const std::string& outage, std::uint64_t cache_epoch, MonotonicTime now) {
    std::shared_ptr<const Verdict>& verdict = consultation.verdict;
    verdict = cache_.find(question.subject(), now);
    if (verdict != nullptr) return log_.counters().add(log_.own_counters().cache_hits);
    if (is_shut_down_) return;
    if (!outage.empty()) {
        verdict = fallback(question, HookIncident::Unavailable, outage, now);
        return;
    }
    const Request& request = *consultation.request;
    // The message returns with what the other authority has said, too.
    Datagram datagram = *consultation.datagram;
    datagram.verdict = request.verdict;
    const Family family = datagram.family();
    switch (questions_.add(question, std::move(datagram), sender_of(request), cache_epoch, now)) {
        case OpenQuestions::Admission::Waits:
            break;
        case OpenQuestions::Admission::Copy:
            log_.counters().add(counter_of(family, Counter::Duplicate));
            break;
        case OpenQuestions::Admission::Greedy:
            // With on-failure a client could pass the check just by repeating its message.
            verdict =
                dropping_verdict(log_.authority(), "too many messages of this client wait for " +
                                                       name_of(log_.authority()));
            break;
        case OpenQuestions::Admission::Full: {
            // This is no failure: with on-failure, any flood would get past the check.
            const std::string why =
                "too many messages that came by " + came_by(request) + " wait for answers";
            log_.report(HookIncident::Overload,
                        question.client() + ": " + why + "; the message is dropped", now);
            verdict = dropping_verdict(log_.authority(), why);
            break;
        }
    }
}

std::shared_ptr<const Verdict> Consultations::fallback(const HookQuestion& question,
                                                       HookIncident incident,
                                                       const std::string& why, MonotonicTime now) {
    const Authority authority = log_.authority();
    const auto stale = cache_.find(question.subject(), now - rules_.stale_time);
    auto verdict = std::make_shared<Verdict>(stale != nullptr ? *stale : Verdict::blank(authority));
    verdict->failure = why;
    verdict->is_stale = stale != nullptr;
    std::string outcome = "the client is served without ";
    outcome += authority == Authority::Hook ? "the hook" : "RADIUS";
    if (verdict->is_stale) {
        log_.counters().add(log_.own_counters().stale_verdicts);
        outcome = "the client's last verdict applies";
    } else if (rules_.drops) {
        verdict->drop = true;
        verdict->reason = name_of(authority) + " failed: " + why;
        outcome = "the message is dropped";
    }
    log_.report(incident, question.client() + ": " + why + "; " + outcome, now);
    if (++failures_in_row_ >= kFailuresForTrouble && trouble_until_ != MonotonicTime::never()) {
        trouble_ = why;
        trouble_until_ = now + kTroubleTime;
    }
    return verdict;
}

void Consultations::answer(OpenQuestions::Entry entry,
                           const std::shared_ptr<const Verdict>& verdict, Duration cache,
                           MonotonicTime now) {
    const std::int64_t waited_us = std::max<std::int64_t>((now - entry.asked_at).us, 0);
    log_.counters().measure(log_.own_counters().answers, static_cast<std::uint64_t>(waited_us));
    forget_failures();
    remember(entry.question.subject(), entry.cache_epoch, verdict, cache, now);
    finish(std::move(entry), verdict);
}

void Consultations::fail(OpenQuestions::Entry entry, HookIncident incident, const std::string& why,
                         MonotonicTime now) {
    const auto verdict = fallback(entry.question, incident, why, now);
    finish(std::move(entry), verdict);
}

void Consultations::answer_late(std::string_view subject, std::uint64_t cache_epoch,
                                const std::shared_ptr<const Verdict>& verdict, Duration cache,
                                MonotonicTime now) {
    if (cache_.find(subject, now) == nullptr) remember(subject, cache_epoch, verdict, cache, now);
}

void Consultations::remember(std::string_view subject, std::uint64_t cache_epoch,
                             const std::shared_ptr<const Verdict>& verdict, Duration cache,
                             MonotonicTime now) {
    if (cache_epoch != cache_epoch_) return;
    cache_.erase(subject);
    if (cache == Duration{}) return;
    cache_.add(subject, verdict, now + cache);
    cache_.shrink_to(rules_.cache_size);
}

void Consultations::finish(OpenQuestions::Entry entry,
                           const std::shared_ptr<const Verdict>& verdict) {
    for (OpenQuestions::Waiter& waiter : entry.waiters) {
        waiter.datagram.first_seen = false;
        waiter.datagram.verdict = joined_verdict(waiter.datagram.verdict, verdict);
        done_.push_back(std::move(waiter.datagram));
    }
}

void Consultations::release_all() {
    while (const auto id = questions_.oldest()) finish(questions_.take(*id).value(), nullptr);
}

std::vector<Datagram> Consultations::take_done() { return std::exchange(done_, {}); }

VerdictCache Consultations::take_cache() {
    ++cache_epoch_;
    return std::exchange(cache_, {});
}

void Consultations::begin_trouble(std::string why) {
    trouble_ = std::move(why);
    trouble_until_ = MonotonicTime::never();
}

void Consultations::forget_failures() {
    failures_in_row_ = 0;
    trouble_until_ = {};
}

}  // namespace leasehold
