// The command that reads the audit trail.
#include <algorithm>
#include <charconv>

#include "base/text.h"
#include "control/arguments.h"
#include "control/command.h"
#include "control/reports/report_parts.h"
#include "events/audit_fields.h"
#include "store/access/audit_store.h"

namespace leasehold {
namespace {

constexpr std::size_t kAuditFilterMax = 255;
/// The filters have no index, and other commands wait for the search.
constexpr std::int64_t kAuditSearchedMax = 40'000;

/// from = time "-" id, of the last entry of the page before.
bool read_audit_position(std::string_view from, AuditQuery& query) {
    const auto read = [](std::string_view text, std::int64_t& number) {
        const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
        return error == std::errc() && end == text.data() + text.size();
    };
    const auto parts = split(from, '-');
    return parts.size() == 2 && read(parts[0], query.before.us) && read(parts[1], query.before_id);
}

AuditQuery audit_query_in(Arguments& arguments) {
    const auto filter = [&](const std::string& key) {
        std::string text = arguments.text(key, "");
        if (text.size() > kAuditFilterMax || !is_storable_text(text)) {
            arguments.complain("'" + key + "' must be a text of at most 255 bytes, without NUL");
        }
        return text;
    };
    // The trail shortens a long name, so the filter must do the same.
    const std::string user = storable_entry({.user = arguments.text("user", "")}).user;
    AuditQuery query{user, filter("action"), filter("outcome"), filter("contains")};
    constexpr std::string_view kOutcomes[] = {"", audit_outcome::kDone, audit_outcome::kFailed,
                                              audit_outcome::kRefused, audit_outcome::kUnfinished};
    if (std::ranges::count(kOutcomes, query.outcome) == 0) {
        arguments.complain("'outcome' must be done, failed, refused or unfinished");
    }
    query.since.us = seconds(arguments.number("since", 0)).us;
    if (arguments.has("until"))
        query.before.us = (seconds(arguments.number("until")) + seconds(1)).us;
    if (arguments.has("from") && !read_audit_position(arguments.text("from"), query)) {
        arguments.complain("'from' must be the 'next' of an earlier answer");
    }
    query.limit = limit_in(arguments, 100, 1000);
    return query;
}

CommandAnswer audit_log(const CommandContext& context) {
    const StoreAccess& access = context.store();
    if (access.stores.audit == nullptr) {
        return {CommandResult::Unsupported,
                "leases that live in memory have no audit trail: see the log", nullptr};
    }
    Arguments arguments(context.arguments);
    AuditQuery query = audit_query_in(arguments);
    if (arguments.wrong()) return *arguments.wrong();
    const std::size_t limit = query.limit++;  // one more entry tells whether a page follows
    access.topic.write_audit(access.stores);
    const auto oldest = access.stores.audit->time_back(query.before, kAuditSearchedMax);
    if (!oldest) return failed(oldest.error().message);
    const bool is_partial = *oldest > query.since;
    if (is_partial) query.since = *oldest;
    auto entries = access.stores.audit->entries(query);
    if (!entries) return failed(entries.error().message);

    Json json{{"entries", Json::array()}};
    if (is_partial) json["next"] = std::to_string(oldest->us) + "-0";
    if (entries->size() > limit) {
        entries->pop_back();
        json["next"] =
            std::to_string(entries->back().at.us) + "-" + std::to_string(entries->back().id);
    }
    for (const AuditEntry& entry : *entries) json["entries"].push_back(audit_fields(entry));
    CommandAnswer answer = found_some(entries->size(), "action", std::move(json));
    if (answer.arguments.contains("next")) {
        answer.result = CommandResult::Done;
        answer.text += " To search older entries, send 'next' as 'from'.";
    }
    return answer;
}

constexpr CommandRow kAuditCommands[] = {
    {"audit-log", "lists the cluster's audit trail, newest first", audit_log, CommandFamily::Any,
     Role::Admin, RunsOn::StoreThread, takes("user action outcome contains since until limit from"),
     kOnlyReads},
};

}  // namespace

std::span<const CommandRow> audit_command_rows() { return kAuditCommands; }

}  // namespace leasehold
