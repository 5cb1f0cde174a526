// reservation-bulk-apply: adds, changes and deletes many reservations, in one revision or in one
// transaction of a hosts database.

#include <set>

#include "config/objects/mistakes.h"
#include "control/configuration/change_review.h"
#include "control/devices/bulk_plan.h"
#include "control/devices/reserved_device.h"
#include "control/edits/changes_json.h"
#include "control/edits/reservation_edits.h"
#include "control/edits/runner.h"
#include "control/stores/host_review.h"
#include "control/stores/host_search.h"
#include "store/hosts/stored_hosts.h"

namespace leasehold {

namespace {

class DraftReservations final : public ExistingReservations {
  public:
    explicit DraftReservations(const Edit& edit) : own_(edit.own()), family_(edit.family()) {}

    Found find(std::uint32_t subnet_id, const ObjectKey& key) override {
        if (subnet_id != kGlobalReservations &&
            own_.find(subnet_key(family_, subnet_id)) == nullptr)
            return {nullptr, no_subnet(subnet_id, family_)};
        const ObjectPtr object = own_.find(key);
        if (object == nullptr) return {};
        Found found{body_of(*object)};
        found.host["subnet-id"] = subnet_id;
        return found;
    }
    std::vector<ObjectKey> holders(std::uint32_t subnet_id, const Ip& address) override {
        return own_.labelled(family_, ObjectKind::Reservation, address_label(subnet_id, address));
    }

  private:
    OwnObjects own_;
    Family family_;
};

/// Reads all reservations of a subnet at the first question about it.
class TableReservations final : public ExistingReservations {
  public:
    explicit TableReservations(const HostCommand& command) : command_(command) {}

    Found find(std::uint32_t subnet_id, const ObjectKey& key) override {
        read_subnet(subnet_id);
        if (const auto fixed = elsewhere_.find(key); fixed != elsewhere_.end())
            return fixed->second;
        const HostRows* rows = rows_of(key);
        return {rows == nullptr ? Json() : host_to_json(*rows, key.family)};
    }
    std::vector<ObjectKey> holders(std::uint32_t subnet_id, const Ip& address) override {
        read_subnet(subnet_id);
        return holders_[{subnet_id, address}];
    }
    /// nullptr: the writable table lacks the reservation.
    const HostRows* rows_of(const ObjectKey& key) const {
        const auto found = writable_.find(key);
        return found == writable_.end() ? nullptr : &found->second;
    }
    const Result<void>& state() const { return state_; }

  private:
    ObjectKey note(const Json& host) {
        const ReservedDevice device = reserved_device(host);
        ObjectKey key =
            reservation_key(command_.config.family, device.subnet_id, device.identifier);
        for (const Prefix& one : device.addresses)
            holders_[{device.subnet_id, one.address}].push_back(key);
        return key;
    }

    void read_subnet(std::uint32_t id) {
        if (!subnets_.insert(id).second) return;
        const Family family = command_.config.family;
        for (const Json& host :
             hosts_of_file(command_.served, family, {.subnet_id = id, .limit = SIZE_MAX})) {
            elsewhere_[note(host)] = {host,
                                      "the client's reservation is in the configuration: change it "
                                      "there, with the operation-target 'memory'"};
        }
        for (HostTable* table : command_.tables) {
            if (!state_) return;
            state_ = for_each_stored_host(*table, family, id, [&](const HostRows& rows) {
                const Json host = host_to_json(rows, family);
                const ObjectKey key = note(host);
                if (table == command_.table) writable_[key] = rows;
                if (!writable_.contains(key))
                    elsewhere_.try_emplace(key, Found{host,
                                                      "the client's reservation is in a hosts "
                                                      "database that commands do not write"});
            });
        }
    }

