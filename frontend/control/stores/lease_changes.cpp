// Commands that change leases: lease4-add, -update, -del, -wipe, their DHCPv6 counterparts, and
// leases-reclaim. Frontends keep serving meanwhile, so a command reads the rows first, and its
// write fails if another writer has changed them since (promises P1 and P4).
#include <algorithm>
#include <set>

#include "config/document/secrets.h"
#include "config/document/section.h"
#include "control/known_arguments.h"
#include "control/stores/command_writer.h"
#include "control/stores/lease_search.h"
#include "control/subnet_rights.h"
#include "domain/clients/network.h"
#include "domain/clients/promised_end.h"
#include "domain/clients/radius_clients.h"
#include "domain/ending_changes.h"

namespace leasehold {
namespace {

/// The most leases that one wipe deletes. Other commands on the store thread wait meanwhile.
constexpr std::size_t kWipeMax = 100'000;
/// The most leases that one lease6-bulk-apply may change.
constexpr std::size_t kBulkMax = 10'000;
/// The most attempts to delete a lease that its client is renewing at the same moment.
constexpr unsigned kTriesMax = 3;

// Kea's partners add `origin`. An entry of a bulk cannot have its own dry run.
constexpr auto kOfLease = takes(
    "client-id cltt comment dry-run duid expire force-create fqdn-fwd fqdn-rev hostname hw-address "
    "iaid ip-address pool-id preferred-lft prefix-len state subnet-id type user-context valid-lft",
    "origin update-ddns");
constexpr auto kOfBulkLease = takes(kLeaseFields.known, kOfLease.related);
/// A deletion accepts the whole lease, as lease4-get shows it and Kea's partners send it.
constexpr std::string_view kIgnoredByDeletion =
    "client-id cltt comment duid expire force-create fqdn-fwd fqdn-rev hostname hw-address iaid "
    "origin pool-id preferred-lft prefix-len state type update-ddns user-context valid-lft";
constexpr auto kOfDeletion4 =
    takes("dry-run identifier identifier-type ip-address subnet-id", kIgnoredByDeletion);
constexpr auto kOfDeletion6 =
    takes("dry-run iaid identifier identifier-type ip-address subnet-id type", kIgnoredByDeletion);

std::string text_of(const Lease& lease) {
    if (lease.kind != LeaseKind::Pd) return "address " + lease.address.text();
    return "prefix " + lease.address.text() + "/" + std::to_string(lease.prefix_length);
}

CommandAnswer conflict(std::string text) {
    return {CommandResult::Conflict, std::move(text), nullptr};
}

/// Whether the row still keeps its address from other clients.
bool is_taken(const Lease& row, const Facts& facts) {
    return is_lease(row) && free_from(row, facts.now, kSkewMargin) > facts.now;
}

enum class WriteMode : std::uint8_t { Add, Replace, AddOrReplace };

/// The writes that store the lease. They also release the client's other rows, and the address's
/// previous row. Fails with a conflict if the mode or a running lease forbids that.
std::expected<Writes, CommandAnswer> plan(const WantedLease& wanted, const Facts& facts,
                                          WriteMode mode) {
    const Lease& lease = wanted.lease;
    const Lease* existing = facts.at(lease.address);
    if (mode == WriteMode::Add && existing != nullptr && is_taken(*existing, facts)) {
        return std::unexpected(conflict((lease.kind == LeaseKind::V4 ? "IPv4" : "IPv6") +
                                        std::string(" lease already exists.")));
    }
    if (mode == WriteMode::Replace && (existing == nullptr || !is_lease(*existing))) {
        return std::unexpected(conflict("there is no lease of " + text_of(lease) +
                                        " to update: add it, or set 'force-create'"));
    }
    Writes writes;
    if (existing != nullptr) writes.changes.push_back(release_now(*existing));
    for (const Lease& row : facts.mine) {
        if (row.address == lease.address) continue;
        if (is_taken(row, facts) && row.expires_at > facts.now) {
            return std::unexpected(
                conflict("the client already has " + text_of(row) +
                         " in this subnet or shared network: delete that lease first"));
        }
        writes.changes.push_back(release_now(row));
    }
    Lease& claimed = writes.claims.emplace_back(Claim{lease}).lease;
    if (existing != nullptr && existing->owner == lease.owner) {
        claimed.relay_id = existing->relay_id;
        claimed.remote_id = existing->remote_id;
    }
    if (existing != nullptr) note_promised_end(*existing, facts.now, claimed);
    return writes;
}

/// Marks the lease that was just written, unless its client has renewed it meanwhile.
Result<void> mark_ended(const CommandWriter& writer, const WantedLease& wanted) {
    if (!wanted.ended_as) return {};
    Question question;
    question.candidates.push_back(wanted.lease.address);
    const auto facts = writer.leases().look_up({&question, 1});
    if (!facts) return std::unexpected(facts.error());
    const Lease* row = facts->front().at(wanted.lease.address);
    if (row == nullptr || row->owner != wanted.lease.owner || row->valid_lifetime != 0) return {};
    const Writes mark{{{row->address, row->write_id, *wanted.ended_as, /*keep_owner=*/true, 0}},
                      {}};
    return writer.commit({mark}).transform([](const auto&) {});
}

/// As wanted_lease(), whose errors would tell a limited caller about other subnets.
WantedLease wanted_in_own_subnet(Arguments& arguments, const CommandContext& context) {
    const Config& config = context.config;
    if (context.caller.is_limited()) {
        const std::uint32_t id = arguments.number("subnet-id", 0);
        const Subnet* subnet =
            id == 0 ? config.subnet_of(arguments.address("ip-address", config.family))
                    : config.subnet(id);
        if (subnet == nullptr || !may_use(context.caller, config, *subnet)) {
            arguments.complain(
                "you are limited to some subnets, so the lease needs the 'subnet-id' of one of "
                "them: pool-list has them");
        }
    }
    return wanted_lease(arguments, config);
}

/// Whether the caller may write this lease, and end the rows that it replaces.
bool may_write(const CommandContext& context, const WantedLease& wanted, const Facts& facts) {
    const Lease& lease = wanted.lease;
    const auto may_end = [&](const Lease& row) {
        return !is_taken(row, facts) || may_see(context.caller, context.served, row);
    };
    const Lease* existing = facts.at(lease.address);
    const Subnet& subnet = *wanted.subnet;
    const bool is_own = lease.kind == LeaseKind::Pd
                            ? may_delegate(context.caller, context.config, subnet,
                                           {lease.address, lease.prefix_length})
                            : may_take(context.caller, context.config, subnet, lease.address);
    return is_own && (existing == nullptr || may_end(*existing)) &&
           std::ranges::all_of(facts.mine, may_end);
}

/// Writes the lease. On success the answer's text is "added" or "updated". A dry run passes the
/// leases that it has only pretended to delete.
CommandAnswer put(const CommandContext& context, const CommandWriter& writer, WantedLease wanted,
                  WriteMode mode, const std::set<Ip>& deleted = {}) {
    Question question{wanted.lease.kind, wanted.client, wanted.lease.iaid, {}, {}};
    question.candidates.push_back(wanted.lease.address);
    if (!wanted.client.empty()) {
        question.subnet_ids = ids_of_network(*wanted.subnet, context.config);
    }
    auto facts = context.store().leases.look_up({&question, 1});
    if (!facts) return failed(facts.error().message);
    std::erase_if(facts->front().mine,
                  [&](const Lease& row) { return deleted.contains(row.address); });
    if (!may_write(context, wanted, facts->front())) {
        return failed("the " + text_of(wanted.lease) +
                      ", or another lease of its client, is outside the subnets to which you are "
                      "limited");
    }
    if (const auto end = expiry_to_lifetime(wanted, facts->front().now); !end) {
        return failed(end.error().message);
    }
    if (auto kept = keep_secrets(wanted.lease, facts->front().at(wanted.lease.address)); !kept) {
        return failed(kept.error().message);
    }
    store_session(context.config, /*verdict=*/nullptr, facts->front(), wanted.lease);
    const auto writes = plan(wanted, facts->front(), mode);
    if (!writes) return writes.error();
    const Lease* existing = facts->front().at(wanted.lease.address);
    const auto outcome = writer.put(*writes, facts->front());
    if (!outcome) return failed(outcome.error().message);
    switch (outcome->kind) {
        case Outcome::Kind::Applied: {
            if (const auto marked = mark_ended(writer, wanted); !marked) {
                return failed(marked.error().message);
            }
            const bool updated = existing != nullptr && is_lease(*existing);
            return {CommandResult::Done, updated ? "updated" : "added", nullptr};
        }
        case Outcome::Kind::Refused:
            return failed(outcome->message);
        case Outcome::Kind::Conflict:
            if (outcome->message.empty()) break;
            return conflict("the lease of " + text_of(wanted.lease) +
                            " could not be written: " + outcome->message);
    }
    return conflict("the lease of " + text_of(wanted.lease) +
                    " is in the way of another one: it has just changed, or a delegated prefix "
                    "overlaps with it. In the first case a retry might succeed");
}

/// Deletes the leases, except those whose owner has changed meanwhile. Returns how many it deleted.
Result<std::size_t> remove(const CommandWriter& writer, std::vector<Lease> rows) {
    std::size_t removed = 0;
    for (unsigned tries = 0; !rows.empty() && tries < kTriesMax; ++tries) {
        std::vector<Writes> batch;
        batch.reserve(rows.size());
        for (const Lease& row : rows) batch.push_back(deletion_of(row));
        const auto outcomes = writer.commit(std::move(batch));
        if (!outcomes) return std::unexpected(outcomes.error());
        Question left;
        for (std::size_t i = 0; i < rows.size(); ++i) {
            const Outcome& outcome = (*outcomes)[i];
            if (outcome.kind == Outcome::Kind::Applied) continue;
            if (tries + 1 == kTriesMax && !outcome.message.empty()) {
                return fail("the lease of " + text_of(rows[i]) +
                            " could not be deleted: " + outcome.message);
            }
            left.candidates.push_back(rows[i].address);
        }
        removed += rows.size() - left.candidates.size();
        if (left.candidates.empty()) break;
        const auto facts = writer.leases().look_up({&left, 1});
        if (!facts) return std::unexpected(facts.error());
        std::vector<Lease> again = facts->front().at_candidates;
        std::erase_if(again, [&](const Lease& row) {
            const auto before = std::ranges::find(rows, row.address, &Lease::address);
            return !is_lease(row) || row.owner != before->owner;
        });
        rows = std::move(again);
    }
    return removed;
}

CommandAnswer delete_lease(const CommandWriter& writer, const std::optional<Lease>& lease) {
    const auto removed = remove(writer, lease ? std::vector{*lease} : std::vector<Lease>());
    if (!removed) return failed(removed.error().message);
    if (*removed == 0) return {CommandResult::Empty, "lease not found", nullptr};
    return {CommandResult::Done, "lease deleted", nullptr};
}

CommandAnswer add(const CommandContext& context) {
    Arguments arguments(context.arguments);
    const WantedLease wanted = wanted_in_own_subnet(arguments, context);
    if (arguments.wrong()) return *arguments.wrong();
    CommandAnswer answer = put(context, {context, "add"}, wanted, WriteMode::Add);
    if (answer.result != CommandResult::Done) return answer;
    if (context.is_dry_run()) return dry_run_answer("add the lease of " + text_of(wanted.lease));
    answer.text = "Lease for " + text_of(wanted.lease) + ", subnet-id " +
                  std::to_string(wanted.lease.subnet_id) + " added.";
    return answer;
}

/// Kea finds a client by its hardware address if the lease has no identifier. So an update without
/// 'client-id' keeps the identifier that the same device already has.
Result<void> keep_identifier(const CommandContext& context, WantedLease& wanted) {
    Question question;
    question.candidates.push_back(wanted.lease.address);
    const auto facts = context.store().leases.look_up({&question, 1});
    if (!facts) return std::unexpected(facts.error());
    const Lease* row = facts->front().at(wanted.lease.address);
    if (row == nullptr || row->hwaddr != wanted.lease.hwaddr) return {};
    wanted.lease.client_id = row->client_id;
    name_owner(wanted, context.config);
    return {};
}

CommandAnswer update(const CommandContext& context) {
    Arguments arguments(context.arguments);
    WantedLease wanted = wanted_in_own_subnet(arguments, context);
    if (arguments.wrong()) return *arguments.wrong();
    if (wanted.lease.kind == LeaseKind::V4 && !arguments.has("client-id")) {
        if (auto kept = keep_identifier(context, wanted); !kept) {
            return failed(kept.error().message);
        }
    }
    CommandAnswer answer = put(context, {context, "update"}, wanted,
                               wanted.create ? WriteMode::AddOrReplace : WriteMode::Replace);
    if (answer.result != CommandResult::Done) return answer;
    if (context.is_dry_run()) return dry_run_answer("write the lease of " + text_of(wanted.lease));
    answer.text = numbered("IPv", context.config.family) + " lease " + answer.text + ".";
    return answer;
}

/// The row at this address if it is held for a moved client. Searches do not find such rows.
Result<std::optional<Lease>> held_row_at(LeaseStore& leases, const Ip& address) {
    Question question;
    question.candidates.push_back(address);
    return leases.look_up({&question, 1}).transform([&](const std::vector<Facts>& facts) {
        const Lease* row = facts.front().at(address);
        const bool found = row != nullptr && is_held_after_move(*row, facts.front().now);
        return found ? std::optional(*row) : std::nullopt;
    });
}

CommandAnswer del(const CommandContext& context) {
    Arguments arguments(context.arguments);
    auto lease = find_lease(arguments, context);
    if (arguments.wrong()) return *arguments.wrong();
    if (!lease && context.config.family == Family::V6 && arguments.has("ip-address")) {
        auto held =
            held_row_at(context.store().leases, arguments.address("ip-address", Family::V6));
        if (!held) return failed(held.error().message);
        if (*held && may_see(context.caller, context.served, **held)) lease = std::move(*held);
    }
    if (lease && contradicts(context.arguments, *lease)) lease.reset();
    if (lease && context.is_dry_run())
        return dry_run_answer("delete the lease of " + text_of(*lease));
    CommandAnswer answer = delete_lease({context, "del"}, lease);
    if (answer.result != CommandResult::Error) {
        answer.text = numbered("IPv", context.config.family) + " " + answer.text +
                      (answer.result == CommandResult::Empty ? why_not_found(context) : ".");
    }
    return answer;
}

/// Deletes the leases of one subnet, or of all configured subnets.
CommandAnswer wipe(const CommandContext& context) {
    Arguments arguments(context.arguments);
    const std::uint32_t subnet_id = arguments.number("subnet-id", 0);
    if (arguments.wrong()) return *arguments.wrong();
    LeaseWalk walk{kinds_of(context.config.family)};
    std::string subnets;
    if (subnet_id != 0) {
        walk.filter.subnet_id = subnet_id;
        subnets = " " + std::to_string(subnet_id);
    } else {
        for (const Subnet& subnet : context.config.subnets) {
            subnets += " " + std::to_string(subnet.id);
        }
    }
    std::size_t count = 0;
    bool more = false;
    std::vector<Lease> rows;
    Result<void> done;
    const auto flush = [&] {
        const auto removed = remove({context, "wipe"}, std::exchange(rows, {}));
        if (removed) count += *removed;
        if (!removed) done = std::unexpected(removed.error());
        return removed.has_value();
    };
    const auto read = for_each_lease(context.store().leases, walk, [&](const Lease& lease) {
        if (subnet_id == 0 && context.config.subnet(lease.subnet_id) == nullptr) return true;
        if (!may_see(context.caller, context.served, lease)) return true;
        more = count >= kWipeMax;
        if (more) return false;
        rows.push_back(lease);
        return rows.size() < kBatchMax || flush();
    });
    if (!read) done = read;
    if (done) flush();
    const std::string leases = std::to_string(count) + numbered(" IPv", context.config.family) +
                               " lease(s) from subnet(s)" + subnets;
    if (context.is_dry_run()) {
        if (!done) return failed(done.error().message);
        return dry_run_answer("delete " + leases + (more ? ", and leave more for a repeat" : ""));
    }
    const std::string text = "Deleted " + leases;
    if (!done) return failed(text + ", then the database failed: " + done.error().message);
    if (more) return failed(text + ", and there are more: repeat the command");
    return {count == 0 ? CommandResult::Empty : CommandResult::Done, text, nullptr};
}

/// Describes an entry that lease6-bulk-apply could not apply.
Json failure(const Json& asked, const CommandAnswer& answer) {
    Json json{{"type", asked.value("type", Json("IA_NA"))},
              {"result", static_cast<int>(answer.result)},
              {"error-message", answer.text}};
    for (const char* key : {"ip-address", "duid"}) {
        if (!asked.contains(key)) continue;
        json[key] = asked[key];
        break;
    }
    return json;
}

CommandAnswer about_entry(const std::string& list, std::size_t place, const CommandAnswer& fault) {
    return failed(list + "[" + std::to_string(place) + "]: " + fault.text);
}

/// An entry of a bulk takes the arguments of lease6-del or lease6-update.
Arguments entry_of_bulk(const KnownArguments& names, const Json& entry) {
    Arguments arguments(entry);
    if (std::string why = write_argument_fault(names, entry); !why.empty()) {
        arguments.complain(std::move(why));
    }
    return arguments;
}

/// Validates all entries first, so that a malformed one changes nothing.
CommandAnswer bulk_apply(const CommandContext& context) {
    Arguments arguments(context.arguments);
    const Json& deleted = arguments.list("deleted-leases");
    const Json& leases = arguments.list("leases");
    if (!arguments.has("deleted-leases") && !arguments.has("leases")) {
        arguments.complain("neither 'deleted-leases' nor 'leases' parameter specified");
    }
    if (deleted.size() + leases.size() > kBulkMax) {
        arguments.complain("expected at most " + std::to_string(kBulkMax) + " leases at once");
    }
    if (arguments.wrong()) return *arguments.wrong();
    std::vector<std::optional<Lease>> unwanted;
    std::vector<WantedLease> wanted;
    for (const Json& one : deleted) {
        Arguments of_lease = entry_of_bulk(takes(kLease6Key.known, kIgnoredByDeletion), one);
        unwanted.push_back(find_lease(of_lease, context));
        if (of_lease.wrong())
            return about_entry("deleted-leases", unwanted.size() - 1, *of_lease.wrong());
        if (auto& lease = unwanted.back(); lease && contradicts(one, *lease)) lease.reset();
    }
    for (const Json& one : leases) {
        Arguments of_lease = entry_of_bulk(kOfBulkLease, one);
        wanted.push_back(wanted_in_own_subnet(of_lease, context));
        if (of_lease.wrong()) return about_entry("leases", wanted.size() - 1, *of_lease.wrong());
    }
    std::size_t count = 0;
    Json failures = Json::object();
    const CommandWriter writer(context, "bulk-apply");
    const auto note = [&](const Json& asked, const CommandAnswer& answer, const char* where) {
        if (answer.result == CommandResult::Done) {
            ++count;
        } else {
            failures[where].push_back(failure(asked, answer));
        }
    };
    std::set<Ip> pretended;
    for (std::size_t i = 0; i < unwanted.size(); ++i) {
        if (const auto& lease = unwanted[i]; lease && context.is_dry_run())
            pretended.insert(lease->address);
        note(deleted[i], delete_lease(writer, unwanted[i]), "failed-deleted-leases");
    }
    for (std::size_t i = 0; i < wanted.size(); ++i) {
        note(leases[i], put(context, writer, wanted[i], WriteMode::AddOrReplace, pretended),
             "failed-leases");
    }
    const std::string number = std::to_string(count) + " IPv6 leases";
    return {count == 0 ? CommandResult::Empty : CommandResult::Done,
            context.is_dry_run() ? "The dry run has ended. The command would change " + number + "."
                                 : "Bulk apply of " + number + " completed.",
            failures.empty() ? Json() : failures};
}

/// The store reclaims both families together, whichever service was asked.
CommandAnswer reclaim(const CommandContext& context) {
    constexpr std::size_t kRowsMax = 1'000'000;
    Arguments arguments(context.arguments);
    const bool remove = arguments.flag("remove");
    if (arguments.wrong()) return *arguments.wrong();
    if (context.is_dry_run()) {
        return dry_run_answer(std::string(remove ? "delete" : "reclaim") +
                              " the ended leases of both families");
    }
    std::uint32_t hold_seconds = 0;
    const Configs configs = context.served;
    for (const Family family : configs.families()) {
        if (!remove) hold_seconds = std::max(hold_seconds, configs.of(family)->hold_reclaimed_s);
    }
    const auto touched = context.store().leases.reclaim_all(kRowsMax, hold_seconds);
    if (!touched) return failed(touched.error().message);
    if (*touched == kRowsMax) {
        return failed("Reclaimed " + std::to_string(kRowsMax) +
                      " leases, the limit of one command. There may be more: repeat the command");
    }
    std::string text = "Reclamation of expired leases is complete.";
    if (configs.v4 != nullptr && configs.v6 != nullptr)
        text += " It covered both DHCPv4 and DHCPv6.";
    return {CommandResult::Done, std::move(text), nullptr};
}

constexpr auto kAdds = "adds a lease";
constexpr auto kUpdates = "replaces a lease";
constexpr auto kDeletes = "frees a lease, by `ip-address`, or by `subnet-id` and an identifier";
constexpr auto kWipes = "deletes the leases of `subnet-id`, or of all configured subnets";

constexpr CommandRow kLeaseChanges[] = {
    // tidy: table
    {"lease4-add", kAdds, add, CommandFamily::V4, Role::Operator, RunsOn::StoreThread, kOfLease},
    {"lease6-add", kAdds, add, CommandFamily::V6, Role::Operator, RunsOn::StoreThread, kOfLease},
    {"lease4-update", kUpdates, update, CommandFamily::V4, Role::Operator, RunsOn::StoreThread,
     kOfLease},
    {"lease6-update", kUpdates, update, CommandFamily::V6, Role::Operator, RunsOn::StoreThread,
     kOfLease},
    {"lease4-del", kDeletes, del, CommandFamily::V4, Role::Operator, RunsOn::StoreThread,
     kOfDeletion4},
    {"lease6-del", kDeletes, del, CommandFamily::V6, Role::Operator, RunsOn::StoreThread,
     kOfDeletion6},
    {"lease4-wipe", kWipes, wipe, CommandFamily::V4, Role::Operator, RunsOn::StoreThread,
     takes("dry-run subnet-id")},
    {"lease6-wipe", kWipes, wipe, CommandFamily::V6, Role::Operator, RunsOn::StoreThread,
     takes("dry-run subnet-id")},
    {"lease6-bulk-apply", "deletes `deleted-leases`, and adds or replaces `leases`", bulk_apply,
     CommandFamily::V6, Role::Operator, RunsOn::StoreThread,
     takes("deleted-leases dry-run leases", "origin")},
    {"leases-reclaim", "marks leases that have ended, as frontends do every 10 s", reclaim,
     CommandFamily::ByService, Role::Operator, RunsOn::StoreThread, takes("dry-run remove")},
};

}  // namespace

std::span<const CommandRow> lease_change_rows() { return kLeaseChanges; }

}  // namespace leasehold
