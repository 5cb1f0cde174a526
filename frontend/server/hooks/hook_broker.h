#pragma once
// Finds the verdict for each message of one family: in the cache, by a question to packet-hook, or
// by on-failure. Workers bring the messages, and the adviser's thread moves the lines. The broker
// does no I/O and reads no clock. Thread-safe.

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <vector>

#include "domain/hooks/hook_settings.h"
#include "events/hooks/answer.h"
#include "server/hooks/consultations.h"

namespace leasehold {

class HookBroker final : public HookAccess {
  public:
    /// `wake` is called when there are new questions or settings. `log` must outlive this.
    HookBroker(HookLog& log, std::function<void()> wake) : log_(log), wake_(std::move(wake)) {}

    void consult(std::span<Consultation> batch, MonotonicTime now) override;

    // For the main thread
    /// Empties the cache if the option definitions have changed, since it has encoded options.
    void configure(const Config& config);
    /// Returns the number of verdicts removed. Answers to open questions will not be cached either.
    std::size_t clear_cache();
    /// Why the hook impairs the frontend; empty if it does not.
    std::string trouble(MonotonicTime now) const;
    /// See Consultations::shut_down().
    void shut_down();

    // For the adviser's thread
    /// nullptr: no hook is configured.
    std::shared_ptr<const HookSettings> settings() const;
    /// For reading answers. Get it after they have been received.
    std::shared_ptr<const OptionSchema> schema() const;
    /// The settings name another program, or none. Messages wait for its greeting.
    void change_program();
    /// The hook has answered the greeting, and wants these options.
    void open(std::vector<std::uint16_t> options, MonotonicTime now);
    /// The hook is gone. If it `returns_soon`, messages wait for it. Otherwise they fail at once.
    void close(const std::string& why, bool returns_soon, MonotonicTime now);
    /// Appends unsent questions until `out` has at least `size_enough` bytes.
    void write_questions(std::string& out, std::size_t size_enough);
    /// Returns false if no such question has been asked, or if it has been answered already.
    bool take_answer(const HookAnswer& answer, MonotonicTime now);
    /// Fails the questions whose time is over, and returns when to call it next.
    MonotonicTime expire(MonotonicTime now);
    /// True if the hook has stopped answering altogether, rather than being slow for a client.
    bool hangs() const;
    /// The messages that have finished waiting.
    std::vector<Datagram> take_done();

  private:
    using OptionCodes = std::shared_ptr<const std::vector<std::uint16_t>>;
    /// A question that has timed out. Its answer may still be cached for the client's next try.
    struct Overdue {
        std::string subject;
        std::uint64_t cache_epoch = 0;
    };

    // These need the lock.
    void note_unanswered(std::uint64_t id, const OpenQuestions::Entry& entry, MonotonicTime now);
    void forget_silence();

    HookLog& log_;
    const std::function<void()> wake_;

    mutable std::mutex mutex_;
    std::shared_ptr<const HookSettings> settings_;
    std::shared_ptr<const OptionSchema> schema_;
    OptionCodes options_ = std::make_shared<const std::vector<std::uint16_t>>();
    Consultations consultations_{log_};
    std::map<std::uint64_t, Overdue> overdue_;
    std::string outage_;  ///< if set, questions fail at once for this reason

    // Since the last line that answered a question:
    MonotonicTime silent_since_ = MonotonicTime::never();
    std::set<std::uint64_t> unanswered_clients_;
    bool hangs_ = false;
};

}  // namespace leasehold