    const HostCommand& command_;
    std::set<std::uint32_t> subnets_;
    std::map<ObjectKey, HostRows> writable_;
    std::map<ObjectKey, Found> elsewhere_;
    std::map<std::pair<std::uint32_t, Ip>, std::vector<ObjectKey>> holders_;
    Result<void> state_;
};

CommandAnswer apply_to_configuration(const CommandContext& context) {
    Arguments arguments(context.arguments);
    BulkPlan::check(arguments);
    if (const auto& wrong = arguments.wrong()) return *wrong;
    const bool in_database = context.config.follows_database;
    CommandAnswer outcome = run_change(context, in_database, [&](Workspace& workspace) {
        const Edit edit{context.row->name, context.arguments, context.config, workspace,
                        in_database};
        DraftReservations existing(edit);
        BulkPlan plan(context, existing);
        for (const auto& [key, entry] : plan.entries()) {
            if (!entry.changes()) continue;
            Json body = entry.after;
            if (!body.is_null()) body.erase("subnet-id");
            const auto done = body.is_null() ? edit.own().erase(key) : edit.own().put(key, body);
            if (!done) plan.refuse(entry, done.error().message);
        }
        CommandAnswer answer = plan.answer();
        if (!plan.has_errors()) answer.text = host_changed(edit, answer.text).text;
        return answer;
    });
    if (outcome.result == CommandResult::Done && context.config.asks_hosts_databases &&
        !arguments.list("reservations").empty()) {
        add_sentence(outcome,
                     "Warning: the hosts databases were not compared. These reservations override "
                     "theirs for the same clients, even blocks, and may repeat their addresses.");
    }
    return outcome;
}

CommandAnswer table_dry_run(const Config& config, const BulkPlan& plan,
                            const TableReservations& existing) {
    CommandAnswer answer = plan.answer();
    answer.text = "The dry run found no error.";
    Json& changes = answer.arguments["changes"] = Json::array();
    ChangeSummary summary;
    std::vector<std::string> mistakes;
    for (const auto& [key, entry] : plan.entries()) {
        if (!entry.changes()) continue;
        const bool stays = !entry.after.is_null();
        changes.push_back(host_change_json(config.family, existing.rows_of(key),
                                           stays ? &entry.wanted.rows : nullptr));
        const auto effect = entry.before.is_null() ? ObjectEffect::Added : ObjectEffect::Changed;
        ChangeCount& group =
            summary[{stays ? effect : ObjectEffect::Deleted, key.family, key.kind}];
        group = {group.count + 1, key.name};
        if (stays)
            std::ranges::move(likely_mistakes(config, entry.wanted.host),
                              std::back_inserter(mistakes));
    }
    answer.arguments["summary"] = summary_json(summary);
    add_mistakes(answer, std::move(mistakes));
    return answer;
}

CommandAnswer apply_to_table(const CommandContext& context) {
    const HostCommand command = host_command(context, context.config);
    Arguments arguments(context.arguments);
    check_target(command, arguments);
    BulkPlan::check(arguments);
    const bool is_dry = arguments.flag("dry-run", false);
    if (const auto& wrong = arguments.wrong()) return *wrong;
    TableReservations existing(command);
    const BulkPlan plan(context, existing);
    if (!existing.state()) return failed(existing.state().error().message);
    if (plan.has_errors()) return plan.answer();
    if (is_dry) return table_dry_run(context.config, plan, existing);

    std::vector<HostRows> removed;
    std::vector<Row> added;
    bool is_shared = false;
    for (const auto& [key, entry] : plan.entries()) {
        if (!entry.changes()) continue;
        if (const HostRows* old = existing.rows_of(key)) removed.push_back(*old);
        std::ranges::copy(entry.wanted.rows, std::back_inserter(added));
        is_shared = is_shared || entry.wanted.is_shared;
    }
    const auto done = command.table->exchange(context.config.family, removed, added, is_shared);
    if (!done) return failed(done.error().message + "; it is safe to send the command again");
    if (*done) return plan.answer();
    return {CommandResult::Conflict,
            "nothing was changed, because somebody has just changed one of these reservations: "
            "send the command again",
            nullptr};
}

constexpr auto kOfBulk = takes(
    "base-revision block comment deleted-reservations dry-run operation-target protect-leases "
    "reservations");
constexpr CommandRow kBulkInConfiguration{
    "reservation-bulk-apply",
    "adds, changes and deletes many reservations, or none of them",
    apply_to_configuration,
    CommandFamily::ByArguments,
    Role::Operator,
    RunsOn::ConfigThread,
    kOfBulk};
constexpr CommandRow kBulkReservations[] = {
    with_hosts_database<kBulkInConfiguration>(reviewed<apply_to_table>)};

}  // namespace

std::span<const CommandRow> bulk_reservation_rows() { return kBulkReservations; }

}  // namespace leasehold
