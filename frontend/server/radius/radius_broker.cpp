#include "server/radius/radius_broker.h"

#include <algorithm>
#include <utility>

#include "events/radius/radius_access.h"

namespace leasehold {
namespace {

/// Probes have the ids from here on, which questions never reach.
constexpr std::uint64_t kFirstProbeId = std::uint64_t{1} << 63U;
/// Each probe is repeated like any request, so a few of them keep all servers asked.
constexpr std::size_t kProbesMax = 16;
constexpr Duration kProbePause = seconds(1);

/// True if an answer to the old requests is no answer to the new ones. New subnets do not count,
/// because a revision may bring some at any time.
bool asks_differently(const RadiusSettings& before, RadiusSettings now) {
    now.accounting_servers = before.accounting_servers;
    now.accounting_attributes = before.accounting_attributes;
    now.exempt_subnets = before.exempt_subnets;
    now.access.failures = before.access.failures;
    std::erase_if(now.nas_ports, [&](const auto& port) {
        return port.first != 0 && !before.nas_ports.contains(port.first);
    });
    return before != now;
}

/// A reload may overtake a batch. An INFORM comes without the relay's options, so its reject says
/// nothing about the client's other messages.
bool may_cache_answer(const Request& request, const RadiusSettings& current) {
    const Packet4* packet = request.message().v4();
    constexpr auto kInform = static_cast<std::uint8_t>(MessageType4::Inform);
    if (packet != nullptr && packet->options.u8(option4::kMessageType) == kInform) return false;
    const RadiusSettings& used = *request.config->radius;
    return &used == &current || !asks_differently(used, current);
}

}  // namespace

void RadiusBroker::consult(std::span<Consultation> batch, MonotonicTime now) {
    std::vector<Result<HookQuestion>> questions;
    questions.reserve(batch.size());
    for (const Consultation& one : batch) {
        questions.push_back(radius_question_about(*one.request, *one.subnet));
    }
    std::unique_lock lock(mutex_);
    bool has_work = false;
    for (std::size_t i = 0; i < batch.size(); ++i) {
        if (!questions[i]) {
            // Not a failure: with on-failure, a client could pass by leaving out its identifier.
            batch[i].verdict = dropping_verdict(
                Authority::Radius, "RADIUS cannot be asked: " + questions[i].error().message);
            continue;
        }
        admit(batch[i], *questions[i], now);
        has_work = has_work || batch[i].verdict == nullptr || new_probe_.has_value();
        batch[i].question = questions[i]->text.substr(0, questions[i]->subject_start);
    }
    lock.unlock();
    if (has_work) wake_();
}

void RadiusBroker::admit(Consultation& consultation, const HookQuestion& question,
                         MonotonicTime now) {
    if (settings_ == nullptr) {  // a reload has removed the service since the batch began
        consultation.verdict = std::make_shared<const Verdict>(Verdict::blank(Authority::Radius));
        return;
    }
    const bool is_outage = now < health_.outage_until;
    const std::uint64_t epoch = consultations_.cache_epoch() -
                                (may_cache_answer(*consultation.request, *settings_) ? 0 : 1);
    consultations_.admit(consultation, question, is_outage ? health_.trouble : "", epoch, now);
    const bool has_failed = consultation.verdict && !consultation.verdict->failure.empty();
    if (is_outage && has_failed && now >= probe_due_) {
        new_probe_ = Probe{question, epoch};
        probe_due_ = now + kProbePause;
    }
}

void RadiusBroker::configure(const Config& config) {
    VerdictCache old;  // freed after the lock
    {
        const std::lock_guard lock(mutex_);
        const bool decides = config.radius != nullptr && config.radius->decides();
        const auto before = std::exchange(settings_, decides ? config.radius : nullptr);
        if (before != nullptr && (!decides || asks_differently(*before, *settings_))) {
            old = consultations_.take_cache();
            consultations_.release_all();
            consultations_.forget_failures();
            new_probe_.reset();
            health_ = {};
        }
        if (decides) {
            consultations_.configure(settings_->access.failures, settings_->access.pending_max);
        }
    }
    wake_();
}

std::size_t RadiusBroker::clear_cache() {
    std::unique_lock lock(mutex_);
    const VerdictCache old = consultations_.take_cache();
    lock.unlock();
    return old.count();
}

bool RadiusBroker::is_configured() const {
    const std::lock_guard lock(mutex_);
    return settings_ != nullptr;
}

std::string RadiusBroker::trouble(MonotonicTime now) const {
    const std::lock_guard lock(mutex_);
    return now < health_.trouble_until ? health_.trouble : consultations_.trouble(now);
}

void RadiusBroker::shut_down() {
    const std::lock_guard lock(mutex_);
    consultations_.shut_down();
}

RadiusBroker::Progress RadiusBroker::advance(MonotonicTime now) {
    const auto outcomes = client_ ? client_->advance(now) : std::vector<RadiusClient::Outcome>();
    std::unique_lock lock(mutex_);
    if (settings_ == nullptr) {
        client_.reset();
        return {consultations_.take_done(), {}};
    }
    for (const RadiusClient::Outcome& outcome : outcomes) take_outcome(outcome, now);
    if (!client_ || client_->settings() != settings_->access.servers) {
        client_.emplace(settings_->access.servers, log_);
        sent_probes_.clear();
    }
    health_ = client_->health();
    const MonotonicTime expiry = expire(now);
    Requests requests = take_requests();
    std::vector<Datagram> done = consultations_.take_done();
    lock.unlock();

    for (auto& [id, request] : requests) client_->start(id, std::move(request), now, now);
    if (!requests.empty()) {
        lock.lock();
        health_ = client_->health();
    }
    return {std::move(done), client_->awaited(), std::min(expiry, client_->due())};
}

void RadiusBroker::take_outcome(const RadiusClient::Outcome& outcome, MonotonicTime now) {
    auto entry = consultations_.questions().take(outcome.id);
    const auto probe = sent_probes_.extract(outcome.id);
    if (!outcome.answer) {
        if (!entry) return;
        return consultations_.fail(std::move(*entry), HookIncident::Timeout,
                                   outcome.answer.error().message, now);
    }
    auto [read, cache] = read_access_answer(*outcome.answer, family_, settings_->access);
    log_.counters().add(read.drop ? Counter::RadiusRejects : Counter::RadiusAccepts);
    const auto verdict = std::make_shared<const Verdict>(std::move(read));
    if (entry) {
        consultations_.questions().note_answer(outcome.id, now);
        consultations_.answer(std::move(*entry), verdict, cache, now);
    } else if (!probe.empty()) {
        consultations_.forget_failures();
        consultations_.answer_late(probe.mapped().question.subject(), probe.mapped().cache_epoch,
                                   verdict, cache, now);
    }
}

MonotonicTime RadiusBroker::expire(MonotonicTime now) {
    // The client's own failure comes first, because it names the causes.
    const Duration patience = client_->settings().patience() + seconds(1);
    OpenQuestions& questions = consultations_.questions();
    while (const auto id = questions.oldest()) {
        const MonotonicTime deadline = questions.oldest_turn_at() + patience;
        if (now < deadline) return deadline;
        client_->cancel(*id);
        consultations_.fail(questions.take(*id).value(), HookIncident::Timeout,
                            "no answer within " + std::to_string(patience.us / seconds(1).us) +
                                " s, neither to it nor to the requests ahead of it",
                            now);
    }
    return MonotonicTime::never();
}

RadiusBroker::Requests RadiusBroker::take_requests() {
    Requests requests;
    const std::size_t room = client_->room();
    if (new_probe_ && room > 0 && sent_probes_.size() < kProbesMax) {
        const std::uint64_t id = kFirstProbeId + probe_count_++;
        requests.emplace_back(id, access_request_of(new_probe_->question));
        sent_probes_.emplace(id, *new_probe_);
    }
    new_probe_.reset();
    consultations_.questions().send_while([&] { return requests.size() < room; },
                                          [&](std::uint64_t id, const HookQuestion& question) {
                                              requests.emplace_back(id,
                                                                    access_request_of(question));
                                          });
    return requests;
}

}  // namespace leasehold
