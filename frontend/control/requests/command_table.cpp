#include "control/requests/command_table.h"

#include <algorithm>
#include <new>
#include <utility>
#include <vector>

#include "base/text.h"
#include "config/document/section.h"
#include "control/configuration/change_review.h"
#include "control/host_arguments.h"
#include "control/kept_secrets.h"
#include "control/requests/command_audit.h"
#include "control/requests/limited_commands.h"
#include "control/requests/monitoring_commands.h"

namespace leasehold {
namespace {

CommandAnswer list_commands(const CommandContext& context) {
    Json names = Json::array();
    for (const CommandRow& row : commands()) {
        if (row.has(kNeedsConfigControl) && !has_config_control(context.served)) continue;
        if (!refusal(&row, context.caller)) names.push_back(row.name);
    }
    return {CommandResult::Done, "", std::move(names)};
}

constexpr CommandRow kListCommands[] = {
    {"list-commands", "lists the commands that you may send", list_commands, CommandFamily::Any,
     Role::ReadOnly, RunsOn::CommandThread, takes(""), kForPartners},
};

std::vector<CommandRow> all_rows() {
    const std::pair<std::string_view, std::span<const CommandRow>> files[] = {
        {"The frontend", kListCommands},
        {"The frontend", status_command_rows()},
        {"The frontend", hook_command_rows()},
        {"The frontend", service_command_rows()},
        {"Configuration", config_command_rows()},
        {"Configuration", settings_command_rows()},
        {"Configuration", config_write_rows()},
        {"Subnets, classes and interfaces", interface_command_rows()},
        {"Subnets, classes and interfaces", subnet_command_rows()},
        {"Subnets, classes and interfaces", select_command_rows()},
        {"Subnets, classes and interfaces", class_command_rows()},
        {"Changing subnets and classes", subnet_edit_rows()},
        {"Changing subnets and classes", network_edit_rows()},
        {"Changing subnets and classes", class_edit_rows()},
        {"Changing subnets and classes", apply_command_rows()},
        {"Revisions", revision_command_rows()},
        {"Objects in the database", remote_command_rows()},
        {"High availability", ha_command_rows()},
        {"Leases", lease_search_rows()},
        {"Leases", lease_change_rows()},
        {"Pools, devices and the cluster's log", overview_command_rows()},
        {"Pools, devices and the cluster's log", pool_command_rows()},
        {"Pools, devices and the cluster's log", device_command_rows()},
        {"Pools, devices and the cluster's log", device_list_rows()},
        {"Pools, devices and the cluster's log", address_map_rows()},
        {"Pools, devices and the cluster's log", other_server_rows()},
        {"Pools, devices and the cluster's log", relay_rows()},
        {"DNS", dns_command_rows()},
        {"Events", event_command_rows()},
        {"Reservations", reservation_command_rows()},
        {"Reservations", next_reservation_rows()},
        {"Reservations", bulk_reservation_rows()},
        {"Statistics", statistic_command_rows()},
        {"Statistics", sample_command_rows()},
        {"Accounts and the audit trail", account_command_rows()},
        {"Accounts and the audit trail", audit_command_rows()},
    };
    std::vector<CommandRow> rows;
    for (const auto& [topic, rows_of_file] : files) {
        for (const CommandRow& row : rows_of_file) rows.emplace_back(row).topic = topic;
    }
    std::ranges::sort(rows, {}, &CommandRow::name);
    return rows;
}

Asked asked(const Command& command, const Configs& served) {
    const std::string_view service =
        command.services.size() == 1 ? trimmed(command.services[0]) : "";
    if (service == "dhcp4" && served.v4 != nullptr)
        return {.configs = served.only(Family::V4), .is_one_service = true};
    if (service == "dhcp6" && served.v6 != nullptr)
        return {.configs = served.only(Family::V6), .is_one_service = true};
    return {served, command.is_for_agent};
}

/// The family of CommandContext::config. It may be one that is not served.
Family family_of(const CommandRow& row, const Command& command, const Configs& served) {
    if (row.has(kPlaceholder)) return served.main_family();
    if (row.family == CommandFamily::V4) return Family::V4;
    if (row.family == CommandFamily::V6) return Family::V6;
    if (row.family != CommandFamily::ByArguments) return served.main_family();
    // Kea's clients name no service over a unix socket, so the addresses must decide there.
    const bool asks6 = command.services.empty() ? names_ipv6_address(command.arguments)
                                                : command.services.size() == 1 &&
                                                      trimmed(command.services[0]) == "dhcp6";
    return asks6 && served.v6 != nullptr ? Family::V6 : served.main_family();
}

/// A served family that a non-empty "service" leaves out.
std::optional<Family> unnamed_family(const Command& command, const Configs& served) {
    const auto names = [&](std::string_view service) {
        return std::ranges::any_of(command.services,
                                   [&](const std::string& one) { return trimmed(one) == service; });
    };
    if (command.services.empty() || names("")) return std::nullopt;
    for (const Family family : served.families()) {
        if (!names(numbered("dhcp", family))) return family;
    }
    return std::nullopt;
}

/// Adds a sentence to the answer that ends a long list.
class NotedList final : public LongList {
  public:
    NotedList(std::shared_ptr<LongList> list, std::string note)
        : list_(std::move(list)), note_(std::move(note)) {}

