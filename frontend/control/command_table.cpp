#include "control/command_table.h"

#include <algorithm>
#include <new>
#include <vector>

#include "base/text.h"
#include "config/document/section.h"
#include "control/known_arguments.h"

namespace leasehold {
namespace {

CommandAnswer list_commands(const Caller& caller) {
    Json names = Json::array();
    for (const CommandRow& row : commands()) {
        if (!refusal(std::string(row.name), caller)) names.push_back(row.name);
    }
    return {CommandResult::Done, "", std::move(names)};
}

constexpr CommandRow kListCommands[] = {
    {"list-commands", "lists the commands that you may send", list_commands},
};

std::vector<CommandRow> all_rows() {
    std::vector<CommandRow> rows;
    for (const std::span<const CommandRow> part :
         {std::span<const CommandRow>(kListCommands), status_command_rows(), config_command_rows(),
          config_write_rows(), class_command_rows(), interface_command_rows(),
          select_command_rows(), service_command_rows(), statistic_command_rows(),
          sample_command_rows(), ha_command_rows(), subnet_command_rows(), lease_search_rows(),
          lease_change_rows(), reservation_command_rows()}) {
        rows.insert(rows.end(), part.begin(), part.end());
    }
    std::ranges::sort(rows, {}, &CommandRow::name);
    return rows;
}

/// So begin Kea's commands that change subnets, shared networks and classes. They are no rows, so
/// that list-commands does not promise them.
constexpr std::string_view kEditors[] = {"subnet4-",  "subnet6-", "network4-",
                                         "network6-", "class-",   "remote-"};

std::string_view name_of(Role role) { return kRoleNames[static_cast<std::size_t>(role)]; }

const CommandRow* find_row(const std::string& name) {
    const auto row = std::ranges::find(commands(), name, &CommandRow::name);
    return row == commands().end() ? nullptr : &*row;
}

/// A bulk of leases would fill the log. In ASCII, so that it can be cut anywhere.
std::string text_for_log(const Json& arguments) {
    constexpr std::size_t kSizeMax = 2000;
    if (arguments.is_null()) return "";
    const std::string text =
        " " + without_likely_secrets(arguments).dump(-1, ' ', true, Json::error_handler_t::replace);
    return text.size() <= kSizeMax ? text : text.substr(0, kSizeMax) + "...";
}

Asked asked(const Command& command, const Configs& served) {
    const std::string_view service =
        command.services.size() == 1 ? trimmed(command.services[0]) : "";
    if (service == "dhcp4" && served.v4 != nullptr) return {{served.v4, nullptr}};
    if (service == "dhcp6" && served.v6 != nullptr) return {{nullptr, served.v6}};
    return {served, command.is_for_agent};
}

}  // namespace

bool differs_by_service(const std::string& command) {
    const CommandRow* row = find_row(command);
    return row != nullptr && (std::holds_alternative<CommandRow::RunWithStore>(row->run) ||
                              std::holds_alternative<CommandRow::RunForService>(row->run));
}

CommandAnswer not_served(Family family) {
    return {CommandResult::Unsupported,
            numbered("this frontend does not serve DHCPv", family) + ".", nullptr};
}

std::span<const CommandRow> commands() {
    static const std::vector<CommandRow> kRows = all_rows();
    return kRows;
}

CommandAnswer not_supported(const std::string& name) {
    const bool edits = std::ranges::any_of(
        kEditors, [&](std::string_view prefix) { return name.starts_with(prefix); });
    return {CommandResult::Unsupported,
            "'" + name + "' command not supported." +
                (edits ? " Configurations are not kept in the database yet: change the file, or "
                         "send config-set."
                       : ""),
            nullptr};
}

std::optional<std::string> refusal(const std::string& command, const Caller& caller) {
    const AllowedCommands& allowed = caller.allowed;
    if (!allowed.empty() && std::ranges::find(allowed, command) == allowed.end()) return "";
    const CommandRow* row = find_row(command);
    if (row == nullptr || row->role <= caller.role) return std::nullopt;
    return "'" + command + "' needs the role " + std::string(name_of(row->role)) +
           ", and you have " + std::string(name_of(caller.role));
}

std::optional<CommandAnswer> run_command(const Command& command, const Caller& caller,
                                         ControlledFrontend& frontend, StoreAccess* access) {
    const CommandRow* row = find_row(command.name);
    if (row == nullptr) return not_supported(command.name);
    const auto* with_store = std::get_if<CommandRow::RunWithStore>(&row->run);
    if (with_store != nullptr && access == nullptr) return std::nullopt;
    CommandAnswer answer;
    // Of the JSON library: a mistake of ours in a command must not end the service of DHCP.
    try {
        if (std::string why = argument_fault(command.name, command.arguments); !why.empty()) {
            answer = failed(std::move(why));
        } else if (row->role > Role::ReadOnly && has_hidden_secrets(command.arguments)) {
            answer = failed("a password is hidden by '*****': ask for it as an admin, who sees it");
        } else if (why = refusal_for_service(command, frontend.configs()); !why.empty()) {
            answer = failed(std::move(why));
        } else if (const auto* for_service = std::get_if<CommandRow::RunForService>(&row->run)) {
            answer =
                (*for_service)(command.arguments, frontend, asked(command, frontend.configs()));
        } else if (with_store != nullptr) {
            answer = (*with_store)(command.arguments, frontend, *access);
        } else if (const auto* run = std::get_if<CommandRow::Run>(&row->run)) {
            answer = (*run)(command.arguments, frontend);
        } else {
            answer = std::get<CommandRow::RunForCaller>(row->run)(caller);
        }
        if (caller.role < Role::Admin)
            answer.arguments = without_secrets(std::move(answer.arguments));
    } catch (const Json::exception& error) {
        answer =
            failed("this is an error of Leasehold, please report it: " + std::string(error.what()));
    } catch (const std::bad_alloc&) {
        if (row->role == Role::ReadOnly) throw;
        answer = failed(
            "this frontend had too little memory to finish the command, which may have taken "
            "effect: check that, and raise the frontend's limit");
    }
    if (row->role > Role::ReadOnly) {
        frontend.log_command(command.name + text_for_log(command.arguments) + " by " + caller.name +
                             ": " + answer.text);
    }
    return answer;
}

}  // namespace leasehold
