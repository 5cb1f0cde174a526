#include "control/requests/command_audit.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "config/document/secrets.h"
#include "domain/settings/process_settings.h"
#include "store/access/account.h"
#include "store/access/audited_session.h"

namespace leasehold {
namespace {

/// A password may have been sent under any misspelt name, or without one.
Json without_account_secrets(Json arguments) {
    constexpr std::string_view kShown[] = {"name",     "account",     "role",
                                           "lifetime", "all-subnets", kDryRun};
    if (!arguments.is_object()) return kHiddenSecret;
    for (auto& [key, value] : arguments.get_ref<Json::object_t&>()) {
        const bool is_known = std::ranges::count(kShown, key) > 0;
        // A token is too long for a name.
        const bool is_name = value.is_string() && check_account_name(value.get<std::string>());
        const bool is_plain = is_name || value.is_number() || value.is_boolean();
        const bool is_limit = (key == "subnets" || key == "shared-networks") && value.is_array();
        const bool is_signed_on_user = key == "signed-on-user" && value.is_string() &&
                                       !value.get<std::string>().starts_with(kTokenPrefix);
        if (!(is_known && is_plain) && !is_limit && !is_signed_on_user) value = kHiddenSecret;
    }
    return arguments;
}

struct RecordedArguments {
    std::string for_trail;  ///< in UTF-8, so that a search finds any letter
    std::string for_log;    ///< in ASCII, so that any cut is safe
};

/// Truncated, because a bulk of leases would fill the log.
RecordedArguments recorded_arguments(const CommandRow& row, const Json& arguments) {
    constexpr std::size_t kSizeMax = 2000;
    if (arguments.is_null()) return {};
    const Json masked = row.has(kAboutAccounts) ? without_account_secrets(arguments)
                                                : without_likely_secrets(arguments);
    const std::string text = masked.dump(-1, ' ', true, Json::error_handler_t::replace);
    return {storable_entry({.arguments = to_text(masked)}).arguments,
            text.size() <= kSizeMax ? text : text.substr(0, kSizeMax) + "..."};
}

AuditEntry command_entry(const CommandRow& row, const Command& command, const Caller& caller,
                         const RecordedArguments& arguments) {
    AuditEntry entry = audit_entry_of(caller, row.name);
    entry.service = join(command.services, ",");
    entry.arguments = arguments.for_trail;
    return entry;
}

/// The entry of a command that has begun. Without a result it is recorded as unfinished.
class OpenEntry {
  public:
    OpenEntry(AuditEntry entry, const FrontendBasics& frontend)
        : entry_(std::move(entry)), sink_(frontend.audit()), process_(frontend.configs().process) {
        sink_.begin(entry_);
    }
    OpenEntry(const OpenEntry&) = delete;
    ~OpenEntry() {
        (void)has_memory_for([this] { sink_.finish(std::move(entry_)); });
    }

    AuditScope scope() const { return {entry_, process_->lease_database}; }
    void set_result(const CommandAnswer& answer) {
        const bool is_done =
            answer.result == CommandResult::Done || answer.result == CommandResult::Empty;
        entry_.outcome = is_done ? audit_outcome::kDone : audit_outcome::kFailed;
        entry_.text = without_likely_secrets(answer.text).get<std::string>();
    }

  private:
    AuditEntry entry_;
    AuditSink& sink_;
    const std::shared_ptr<const ProcessSettings> process_;
};

/// For a command that does its work piece by piece, while its answer is sent.
class RecordedList final : public LongList {
  public:
    RecordedList(std::shared_ptr<LongList> list, std::unique_ptr<OpenEntry> entry)
        : list_(std::move(list)), entry_(std::move(entry)) {}

    std::string_view name() const override { return list_->name(); }
    bool is_slow() const override { return list_->is_slow(); }
    std::optional<CommandAnswer> read(const Stores& stores, const Take& take) override {
        const AuditScope scope = entry_->scope();
        auto answer = list_->read(stores, take);
        if (answer) entry_->set_result(*answer);
        return answer;
    }

  private:
    const std::shared_ptr<LongList> list_;
    const std::unique_ptr<OpenEntry> entry_;
};

}  // namespace

CommandAnswer run_recorded(const CommandRow& row, const Command& command, const Caller& caller,
                           const FrontendBasics& frontend,
                           const std::function<CommandAnswer()>& run) {
    const RecordedArguments arguments = recorded_arguments(row, command.arguments);
    auto entry =
        std::make_unique<OpenEntry>(command_entry(row, command, caller, arguments), frontend);
    const AuditScope scope = entry->scope();
    CommandAnswer answer = run();
    frontend.log_command(command.name + (arguments.for_log.empty() ? "" : " ") + arguments.for_log +
                         " by " + caller.name + ": " + answer.text);
    if (answer.list == nullptr) {
        entry->set_result(answer);
    } else {
        answer.list = std::make_shared<RecordedList>(std::move(answer.list), std::move(entry));
    }
    return answer;
}

void record_denial(const CommandRow* row, const Command& command, const Caller& caller,
                   const FrontendBasics& frontend, const std::string& why) {
    AuditEntry entry = row == nullptr ? audit_entry_of(caller, "request")
                                      : command_entry(*row, command, caller,
                                                      recorded_arguments(*row, command.arguments));
    entry.text = why.empty() ? "this socket takes only the commands of high availability" : why;
    frontend.audit().deny(Denial::Rights, std::move(entry));
}

}  // namespace leasehold
