#include "control/configuration/change_review.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/text.h"
#include "config/document/section.h"
#include "control/host_json.h"
#include "control/stored_hosts.h"
#include "control/subnet_rights.h"
#include "store/revisions/config_store.h"

namespace leasehold {
namespace {

/// A change whose sender has not asked for a review must not wait long for a database that hangs.
constexpr Duration kReviewWaitMax = seconds(30), kCasualReviewWaitMax = seconds(3);
/// The most entries in an answer's text, and in each of its lists.
constexpr std::size_t kFindingsInTextMax = 3, kFindingsListedMax = 1000;
/// The reservations are counted for this many deleted subnets, and up to this number for each.
constexpr std::size_t kCountedSubnetsMax = 100, kCountedHostsMax = 1000;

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

Result<void> count_hosts_left(const StoreAccess& access, Family family,
                              std::map<std::uint32_t, LeftBehind>& deleted) {
    for (HostTable* table : access.topic.host_tables()) {
        const auto ids = table->subnet_ids(family);
        if (!ids) return std::unexpected(ids.error());
        std::size_t searches = 0;
        for (auto& [id, left] : deleted) {
            if (!ids->contains(id)) continue;
            HostSearch search{id};
            search.limit = ++searches > kCountedSubnetsMax ? 1 : kCountedHostsMax;
            const auto hosts = table->find(family, search);
            if (!hosts) return std::unexpected(hosts.error());
            left.reservations += hosts->size();
        }
    }
    return {};
}

Result<void> count_stranded_hosts(const StoreAccess& access, const AddressChange& change,
                                  std::map<ObjectKey, std::uint64_t>& stranded) {
    for (const auto& subnet : change.after.subnets) {
        const SubnetSpace* old = change.before.subnet(subnet.first);
        if (old == nullptr || old->prefix == subnet.second.prefix) continue;
        const auto leaves = [&](const std::string& text) {
            const auto address = Ip::from_text(text);
            return address && old->prefix.contains(*address) &&
                   !subnet.second.prefix.contains(*address);
        };
        const auto count = [&](const HostRows& rows) {
            const Json host = host_to_json(rows, change.family);
            if (leaves(host.value("ip-address", "")) ||
                std::ranges::any_of(host.value("ip-addresses", std::vector<std::string>()), leaves))
                ++stranded[subnet_key(change.family, subnet.first)];
        };
        for (HostTable* table : access.topic.host_tables()) {
            if (auto done = for_each_stored_host(*table, change.family, subnet.first, count); !done)
                return done;
        }
    }
    return {};
}

std::vector<std::uint32_t> deleted_subnets(const AddressChange& change) {
    std::vector<std::uint32_t> ids;
    for (const auto& one : change.before.subnets) {
        if (change.after.subnet(one.first) == nullptr) ids.push_back(one.first);
    }
    return ids;
}

std::string text_of_left(const LeftBehind& left) {
    std::string what, remedy;
    if (left.leases > 0) {
        what = counted(left.leases, "live lease");
        remedy = numbered("lease", left.family) + "-wipe";
    }
    if (left.reservations > 0) {
        what += (what.empty() ? "" : " and ") +
                std::string(left.reservations >= kCountedHostsMax ? "at least " : "") +
                counted(left.reservations, "reservation") + " in a hosts database";
        remedy += remedy.empty() ? "reservation-del" : " and reservation-del";
    }
    return subnet_key(left.family, left.subnet_id).text() + " leaves behind " + what +
           ", which a later subnet with this id would inherit: remove them with " + remedy + ".";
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

Result<void> ReviewFindings::protect_leases() const {
    if (leases_error.empty() && impact.lost.empty()) return {};
    return fail("Nothing was changed, because of 'protect-leases'. Leave it out to go on");
}

void ReviewFindings::hide_other_subnets(const CommandContext& context) {
    const auto is_other = [&](const LostLeases& group) {
        return !may_use_id(context.caller, context.config, group.subnet_id);
    };
    has_hidden_leases = std::erase_if(impact.lost, is_other) > 0;
}

void ReviewFindings::add_to(CommandAnswer& answer) const {
    if (!leases_error.empty()) {
        add_sentence(answer, "Warning: the leases could not be checked: " + leases_error);
    }
    if (!hosts_error.empty()) {
        add_sentence(answer, "Warning: a hosts database could not be checked: " + hosts_error);
    }
    if (has_hidden_leases) {
        add_sentence(answer, "Warning: the change takes the address of a lease in another subnet.");
    }
    if (!stranded.empty()) {
        const auto& [subnet, count] = *stranded.begin();
        const std::string more =
            stranded.size() == 1 ? ""
                                 : ", and others in " + counted(stranded.size() - 1, "more subnet");
        add_sentence(
            answer,
            "Warning: reservations in a hosts database have addresses outside the new prefix: " +
                std::to_string(count) + " in " + subnet.text() + more +
                ". Give them new addresses.");
    }
    if (!impact.lost.empty()) add_lost_leases_to(answer, impact);
    for (std::size_t i = 0; i < std::min(left_behind.size(), kFindingsListedMax); ++i) {
        const LeftBehind& left = left_behind[i];
        if (i < kFindingsInTextMax) add_sentence(answer, "Warning: " + text_of_left(left));
        answer.arguments["left-behind"].push_back({{"service", numbered("dhcp", left.family)},
                                                   {"subnet-id", left.subnet_id},
                                                   {"leases", left.leases},
                                                   {"reservations", left.reservations}});
    }
}

ReviewFindings review_addresses(const StoreAccess& access, const AddressChanges& changes) {
    ReviewFindings findings;
    if (auto impact = find_lease_impact(access.leases, changes)) {
        findings.impact = std::move(*impact);
    } else {
        findings.leases_error = impact.error().message;
    }
    for (const AddressChange& change : changes) {
        if (const auto done = count_stranded_hosts(access, change, findings.stranded); !done)
            findings.hosts_error = done.error().message;
        std::map<std::uint32_t, LeftBehind> deleted;
        for (const std::uint32_t id : deleted_subnets(change)) deleted[id] = {change.family, id};
        if (deleted.empty()) continue;
        for (const LostLeases& group : findings.impact.lost) {
            if (group.family == change.family && group.cause == kSubnetIsDeleted) {
                deleted.at(group.subnet_id).leases = group.count;
            }
        }
        if (const auto done = count_hosts_left(access, change.family, deleted); !done) {
            findings.hosts_error = done.error().message;
        }
        for (const auto& [id, left] : deleted) {
            if (left.leases + left.reservations > 0) findings.left_behind.push_back(left);
        }
    }
    return findings;
}

Result<void> ChangeReview::check(AddressChanges changes) {
    findings_ = {};
    if (may_take_leases(changes)) {
        const auto shared = std::make_shared<const AddressChanges>(std::move(changes));
        auto found = from_store_thread<ReviewFindings>(
            frontend_, dry_run_ || protects_leases_ ? kReviewWaitMax : kCasualReviewWaitMax,
            [shared](const StoreAccess& access) { return review_addresses(access, *shared); });
        if (found) findings_ = std::move(*found);
        if (!found) findings_.leases_error = found.error().message;
    }
    Result<void> accepted = protects_leases_ ? findings_.protect_leases() : Result<void>();
    has_refused_ = !accepted;
    return accepted;
}

void ChangeReview::check_switch(const Configs& before) {
    // The switch is made, so a lack of memory must not turn it into an error.
    if (!has_memory_for([&] { (void)check(address_changes(before, frontend_.configs())); })) {
        findings_.leases_error = "this frontend has too little memory";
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