    std::string_view name() const override { return list_->name(); }
    bool is_slow() const override { return list_->is_slow(); }
    std::optional<CommandAnswer> read(const Stores& stores, const Take& take) override {
        auto answer = list_->read(stores, take);
        if (answer) add_sentence(*answer, note_);
        return answer;
    }

  private:
    std::shared_ptr<LongList> list_;
    std::string note_;
};

void name_ignored_arguments(const CommandRow& row, const Json& arguments, CommandAnswer& answer) {
    if (row.is_strict() || answer.result == CommandResult::Error) return;
    std::string note = ignored_arguments_note(row.arguments, arguments);
    if (note.empty()) return;
    if (answer.list == nullptr) return add_sentence(answer, note);
    answer.list = std::make_shared<NotedList>(std::move(answer.list), std::move(note));
}

/// Applies the row's checks, and then calls its function.
CommandAnswer check_and_run(const CommandRow& row, const Command& command, const Caller& caller,
                            ControlledFrontend& frontend, const StoreAccess* access) {
    const auto fault = row.is_strict() ? write_argument_fault : read_argument_fault;
    if (std::string why = fault(row.arguments, command.arguments); !why.empty()) {
        return failed(std::move(why));
    }
    if (row.writes() && !keeps_secrets(row.name) && has_hidden_secrets(command.arguments)) {
        return failed("a password is hidden by '*****': ask for it as an admin, who sees it");
    }
    const Configs served = frontend.configs();
    const Asked recipient = asked(command, served);
    const bool acts_on_all = row.family == CommandFamily::Whole ||
                             (row.has(kOnlyNamedFamilies) && !recipient.is_one_service);
    if (const auto other = unnamed_family(command, served); other && acts_on_all) {
        return failed("'" + command.name + "' would also act on " + numbered("DHCPv", *other) +
                      ", which 'service' does not name: name it, or leave out 'service'");
    }
    const Family family = family_of(row, command, served);
    if (served.of(family) == nullptr) {
        return {CommandResult::Unsupported,
                numbered("this frontend does not serve DHCPv", family) + ".", nullptr};
    }
    const bool uses_store = row.thread == RunsOn::StoreThread;
    CommandAnswer answer =
        row.run({command.arguments, caller, served, recipient, *served.of(family),
                 uses_store ? nullptr : &frontend, uses_store ? access : nullptr, &row});
    name_ignored_arguments(row, command.arguments, answer);
    return answer;
}

/// The JSON library throws if a command misuses a value. Such a bug must not stop DHCP.
CommandAnswer run_guarded(const CommandRow& row, const Command& command, const Caller& caller,
                          ControlledFrontend& frontend, const StoreAccess* access) {
    try {
        CommandAnswer answer = check_and_run(row, command, caller, frontend, access);
        // The only secret that a command about accounts shows is the caller's new token.
        if (caller.role < Role::Admin && !row.has(kAboutAccounts))
            answer.arguments = without_secrets(std::move(answer.arguments));
        return answer;
    } catch (const Json::exception& error) {
        return failed("this is an error of Leasehold, please report it: " +
                      std::string(error.what()));
    } catch (const std::bad_alloc&) {
        if (!row.writes()) throw;
        return failed(
            "this frontend had too little memory to finish the command, which may have taken "
            "effect: check that, and raise the frontend's limit");
    }
}

/// The rules of kAboutAccounts and kNeedsPassword. Empty if the caller meets them.
std::string_view unmet_account_rule(const CommandRow& row, const Caller& caller,
                                    const Json& arguments) {
    if (row.has(kNeedsPassword) && caller.account_id != 0 &&
        caller.method != AuthMethod::Password) {
        return "needs your current password, by basic authentication";
    }
    if (!row.has(kAboutAccounts) || caller.role == Role::Admin) return "";
    if (row.writes() && caller.method == AuthMethod::Token) {
        return "needs a password, a session or a token with the role admin";
    }
    const auto named = arguments.find("account");
    const bool is_own =
        !arguments.contains("signed-on-user") &&
        (named == arguments.end() || (caller.account_id != 0 && *named == caller.user));
    return is_own ? "" : "needs the role admin for another account than your own";
}

CommandAnswer not_supported(const std::string& name) {
    return {CommandResult::Unsupported, "'" + name + "' command not supported.", nullptr};
}

}  // namespace

std::span<const CommandRow> commands() {
    static const std::vector<CommandRow> kRows = all_rows();
    return kRows;
}

const CommandRow* find_command(std::string_view name) {
    const auto row = std::ranges::find(commands(), name, &CommandRow::name);
    return row == commands().end() ? nullptr : &*row;
}

const CommandRow* row_for(const Command& command, const Configs& served) {
    const CommandRow* row = find_command(command.name);
    if (row == nullptr || row->variant == nullptr) return row;
    std::vector<Family> families = served.families();
    if (command.services.size() < 2) families = {family_of(*row, command, served)};
    const CommandRow* variant = nullptr;
    for (const Family family : families) {
        variant = row->variant(row->name, command.arguments, *served.of(family));
        if (variant == nullptr) return row;
    }
    return variant;
}

std::optional<std::string> refusal(const CommandRow* row, const Caller& caller,
                                   const Json& arguments) {
    if (caller.is_restricted && (row == nullptr || !row->has(kForPartners))) return "";
    if (row == nullptr) return std::nullopt;
    if (caller.only_monitors && !is_for_monitors(row->name)) return kOnlyForMonitors;
    if (row->role <= caller.role) {
        if (caller.is_limited() && !can_be_limited(*row)) {
            return "'" + std::string(row->name) +
                   "' needs the rights for all subnets, and you are limited to some";
        }
        const std::string_view rule = unmet_account_rule(*row, caller, arguments);
        if (rule.empty()) return std::nullopt;
        return "'" + std::string(row->name) + "' " + std::string(rule);
    }
    return "'" + std::string(row->name) + "' needs the role " + std::string(name_of(row->role)) +
           ", and you have " + std::string(name_of(caller.role));
}

std::optional<CommandAnswer> run_command(const Command& command, const Caller& caller,
                                         ControlledFrontend& frontend, StoreAccess* access) {
    // A command that has reached the store thread stays there, for all of its services.
    const CommandRow* row =
        access == nullptr ? row_for(command, frontend.configs()) : find_command(command.name);
    if (row == nullptr) return not_supported(command.name);
    if (row->thread == RunsOn::StoreThread && access == nullptr) return std::nullopt;
    if (caller.is_limited()) {
        const Configs served = frontend.configs();
        const Family family = family_of(*row, command, served);
        if (auto why = foreign_subnet(*row, command.arguments, caller, served, family)) {
            record_denial(row, command, caller, frontend, *why);
            return failed(std::move(*why));
        }
    }
    const auto run = [&] { return run_guarded(*row, command, caller, frontend, access); };
    return row->writes() ? run_recorded(*row, command, caller, frontend, run) : run();
}

}  // namespace leasehold
