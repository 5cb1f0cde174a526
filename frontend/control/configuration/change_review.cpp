#include "control/configuration/change_review.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/text.h"
#include "config/document/section.h"
#include "control/subnet_rights.h"
#include "store/revisions/config_store.h"

namespace leasehold {
namespace {

/// A change that its sender has confirmed must not wait long for a database that hangs.
constexpr Duration kReviewWaitMax = seconds(30), kCasualReviewWaitMax = seconds(3);
/// The most entries in an answer's text, and in each of its lists.
constexpr std::size_t kFindingsInTextMax = 3, kFindingsListedMax = 1000;

/// Runs `job` on the store thread. It may still run after an error, so it must own its data.
template <class Value>
Result<Value> from_store_thread(ControlledFrontend& frontend, Duration patience,
                                std::function<Result<Value>(const StoreAccess&)> job) {
    const auto result =
        std::make_shared<Result<Value>>(fail("this frontend has too little memory"));
    const auto run = [result, work = std::move(job)](StoreAccess& access) {
        (void)has_memory_for([&] { *result = work(access); });
    };
    if (frontend.wait_for_store(run, patience)) return std::move(*result);
    return fail("the lease database is busy, or does not answer");
}

Result<std::set<std::uint32_t>> subnet_ids_of_leases(const Stores& stores, Family family) {
    if (stores.reports != nullptr) return stores.reports->used_subnet_ids(family);
    std::set<std::uint32_t> ids;
    for (const LeaseKind kind : kinds_of(family)) {
        LeaseFilter filter;
        filter.kind = kind;
        Cursor cursor;
        for (bool more = true; more;) {
            const auto page = stores.leases->list(filter, cursor);
            if (!page) return std::unexpected(page.error());
            for (const Lease& row : page->rows) ids.insert(row.subnet_id);
            more = !page->last && !page->rows.empty();
            if (more) cursor.after = page->rows.back().address;
        }
    }
    return ids;
}

void add_lost_leases_to(CommandAnswer& answer, const LeaseImpact& impact) {
    std::string text;
    for (const std::string& line : impact.warnings(kFindingsInTextMax)) {
        text += (text.empty() ? "" : "; ") + line;
    }
    add_sentence(answer, "Warning: the change takes the addresses of " +
                             counted(impact.count(), "live lease") + ". " + text);
    Json subnets = Json::array();
    for (const LostLeases& group : impact.lost) {
        if (subnets.size() == kFindingsListedMax) break;
        subnets.push_back({{"service", numbered("dhcp", group.family)},
                           {"subnet-id", group.subnet_id},
                           {"cause", group.cause},
                           {"count", group.count},
                           {"examples", group.examples}});
    }
    answer.arguments["lost-leases"] = {{"count", impact.count()}, {"subnets", std::move(subnets)}};
}

}  // namespace

void add_mistakes(CommandAnswer& answer, std::vector<std::string> mistakes) {
    const std::size_t count = mistakes.size();
    if (count == 0) return;
    mistakes.resize(std::min(count, kMistakesListedMax));
    answer.arguments["likely-mistakes"] = {{"count", count}, {"warnings", mistakes}};
}

void add_sentence(CommandAnswer& answer, const std::string& sentence) {
    if (!answer.text.empty()) answer.text += answer.text.ends_with('.') ? " " : ". ";
    answer.text += sentence;
}

LeaseProtection lease_protection_in(Arguments& arguments) {
    if (!arguments.has(kProtectLeases)) return LeaseProtection::Default;
    return arguments.flag(kProtectLeases) ? LeaseProtection::Strict : LeaseProtection::Confirmed;
}

Result<void> ReviewFindings::decide(std::string_view command, LeaseProtection protection,
                                    bool dry_run) {
    needs_confirmation = protection != LeaseProtection::Confirmed && review.needs_confirmation();
    if (protection == LeaseProtection::Default && needs_confirmation) {
        // These two name the very client that loses its address. Stork edits a reservation by
        // deleting and adding it, and cannot confirm.
        const bool names_client = command == "reservation-del" || command == "reservation-update";
        const auto is_own = [](const LostLeases& group) {
            return group.cause == kIsNoLongerReserved;
        };
        if (names_client && review.leases_error.empty() &&
            std::ranges::all_of(review.impact.lost, is_own))
            needs_confirmation = false;
        if (dry_run) return {};
    }
    if (!needs_confirmation) return {};
    return fail(
        "Nothing was changed, because clients could lose their addresses. To confirm the change, "
        "send it with \"protect-leases\": false");
}

void ReviewFindings::hide_other_subnets(const CommandContext& context) {
    const auto is_other = [&](const LostLeases& group) {
        return !may_use_id(context.caller, context.config, group.subnet_id);
    };
    has_hidden_leases = std::erase_if(review.impact.lost, is_other) > 0;
}

void ReviewFindings::add_to(CommandAnswer& answer) const {
    if (needs_confirmation) answer.arguments["needs-confirmation"] = true;
    for (const std::string& warning : review.warnings())
        add_sentence(answer, "Warning: " + warning);
    if (has_hidden_leases) {
        add_sentence(answer, "Warning: the change takes the address of a lease in another subnet.");
    }
    if (!review.impact.lost.empty()) add_lost_leases_to(answer, review.impact);
    for (std::size_t i = 0; i < std::min(review.left_behind.size(), kFindingsListedMax); ++i) {
        const LeftBehind& left = review.left_behind[i];
        if (i < kFindingsInTextMax) add_sentence(answer, "Warning: " + left.text());
        answer.arguments["left-behind"].push_back({{"service", numbered("dhcp", left.family)},
                                                   {"subnet-id", left.subnet_id},
                                                   {"leases", left.leases},
                                                   {"reservations", left.reservations}});
    }
}

void ChangeReview::find(AddressChanges changes) {
    findings_ = {};
    findings_.review.may_drop = may_drop_clients(changes);
    const bool reads_leases = may_take_leases(changes);
    const Configs served = frontend_.configs();
    const bool reads_hosts = std::ranges::any_of(changes, [&](const AddressChange& change) {
        const auto& config = served.of(change.family);
        return config != nullptr && config->asks_hosts_databases && has_new_subnet(change);
    });
    if (!reads_leases && !reads_hosts) return;
    const auto shared = std::make_shared<AddressChanges>(std::move(changes));
    auto found = from_store_thread<AddressReview>(
        frontend_, reads_leases && comes_first() ? kReviewWaitMax : kCasualReviewWaitMax,
        [shared](const StoreAccess& access) {
            return review_addresses(access.leases, access.topic.host_tables(), std::move(*shared));
        });
    AddressReview& review = findings_.review;
    if (found) review = std::move(*found);
    if (!found) (reads_leases ? review.leases_error : review.hosts_error) = found.error().message;
}

Result<void> ChangeReview::check(AddressChanges changes) {
    find(std::move(changes));
    Result<void> accepted = findings_.decide(command_, protection_, dry_run_);
    has_refused_ = !accepted;
    return accepted;
}

void ChangeReview::check_switch(const Configs& before) {
    // The switch is made, so a lack of memory must not turn it into an error.
    if (!has_memory_for([&] { find(address_changes(before, frontend_.configs())); })) {
        findings_.review.leases_error = "this frontend has too little memory";
    }
}

std::set<std::uint32_t> ChangeReview::read_used_ids(Family family) {
    using Ids = std::set<std::uint32_t>;
    Ids all;
    const auto add = [&](Result<Ids> ids) {
        if (ids) all.merge(*ids);
        if (!ids) ids_error_ = ids.error().message;
    };
    if (RevisionTopic* revisions = frontend_.revisions())
        add(revisions->store().subnet_ids(family));
    add(from_store_thread<Ids>(frontend_, kReviewWaitMax, [family](const StoreAccess& access) {
        Result<Ids> ids = subnet_ids_of_leases(access.stores, family);
        for (HostTable* table : access.topic.host_tables()) {
            if (!ids) break;
            auto more = table->subnet_ids(family);
            if (!more) return more;
            ids->merge(*more);
        }
        return ids;
    }));
    return all;
}

bool ChangeReview::is_used_subnet_id(Family family, std::uint32_t id) {
    auto found = used_ids_.find(family);
    if (found == used_ids_.end()) found = used_ids_.emplace(family, read_used_ids(family)).first;
    return found->second.contains(id);
}

CommandAnswer ChangeReview::added_to(CommandAnswer answer) const {
    if (answer.result != CommandResult::Done && !has_refused_) return answer;
    if (!ids_error_.empty()) {
        add_sentence(answer,
                     "Warning: a deleted subnet may have had the chosen id, and its leases and "
                     "reservations could not be checked: " +
                         ids_error_);
    }
    findings_.add_to(answer);
    return answer;
}

}  // namespace leasehold
