#include "server/hooks/hook_broker.h"

#include <algorithm>
#include <utility>

namespace leasehold {
namespace {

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
        if (settings_ == nullptr) {  // a reload has removed the hook since the batch began
            batch[i].verdict = std::make_shared<const Verdict>();
        } else {
            consultations_.admit(batch[i], questions[i], outage_, consultations_.cache_epoch(),
                                 now);
        }
        any_waits = any_waits || batch[i].verdict == nullptr;
        batch[i].question = std::move(questions[i].text);
    }
    lock.unlock();
    if (any_waits) wake_();
}

void HookBroker::configure(const Config& config) {
    VerdictCache old;  // freed after the lock
    {
        const std::lock_guard lock(mutex_);
        settings_ = config.hook;
        if (settings_ == nullptr) {
            consultations_.release_all();
        } else {
            if (schema_ == nullptr || *schema_ != config.option_schema) {
                schema_ = std::make_shared<const OptionSchema>(config.option_schema);
                old = consultations_.take_cache();
            }
            consultations_.configure(settings_->failures);
        }
    }
    wake_();
}

std::size_t HookBroker::clear_cache() {
    std::unique_lock lock(mutex_);
    const VerdictCache old = consultations_.take_cache();
    lock.unlock();
    return old.count();
}

std::string HookBroker::trouble(MonotonicTime now) const {
    const std::lock_guard lock(mutex_);
    return consultations_.trouble(now);
}

void HookBroker::shut_down() {
    const std::lock_guard lock(mutex_);
    consultations_.shut_down();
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
    consultations_.release_all();
    overdue_.clear();
    outage_.clear();
    consultations_.forget_failures();
    forget_silence();
}

void HookBroker::open(std::vector<std::uint16_t> options, MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    outage_.clear();
    forget_silence();
    consultations_.end_trouble_by(now + kTroubleAfterGreeting);
    if (options == *options_) return;
    options_ = std::make_shared<const std::vector<std::uint16_t>>(std::move(options));
    consultations_.release_all();  // their questions have other options
}

void HookBroker::close(const std::string& why, bool returns_soon, MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    OpenQuestions& questions = consultations_.questions();
    consultations_.begin_trouble(why);
    if (!returns_soon) outage_ = why;
    // The oldest question may have crashed the program, so it is not asked again.
    auto id = questions.oldest();
    if (id && returns_soon && !questions.was_sent(*id)) id.reset();
    for (; id; id = returns_soon ? std::nullopt : questions.oldest()) {
        consultations_.fail(questions.take(*id).value(), HookIncident::Unavailable, why, now);
    }
    questions.mark_all_unsent();
    overdue_.clear();
    forget_silence();
}

void HookBroker::write_questions(std::string& out, std::size_t size_enough) {
    const std::lock_guard lock(mutex_);
    consultations_.questions().send_while(
        [&] { return out.size() < size_enough; },
        [&](std::uint64_t id, const HookQuestion& question) { question.write_line(id, out); });
}

bool HookBroker::take_answer(const HookAnswer& answer, MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    OpenQuestions& questions = consultations_.questions();
    auto entry = questions.was_sent(answer.id) ? questions.take(answer.id) : std::nullopt;
    if (!entry) {
        const auto late = overdue_.extract(answer.id);
        if (late.empty()) return false;
        forget_silence();
        if (answer.verdict != nullptr) questions.note_answer(answer.id, now);
        const auto& [subject, cache_epoch] = late.mapped();
        if (!subject.empty() && answer.verdict != nullptr && settings_ != nullptr) {
            consultations_.answer_late(subject, cache_epoch, answer.verdict, answer.cache, now);
        }
        return true;
    }
    forget_silence();
    if (answer.verdict == nullptr) {
        const bool is_own = answer.is_reported;
        consultations_.fail(
            std::move(*entry), is_own ? HookIncident::ReportedError : HookIncident::WrongAnswer,
            (is_own ? "the hook reports: " : "wrong answer: ") + answer.failure, now);
        return true;
    }
    if (!answer.note.empty()) {
        log_.report(HookIncident::Note, entry->question.client() + ": " + answer.note, now);
    }
    questions.note_answer(answer.id, now);
    consultations_.answer(std::move(*entry), answer.verdict, answer.cache, now);
    return true;
}

MonotonicTime HookBroker::expire(MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    OpenQuestions& questions = consultations_.questions();
    while (const auto id = questions.oldest()) {
        const MonotonicTime deadline = questions.oldest_turn_at() + settings_->timeout;
        if (now < deadline) return deadline;
        OpenQuestions::Entry entry = questions.take(*id).value();
        note_unanswered(*id, entry, now);
        const std::int64_t timeout_ms = settings_->timeout.us / milliseconds(1).us;
        consultations_.fail(std::move(entry), HookIncident::Timeout,
                            "no answer within " + std::to_string(timeout_ms) + " ms", now);
    }
    return MonotonicTime::never();
}

void HookBroker::note_unanswered(std::uint64_t id, const OpenQuestions::Entry& entry,
                                 MonotonicTime now) {
    constexpr std::size_t kOverdueMax = 4096, kOverdueSubjectMax = 1024;
    if (consultations_.questions().was_sent(id)) {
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
    return consultations_.take_done();
}

}  // namespace leasehold
