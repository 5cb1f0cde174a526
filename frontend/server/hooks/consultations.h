#pragma once
// What the brokers of packet-hook and RADIUS share: the cache, the messages that wait for verdicts,
// and the verdict of a question that fails. Not thread-safe.

#include <memory>
#include <string>
#include <vector>

#include "server/hooks/hook_log.h"
#include "server/hooks/open_questions.h"
#include "server/hooks/verdict_cache.h"
#include "server/packets/hook_step.h"

namespace leasehold {

class Consultations {
  public:
    /// `log` must outlive this, and tells the authority.
    explicit Consultations(HookLog& log) : log_(log) {}

    /// `questions_max` limits the open questions, unless it is 0.
    void configure(const FailureRules& rules, std::size_t questions_max = 0);
    /// Gives the message a cached verdict, or lets it wait. While `outage` is set it fails at
    /// once, and if too many wait it is dropped. The answer is cached only if `cache_epoch` is
    /// still the current one when it arrives.
    void admit(Consultation& consultation, const HookQuestion& question, const std::string& outage,
               std::uint64_t cache_epoch, MonotonicTime now);
    /// From now on, messages without a cached verdict are dropped. Their clients ask another
    /// frontend, whereas on-failure might admit them unchecked.
    void shut_down() { is_shut_down_ = true; }

    OpenQuestions& questions() { return questions_; }
    /// Ends a question that was taken from questions(), and caches its verdict for so long.
    void answer(OpenQuestions::Entry entry, const std::shared_ptr<const Verdict>& verdict,
                Duration cache, MonotonicTime now);
    /// Reports the failure, and ends the question with a stale verdict or that of on-failure.
    void fail(OpenQuestions::Entry entry, HookIncident incident, const std::string& why,
              MonotonicTime now);
    /// Caches the answer to a question that has failed already, unless there is a newer one.
    void answer_late(std::string_view subject, std::uint64_t cache_epoch,
                     const std::shared_ptr<const Verdict>& verdict, Duration cache,
                     MonotonicTime now);
    /// Returns all messages without a new verdict, so that the workers consider them again.
    void release_all();
    /// The messages that have finished waiting.
    std::vector<Datagram> take_done();

    /// Empties the cache. Answers to open questions will not be cached either. Destroy the result
    /// without holding a lock.
    VerdictCache take_cache();
    /// Counts how often the cache was emptied.
    std::uint64_t cache_epoch() const { return cache_epoch_; }

    /// Why the authority impairs the frontend; empty if it does not.
    std::string trouble(MonotonicTime now) const { return now < trouble_until_ ? trouble_ : ""; }
    /// The trouble lasts until the next answer, or until end_trouble_by().
    void begin_trouble(std::string why);
    void end_trouble_by(MonotonicTime end) { trouble_until_ = std::min(trouble_until_, end); }
    void forget_failures();

  private:
    std::shared_ptr<const Verdict> fallback(const HookQuestion& question, HookIncident incident,
                                            const std::string& why, MonotonicTime now);
    void finish(OpenQuestions::Entry entry, const std::shared_ptr<const Verdict>& verdict);
    void remember(std::string_view subject, std::uint64_t cache_epoch,
                  const std::shared_ptr<const Verdict>& verdict, Duration cache, MonotonicTime now);

    HookLog& log_;
    FailureRules rules_;
    OpenQuestions questions_;
    std::vector<Datagram> done_;
    VerdictCache cache_;
    std::uint64_t cache_epoch_ = 0;
    bool is_shut_down_ = false;

    std::string trouble_;
    MonotonicTime trouble_until_ = {};
    unsigned failures_in_row_ = 0;
};

}  // namespace leasehold
