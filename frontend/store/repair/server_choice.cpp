#include "store/repair/server_choice.h"

#include <utility>

#include "base/text.h"

namespace leasehold {
namespace {

/// No standby can have taken over if the frontend has heard from its primary this recently.
constexpr Duration kHeardLately = milliseconds(1500);

}  // namespace

std::string refusal_of(const std::string& servers) {
    return "the database server at " + servers + " takes writes, but " + kReplacedAdvice;
}

ServerChoice::Known ServerChoice::known() const {
    const std::lock_guard lock(mutex_);
    return known_;
}

void ServerChoice::note(const EpochMark& mark) {
    const std::lock_guard lock(mutex_);
    note_locked(mark);
}

void ServerChoice::note_locked(const EpochMark& mark) {
    if (forgets_ || (known_.mark && is_older(mark, *known_.mark))) return;
    if (!known_.mark || known_.mark->epoch != mark.epoch) ++version_;
    known_.mark = mark;
}

void ServerChoice::choose(const std::string& server, const std::optional<EpochMark>& mark) {
    const std::lock_guard lock(mutex_);
    // Another session may have found a newer server meanwhile.
    if (mark && known_.mark && is_replaced(*mark, *known_.mark)) {
        ++version_;
        return;
    }
    known_.server = server;
    promoted_.erase(server);
    if (mark) note_locked(*mark);
}

void ServerChoice::inspect(const std::string& server, const std::optional<EpochMark>& mark,
                           const Known& before) {
    const bool can_compare = mark && before.mark;
    set_refused(server, can_compare && is_replaced(*mark, *before.mark));
    note_promotion(
        server,
        can_compare && mark->epoch == before.mark->epoch && mark->is_promoted && !mark->is_in_use,
        before);
    if (!can_compare || !is_older(*before.mark, *mark)) return;
    if (mark->began_at == before.mark->began_at || mark->is_in_use) choose(server, mark);
}

void ServerChoice::note_promotion(const std::string& server, bool is_promoted,
                                  const Known& before) {
    const std::lock_guard lock(mutex_);
    if (is_promoted) {
        promoted_.try_emplace(server, before.mark->read_at);
    } else {
        promoted_.erase(server);
    }
}

std::string ServerChoice::second_primaries() const {
    const std::lock_guard lock(mutex_);
    std::string servers;
    for (const auto& [server, heard_at] : promoted_) {
        // In a failover, the frontend's own server no longer answers.
        if (known_.mark->read_at < heard_at + kBeatAgeMax) continue;
        servers += (servers.empty() ? "" : ", ") + server;
    }
    if (servers.empty()) return "";
    return "the database server at " + servers +
           " was promoted while the primary still serves. It "
           "lacks all leases since, and frontends would move to it in an outage. Stop it, and "
           "rebuild it as a standby";
}

void ServerChoice::set_refused(const std::string& server, bool is_refused) {
    const std::lock_guard lock(mutex_);
    const bool has_changed =
        is_refused ? refused_.insert(server).second : refused_.erase(server) > 0;
    if (has_changed && listener_) listener_(server, is_refused);
}

void ServerChoice::refuse_only(const std::set<std::string>& servers) {
    const std::lock_guard lock(mutex_);
    std::erase_if(promoted_, [&](const auto& one) { return !servers.contains(one.first); });
    std::erase_if(refused_, [&](const std::string& server) {
        if (servers.contains(server)) return false;
        if (listener_) listener_(server, false);
        return true;
    });
}

std::string ServerChoice::refusal() const {
    const std::lock_guard lock(mutex_);
    return refused_.empty() ? "" : refusal_of(join(refused_, ", "));
}

void ServerChoice::set_listener(Listener listener) {
    const std::lock_guard lock(mutex_);
    listener_ = std::move(listener);
    if (!listener_) return;
    for (const std::string& server : refused_) listener_(server, true);
}

ServerSearch::Verdict ServerSearch::judge(const std::string& server,
                                          const std::optional<EpochMark>& mark) {
    const std::optional<EpochMark>& known = before_.mark;
    const bool is_refused = mark && known && is_replaced(*mark, *known);
    choice_.set_refused(server, is_refused);
    if (is_refused) return Verdict::Refuse;
    const bool is_serving = server == before_.server && mark && known && !is_older(*mark, *known) &&
                            mark->began_at == known->began_at &&
                            mark->read_at < known->read_at + kHeardLately;
    const bool is_better = !best_ || (mark && (!best_->mark || is_preferred(*mark, *best_->mark)));
    if (!is_serving && !is_better) return Verdict::Pass;
    best_ = {server, mark};
    return is_serving ? Verdict::Take : Verdict::Keep;
}

void ServerSearch::finish() {
    if (best_) choice_.choose(best_->server, best_->mark);
}

}  // namespace leasehold
