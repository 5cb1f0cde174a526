#include "answer_book.h"

#include <algorithm>

#include "domain/clients/repeat_timer.h"

namespace leasehold::sim {

void AnswerBook::asked(unsigned client, const Saying& saying, bool strictly, bool always_one) {
    const auto before = open_.find(client);
    if (before != open_.end()) {
        close(client, before->second);
        open_.erase(before);
    }
    if (!saying.asks_for_leases()) return;
    Broadcast& broadcast = open_[client];
    broadcast.transaction = saying.transaction;
    broadcast.wants_offers = saying.about == ClientState::Selecting;
    broadcast.strictly = strictly;
    broadcast.always_one = always_one;
    broadcast.hwaddr = saying.hwaddr;
}

void AnswerBook::delivered(const Saying& saying, unsigned frontend) {
    Repeats& repeats = repeats_[{saying.hwaddr, frontend}];
    unsigned& messages = repeats.by_transaction[saying.transaction];
    if (saying.about == ClientState::Selecting) {
        messages = ++repeats.searches;
        return;
    }
    messages = std::max(messages, repeats.searches) + 1;
    if (saying.about == ClientState::Requesting) repeats.searches = 0;
}

void AnswerBook::answered(unsigned client, const Answer& answer, unsigned frontend) {
    const auto found = open_.find(client);
    if (found == open_.end() || found->second.transaction != answer.transaction) return;
    const bool is_first = answer.kind == Answer::Kind::Offer || answer.at_once;
    if (is_first == found->second.wants_offers) found->second.answered_by.insert(frontend);
    const Repeats& repeats = repeats_[{found->second.hwaddr, frontend}];
    const auto heard = repeats.by_transaction.find(answer.transaction);
    if (heard != repeats.by_transaction.end() && heard->second >= RepeatTimer::kMessagesMin)
        found->second.strictly = false;
}

void AnswerBook::close(unsigned client, const Broadcast& broadcast) {
    const std::size_t answers = broadcast.answered_by.size();
    counts_.add("broadcasts");
    counts_.add(answers == 0   ? "broadcasts answered by nobody"
                : answers == 1 ? "broadcasts answered once"
                               : "broadcasts answered twice");
    if (!broadcast.strictly || verdict_) return;
    const bool too_many = answers > 1, too_few = answers == 0 && broadcast.always_one;
    if (!too_many && !too_few) return;
    verdict_ = "the election: c" + std::to_string(client) + " asked for " +
               (broadcast.wants_offers ? "offers" : "leases") + " and was answered by " +
               std::to_string(answers) + " frontends that agreed on their members";
}

}  // namespace leasehold::sim
