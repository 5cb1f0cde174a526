#include "server/hooks/hook_broker.h"

#include <algorithm>
#include <utility>

#include "base/hash.h"

namespace leasehold {
namespace {

/// This many failed questions in a row impair the frontend, until one succeeds or the time is over.
constexpr unsigned kFailuresForTrouble = 3;
constexpr Duration kTroubleTime = seconds(60);
/// A program that keeps crashing must not look healthy after each greeting.
constexpr Duration kTroubleAfterGreeting = seconds(10);

/// A hook hangs if it is silent for this long about several clients, or much longer about any.
constexpr std::size_t kClientsForHang = 3;
constexpr Duration kSilenceMax = seconds(5), kSilenceAboutFewMax = seconds(60);

std::vector<HookQuestion> questions_about(std::span<const Consultation> batch,
                                          std::span<const std::uint16_t> options) {
    std::vector<HookQuestion> questions;
    questions.reserve(batch.size());
    for (const Consultation& one : batch) {
        const Request& request = *one.request;
        questions.push_back(
            request.message().v4() != nullptr
                ? question_about(static_cast<const Request4&>(request), one.subnet, options)
                : question_about(static_cast<const Request6&>(request), one.subnet, options));
    }
    return questions;
}

OpenQuestions::Sender sender_of(const Request& request) {
    return {hash64(request.client.value, HashSeed::Worker),
            hash64(as_bytes(came_by(request)), HashSeed::Worker)};
}

}  // namespace

void HookBroker::consult(std::span<Consultation> batch, MonotonicTime now) {
    std::unique_lock lock(mutex_);
    const OptionCodes options = options_;
    lock.unlock();
    std::vector<HookQuestion> questions = questions_about(batch, *options);
    lock.lock();
    if (options != options_) questions = questions_about(batch, *options_);
    bool any_waits = false;
    for (std::size_t i = 0; i < batch.size(); ++i) {
        admit(batch[i], questions[i], now);
        any_waits = any_waits || batch[i].verdict == nullptr;
        batch[i].question = std::move(questions[i].text);
    }
    lock.unlock();
    if (any_waits) wake_();
}

void HookBroker::admit(Consultation& consultation, const HookQuestion& question,
                       MonotonicTime now) {
    std::shared_ptr<const Verdict>& verdict = consultation.verdict;
    if (settings_ == nullptr) {  // a reload has removed the hook since the batch began
        verdict = std::make_shared<const Verdict>();
        return;
    }
    verdict = cache_.find(question.subject(), now);
    if (verdict != nullptr) return log_.counters().add(Counter::HookCacheHits);
    if (is_shut_down_) return;
    if (!outage_.empty()) {
        verdict = fallback(question, HookIncident::Unavailable, outage_, now);
        return;
    }
    const Datagram& datagram = *consultation.datagram;
    switch (
        questions_.add(question, datagram, sender_of(*consultation.request), cache_epoch_, now)) {
        case OpenQuestions::Admission::Waits:
            break;
        case OpenQuestions::Admission::Copy:
            log_.counters().add(counter_of(datagram.family(), Counter::Duplicate));
            break;
        case OpenQuestions::Admission::Greedy:
            // With on-failure a client could pass the hook just by repeating its message.
            verdict = std::make_shared<const Verdict>(Verdict{
                .drop = true, .reason = "too many messages of this client wait for packet-hook"});
            break;
        case OpenQuestions::Admission::Full:
            verdict = fallback(question, HookIncident::Overload,
                               "too many messages that came by " + came_by(*consultation.request) +
                                   " wait for answers",
                               now);
            break;
    }
}

std::shared_ptr<const Verdict> HookBroker::fallback(const HookQuestion& question,
                                                    HookIncident incident, const std::string& why,
                                                    MonotonicTime now) {
    const auto stale = cache_.find(question.subject(), now - settings_->stale_time);
    auto verdict = std::make_shared<Verdict>(stale != nullptr ? *stale : Verdict());
    verdict->failure = why;
    verdict->is_stale = stale != nullptr;
    std::string_view outcome = "the client is served without the hook";
    if (verdict->is_stale) {
        log_.counters().add(Counter::HookStaleVerdicts);
        outcome = "the client's last verdict applies";
    } else if (settings_->on_failure == HookSettings::OnFailure::Drop) {
        verdict->drop = true;
        verdict->reason = "packet-hook failed: " + why;
        outcome = "the message is dropped";
    }
    log_.report(incident, question.client() + ": " + why + "; " + std::string(outcome), now);
    if (++failures_in_row_ >= kFailuresForTrouble && trouble_until_ != MonotonicTime::never()) {
        trouble_ = why;
        trouble_until_ = now + kTroubleTime;
    }
    return verdict;
}

void HookBroker::fail_question(OpenQuestions::Entry entry, HookIncident incident,
                               const std::string& why, MonotonicTime now) {
    const auto verdict = fallback(entry.question, incident, why, now);
    finish(std::move(entry), verdict);
}

void HookBroker::finish(OpenQuestions::Entry entry, const std::shared_ptr<const Verdict>& verdict) {
    for (OpenQuestions::Waiter& waiter : entry.waiters) {
        waiter.datagram.first_seen = false;
        waiter.datagram.verdict = verdict;
        done_.push_back(std::move(waiter.datagram));
    }
}

void HookBroker::release_all() {
    while (const auto id = questions_.oldest()) finish(questions_.take(*id).value(), nullptr);
}

void HookBroker::configure(const Config& config) {
    VerdictCache old;  // freed after the lock
    {
        const std::lock_guard lock(mutex_);
        settings_ = config.hook;
        if (settings_ == nullptr) {
            release_all();
        } else if (schema_ == nullptr || *schema_ != config.option_schema) {
            schema_ = std::make_shared<const OptionSchema>(config.option_schema);
            std::swap(old, cache_);
            ++cache_epoch_;
        } else {
            cache_.shrink_to(settings_->cache_size);
        }
    }
    wake_();
}

std::size_t HookBroker::clear_cache() {
    VerdictCache old;  // freed after the lock
    const std::lock_guard lock(mutex_);
    std::swap(old, cache_);
    ++cache_epoch_;
    return old.count();
}

std::string HookBroker::trouble(MonotonicTime now) const {
    const std::lock_guard lock(mutex_);
    return now < trouble_until_ ? trouble_ : "";
}

void HookBroker::shut_down() {
    const std::lock_guard lock(mutex_);
    is_shut_down_ = true;
}

std::shared_ptr<const HookSettings> HookBroker::settings() const {
    const std::lock_guard lock(mutex_);
    return settings_;
}

std::shared_ptr<const OptionSchema> HookBroker::schema() const {
    const std::lock_guard lock(mutex_);
    return schema_;
}

void HookBroker::change_program() {
    clear_cache();
    const std::lock_guard lock(mutex_);
    release_all();
    overdue_.clear();
    outage_.clear();
    trouble_until_ = {};
    failures_in_row_ = 0;
    forget_silence();
}

void HookBroker::open(std::vector<std::uint16_t> options, MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    outage_.clear();
    forget_silence();
    trouble_until_ = std::min(trouble_until_, now + kTroubleAfterGreeting);
    if (options == *options_) return;
    options_ = std::make_shared<const std::vector<std::uint16_t>>(std::move(options));
    release_all();  // their questions have other options
}

void HookBroker::close(const std::string& why, bool returns_soon, MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    trouble_ = why;
    trouble_until_ = MonotonicTime::never();
    if (!returns_soon) outage_ = why;
    // The oldest question may have crashed the program, so it is not asked again.
    auto id = questions_.oldest();
    if (id && returns_soon && !questions_.was_sent(*id)) id.reset();
    for (; id; id = returns_soon ? std::nullopt : questions_.oldest()) {
        fail_question(questions_.take(*id).value(), HookIncident::Unavailable, why, now);
    }
    questions_.mark_all_unsent();
    overdue_.clear();
    forget_silence();
}

void HookBroker::write_questions(std::string& out, std::size_t size_enough) {
    const std::lock_guard lock(mutex_);
    questions_.write_unsent(out, size_enough);
}

void HookBroker::remember(std::string_view subject, std::uint64_t cache_epoch,
                          const HookAnswer& answer, MonotonicTime now) {
    if (answer.verdict == nullptr || settings_ == nullptr || cache_epoch != cache_epoch_) return;
    cache_.erase(subject);
    if (answer.cache == Duration{}) return;
    cache_.add(subject, answer.verdict, now + answer.cache);
    cache_.shrink_to(settings_->cache_size);
}

bool HookBroker::take_answer(const HookAnswer& answer, MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    auto entry = questions_.was_sent(answer.id) ? questions_.take(answer.id) : std::nullopt;
    if (!entry) {
        const auto late = overdue_.extract(answer.id);
        if (late.empty()) return false;
        forget_silence();
        const auto& [subject, cache_epoch] = late.mapped();
        // A cached verdict is newer than this late answer.
        if (!subject.empty() && cache_.find(subject, now) == nullptr) {
            remember(subject, cache_epoch, answer, now);
        }
        return true;
    }
    forget_silence();
    if (answer.verdict == nullptr) {
        const bool is_own = answer.is_reported;
        fail_question(std::move(*entry),
                      is_own ? HookIncident::ReportedError : HookIncident::WrongAnswer,
                      (is_own ? "the hook reports: " : "wrong answer: ") + answer.failure, now);
        return true;
    }
    const std::int64_t waited_us = std::max<std::int64_t>((now - entry->asked_at).us, 0);
    log_.counters().measure(Counter::HookAnswers, static_cast<std::uint64_t>(waited_us));
    if (!answer.note.empty()) {
        log_.report(HookIncident::Note, entry->question.client() + ": " + answer.note, now);
    }
    failures_in_row_ = 0;
    trouble_until_ = {};
    remember(entry->question.subject(), entry->cache_epoch, answer, now);
    finish(std::move(*entry), answer.verdict);
    return true;
}

MonotonicTime HookBroker::expire(MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    while (const auto id = questions_.oldest()) {
        const MonotonicTime deadline = questions_.oldest_asked_at() + settings_->timeout;
        if (now < deadline) return deadline;
        OpenQuestions::Entry entry = questions_.take(*id).value();
        note_unanswered(*id, entry, now);
        const std::int64_t timeout_ms = settings_->timeout.us / milliseconds(1).us;
        fail_question(std::move(entry), HookIncident::Timeout,
                      "no answer within " + std::to_string(timeout_ms) + " ms", now);
    }
    return MonotonicTime::never();
}

void HookBroker::note_unanswered(std::uint64_t id, const OpenQuestions::Entry& entry,
                                 MonotonicTime now) {
    constexpr std::size_t kOverdueMax = 4096, kOverdueSubjectMax = 1024;
    if (questions_.was_sent(id)) {
        std::string_view subject = entry.question.subject();
        if (subject.size() > kOverdueSubjectMax) subject = {};
        overdue_.emplace(id, Overdue{std::string(subject), entry.cache_epoch});
        if (overdue_.size() > kOverdueMax) overdue_.erase(overdue_.begin());
    }
    silent_since_ = std::min(silent_since_, now);
    if (unanswered_clients_.size() < kClientsForHang) {
        unanswered_clients_.insert(entry.waiters.front().sender.client);
    }
    const bool about_several = unanswered_clients_.size() == kClientsForHang;
    hangs_ = now - silent_since_ >= (about_several ? kSilenceMax : kSilenceAboutFewMax);
}

void HookBroker::forget_silence() {
    silent_since_ = MonotonicTime::never();
    unanswered_clients_.clear();
    hangs_ = false;
}

bool HookBroker::hangs() const {
    const std::lock_guard lock(mutex_);
    return hangs_;
}

std::vector<Datagram> HookBroker::take_done() {
    const std::lock_guard lock(mutex_);
    return std::exchange(done_, {});
}

}  // namespace leasehold
