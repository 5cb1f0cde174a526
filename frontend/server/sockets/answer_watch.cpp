#include "server/sockets/answer_watch.h"

namespace leasehold {

void AnswerWatch::turned(MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    turned_at_ = now;
}

void AnswerWatch::set_hearing(Hearing hearing) {
    const std::lock_guard lock(mutex_);
    hearing_ = std::move(hearing);
}

void AnswerWatch::set_repair_lags(bool lags) {
    const std::lock_guard lock(mutex_);
    repair_lags_ = lags;
}

bool AnswerWatch::reader_stands_still(MonotonicTime now) const {
    const std::lock_guard lock(mutex_);
    return stands_still(turned_at_, now);
}

std::string AnswerWatch::trouble(MonotonicTime now,
                                 std::optional<MonotonicTime> waiting_since) const {
    if (stands_still(turned_at_, now)) return "the sockets are not read";
    if (repair_lags_) return "this frontend still repeats its writes after a failover";
    if (stands_still(waiting_since, now)) return "messages wait, and none of them is answered";
    return hearing_.deaf.empty() ? "" : "clients are not heard on " + hearing_.deaf;
}

Answering AnswerWatch::answering(MonotonicTime now, std::optional<MonotonicTime> waiting_since) {
    const std::lock_guard lock(mutex_);
    const std::string trouble = this->trouble(now, waiting_since);
    if (trouble != told_) {
        if (trouble.empty()) {
            log_.info(LogTopic::Server, "LEASEHOLD_ANSWERS_AGAIN", "clients are answered again");
        } else {
            log_.warn(LogTopic::Server, "LEASEHOLD_MUTE",
                      trouble + ": any other frontends answer its clients until that has passed");
        }
        told_ = trouble;
    }
    if (trouble.empty()) return Answering::Everybody;
    const bool still = stands_still(turned_at_, now) || stands_still(waiting_since, now);
    return still || repair_lags_ || !hearing_.anywhere ? Answering::Nobody : Answering::Some;
}

}  // namespace leasehold
