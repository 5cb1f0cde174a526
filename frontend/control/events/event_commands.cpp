// The commands about subscribers: events-status, events-test and events-discard.
#include <algorithm>

#include "base/text.h"
#include "control/arguments.h"
#include "control/command.h"
#include "control/service/older_frontends.h"
#include "events/event_json.h"
#include "events/subscriptions.h"

namespace leasehold {
namespace {

/// Frontends write events since this version of the schema.
constexpr int kSchemaWithEvents = 14;

int family_number(Family family) { return family == Family::V4 ? 4 : 6; }

Json subscriber_json(const SubscriberStatus& status) {
    const auto whole = [](Duration length) { return length.us / seconds(1).us; };
    Json json{{"name", status.name},
              {"family", family_number(status.family)},
              {"delivery", status.frontend.empty() ? "once" : "everywhere"},
              {"holder", status.holder},
              {"backlog", status.backlog},
              {"backlog-age", whole(status.age)},
              {"dropped", status.dropped}};
    if (!status.frontend.empty()) json["frontend"] = status.frontend;
    if (status.unnamed_for >= kUnnamedAfter) json["abandoned-for"] = whole(status.unnamed_for);
    if (!status.is_own) return json;
    json["delivered"] = status.tally.delivered;
    json["failing"] = status.tally.is_failing;
    if (status.tally.error.empty()) return json;
    json["last-error"] = status.tally.error;
    json["last-error-age"] = whole(status.error_age);
    return json;
}

CommandAnswer events_status(const CommandContext& context) {
    Arguments arguments(context.arguments);
    const std::string name = arguments.text("name", "");
    if (arguments.wrong()) return *arguments.wrong();
    const EventsStatus status = context.frontend().status().events;
    if (!status.store_error.empty()) {
        return failed("the subscribers cannot be read: " + status.store_error);
    }
    Json subscribers = Json::array();
    for (const SubscriberStatus& one : status.subscribers) {
        if (context.asked.configs.of(one.family) == nullptr) continue;
        if (name.empty() || one.name == name) subscribers.push_back(subscriber_json(one));
    }
    const std::vector<std::string> older =
        frontends_before_schema(context.frontend(), kSchemaWithEvents);
    std::string text = counted(subscribers.size(), "subscriber") + " found.";
    if (!older.empty()) {
        text +=
            " Leases of the frontends in 'frontends-without-events' cause no events, because "
            "they run an older release: upgrade them.";
    }
    const CommandResult result = subscribers.empty() ? CommandResult::Empty : CommandResult::Done;
    return {result,
            std::move(text),
            {{"subscribers", std::move(subscribers)}, {"frontends-without-events", older}}};
}

/// The backlogs that the arguments `name` and `frontend` select, or the answer if there is none.
std::expected<std::vector<Subscription>, CommandAnswer> chosen_backlogs(
    const CommandContext& context) {
    Arguments arguments(context.arguments);
    const std::string name = arguments.text("name"), frontend = arguments.text("frontend", "");
    if (arguments.wrong()) return std::unexpected(*arguments.wrong());
    EventStore* const store = context.store().stores.events;
    auto rows = store->subscriptions();
    if (!rows) return std::unexpected(failed(rows.error().message));
    std::erase_if(*rows, [&](const Subscription& row) {
        return context.asked.configs.of(row.id.family) == nullptr ||
               configured_name_of(row.id) != name ||
               (!frontend.empty() && frontend_of(row.id) != frontend);
    });
    if (!rows->empty()) return std::move(*rows);
    return std::unexpected(CommandAnswer{CommandResult::Empty,
                                         "No subscriber '" + name + "' has a backlog" +
                                             (frontend.empty() ? "" : " on '" + frontend + "'") +
                                             ": events-status lists the subscribers.",
                                         nullptr});
}

Json backlog_json(const SubscriberId& id) {
    Json json{{"name", configured_name_of(id)}, {"family", family_number(id.family)}};
    if (!frontend_of(id).empty()) json["frontend"] = frontend_of(id);
    return json;
}

/// Its addresses are reserved for documentation (RFC 5737, RFC 3849, RFC 9542).
LeaseEvent made_up_event(Family family, DatabaseTime now, const Caller& caller) {
    const bool is_v4 = family == Family::V4;
    Lease lease;
    lease.kind = is_v4 ? LeaseKind::V4 : LeaseKind::Na;
    lease.address = *Ip::from_text(is_v4 ? "192.0.2.0" : "2001:db8::");
    lease.prefix_length = is_v4 ? 32 : 128;
    lease.hwaddr = {0x00, 0x00, 0x5e, 0x00, 0x53, 0x00};
    if (!is_v4) lease.client_id = {0x00, 0x03, 0x00, 0x01, 0x00, 0x00, 0x5e, 0x00, 0x53, 0x00};
    lease.hostname = "test.invalid";
    lease.expires_at = lease.changed_at = now;
    EventCause cause{.command = "events-test", .caller = caller.name};
    return {LeaseEventKind::Test,
            now,
            static_cast<std::uint64_t>(now.us),
            "",
            lease,
            std::make_shared<const EventCause>(std::move(cause))};
}

CommandAnswer events_test(const CommandContext& context) {
    const auto rows = chosen_backlogs(context);
    if (!rows) return rows.error();
    if (context.is_dry_run()) return dry_run_answer("queue " + counted(rows->size(), "test event"));
    EventStore& store = *context.store().stores.events;
    Json queued = Json::array();
    for (const Subscription& row : *rows) {
        const auto backlog = store.backlog(row.id);
        if (!backlog) return failed(backlog.error().message);
        const LeaseEvent event = made_up_event(row.id.family, backlog->now, context.caller);
        if (const auto added = store.add(row.id, event); !added) {
            return failed(added.error().message);
        }
        Json& entry = queued.emplace_back(backlog_json(row.id));
        entry["id"] = id_of(event);
        entry["backlog"] = backlog->events;
    }
    return {CommandResult::Done,
            counted(rows->size(), "test event") + " queued: events-status shows any failure.",
            {{"subscribers", std::move(queued)}}};
}

/// Deletes a piece at each step, so that other commands run while a long backlog is discarded.
class DiscardList final : public LongList {
  public:
    explicit DiscardList(std::vector<Subscription> rows) : rows_(std::move(rows)) {}

    std::string_view name() const override { return "subscribers"; }
    bool is_slow() const override { return true; }

    std::optional<CommandAnswer> read(const Stores& stores, const Take& take) override {
        if (const auto done = step(*stores.events, take); !done) {
            return failed("only " + counted(total_, "event") +
                          " could be discarded: " + done.error().message);
        }
        if (next_ < rows_.size()) return std::nullopt;
        return CommandAnswer{
            CommandResult::Done, counted(total_, "event") + " discarded.", {{"discarded", total_}}};
    }

  private:
    /// Events that come after the first step stay, so the command ends under any load.
    struct Progress {
        DatabaseTime begun;
        bool is_abandoned = false;
        std::uint64_t discarded = 0;
    };

    Result<void> begin(EventStore& store, Subscription row) {
        const auto backlog = store.backlog(row.id);
        if (!backlog) return std::unexpected(backlog.error());
        progress_ = {backlog->now, backlog->now - row.named_at >= kUnnamedAfter};
        if (!progress_->is_abandoned) return {};
        // The frontends stop writing for it now, and remove it when none can be writing any more.
        row.kinds = 0;
        row.kept_for = seconds(1);
        return store.subscribe(row);
    }

    Result<void> step(EventStore& store, const Take& take) {
        constexpr std::uint64_t kAnyNumber = std::uint64_t{1} << 40U;
        const Subscription& row = rows_[next_];
        if (!progress_) return begin(store, row);
        const auto count = store.drop(row.id, progress_->begun + Duration{1}, kAnyNumber);
        if (!count) return std::unexpected(count.error());
        progress_->discarded += *count;
        total_ += *count;
        if (*count > 0) return {};
        Json entry = backlog_json(row.id);
        entry["discarded"] = progress_->discarded;
        entry["unsubscribed"] = progress_->is_abandoned;
        take(std::move(entry));
        progress_.reset();
        ++next_;
        return {};
    }

    const std::vector<Subscription> rows_;
    std::size_t next_ = 0;
    std::optional<Progress> progress_;
    std::uint64_t total_ = 0;
};

CommandAnswer events_discard(const CommandContext& context) {
    auto rows = chosen_backlogs(context);
    if (!rows) return rows.error();
    if (context.is_dry_run()) {
        std::uint64_t events = 0;
        for (const Subscription& row : *rows) {
            const auto backlog = context.store().stores.events->backlog(row.id);
            if (!backlog) return failed(backlog.error().message);
            events += backlog->events;
        }
        return dry_run_answer("discard " + counted(events, "event"));
    }
    // The text goes only to the log.
    return {CommandResult::Done, "started", nullptr,
            std::make_shared<DiscardList>(std::move(*rows))};
}

constexpr CommandRow kEventCommands[] = {
    {"events-status", "shows each subscriber's backlog, its holder, and the last error",
     events_status, CommandFamily::ByService, Role::ReadOnly, RunsOn::CommandThread, takes("name")},
    {"events-test", "sends a made-up event to the subscriber `name`", events_test,
     CommandFamily::ByService, Role::Operator, RunsOn::StoreThread, takes("dry-run frontend name")},
    {"events-discard", "deletes the backlog of the subscriber `name`", events_discard,
     CommandFamily::ByService, Role::Admin, RunsOn::StoreThread, takes("dry-run frontend name")},
};

}  // namespace

std::span<const CommandRow> event_command_rows() { return kEventCommands; }

}  // namespace leasehold
