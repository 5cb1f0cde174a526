// Kea's host_cmds: the reservation- commands. They write to the first writable entry of
// hosts-databases, where every frontend sees the change at the client's next message.
// edits/reservation_edits.h takes over the writing commands that target the configuration.
#include <algorithm>

#include "base/text.h"
#include "codec/option_value.h"
#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "config/objects/mistakes.h"
#include "config/objects/names.h"
#include "control/arguments.h"
#include "control/command.h"
#include "control/configuration/change_review.h"
#include "control/edits/reservation_edits.h"
#include "control/effective_document.h"
#include "control/host_arguments.h"
#include "control/host_json.h"
#include "control/kept_secrets.h"
#include "control/stores/host_review.h"
#include "control/stores/host_search.h"
#include "domain/clients/hosts.h"

namespace leasehold {
namespace {

/// The most reservations in a page, or in the answer to a search.
constexpr std::size_t kHostsMax = 10'000;
/// Limits for one read of reservation-get-all. A single reservation may exceed the size.
constexpr std::size_t kHostsAtOnce = 250, kOctetsAtOnce = 512U << 10U;
/// Kea's limit for "source-index". It is raised if there are more databases.
constexpr std::size_t kSourceIndexMax = 10;

constexpr KnownArguments kHostKey{
    "identifier identifier-type ip-address operation-target subnet-id", kHostFields,
    "identifier identifier-type"};

bool is_in_file(const HostCommand& command, const HostSearch& search) {
    return !hosts_of_file(command.served, command.config.family, search).empty();
}

CommandAnswer hosts_found(std::size_t count, Family family) {
    return {count == 0 ? CommandResult::Empty : CommandResult::Done,
            std::to_string(count) + numbered(" IPv", family) + " host(s) found.", nullptr};
}

CommandAnswer list_hosts(const HostCommand& command, std::vector<Json> hosts) {
    CommandAnswer answer = hosts_found(hosts.size(), command.config.family);
    answer.arguments["hosts"] = std::move(hosts);
    return answer;
}

/// Call it only if nothing was found: a database may still hold reservations of a removed subnet.
bool names_unknown_subnet(const HostSearch& search, const Config& config) {
    const std::uint32_t subnet = search.subnet_id.value_or(kGlobalReservations);
    return subnet != kGlobalReservations && config.subnet(subnet) == nullptr;
}

CommandAnswer search_hosts(const HostCommand& command, Arguments& arguments, HostSearch search) {
    const HostTarget target = target_in(arguments);
    if (arguments.wrong()) return *arguments.wrong();
    search.limit = kHostsMax + 1;
    auto hosts = find_hosts(command, search, target);
    if (!hosts) return failed(hosts.error().message);
    if (hosts->empty() && !command.caller.is_limited() &&
        names_unknown_subnet(search, command.config)) {
        return failed(no_subnet(*search.subnet_id, command.config.family));
    }
    if (hosts->size() <= kHostsMax) return list_hosts(command, std::move(*hosts));
    return failed("an answer holds no more than " + std::to_string(kHostsMax) +
                  " reservations: ask for fewer at once, by reservation-get-page");
}

CommandAnswer get_host(const CommandContext& context) {
    const HostCommand command = host_command(context, context.config);
    Arguments arguments(context.arguments);
    const HostSearch search = one_host(arguments, command.config.family);
    const HostTarget target = target_in(arguments);
    if (arguments.wrong()) return *arguments.wrong();
    const auto hosts = find_hosts(command, search, target);
    if (!hosts) return failed(hosts.error().message);
    if (hosts->empty()) return {CommandResult::Empty, "Host not found.", nullptr};
    return {CommandResult::Done, "Host found.", hosts->front()};
}

/// A walk through the reservations of the file, and then through those of each database.
struct HostWalk {
    Configs served;  ///< a copy, because a long answer can outlast a reload
    Family family;
    std::vector<HostTable*> tables;
    HostSearch search;
    HostTarget target;
    Caller caller;
    std::uint32_t source = 0;  ///< 0 is the file, 1 the first database
    /// In the file, the number of reservations before the next page; else HostPage::next.
    std::uint64_t from = 0;

    /// Returns an empty page at the end.
    Result<std::vector<Json>> next_page() {
        std::vector<Json> page;
        if (source == 0 && target.file) {
            page = hosts_of_file(served, family, search, from);
            complete_hosts(page, *served.of(family));
            from = page.empty() ? 0 : from + page.size();
        }
        if (page.empty()) source = std::max(source, 1U);
        while (page.empty() && target.database && source <= tables.size()) {
            const auto stored = tables[source - 1]->page(family, search, from);
            if (!stored) return std::unexpected(stored.error());
            add_stored_hosts(*served.of(family), stored->hosts, page);
            from = stored->next;
            if (page.empty()) ++source;
            std::erase_if(page, [&](const Json& host) {
                return !may_see_host(caller, served, family, host);
            });
        }
        return page;
    }
};

class HostList final : public LongList {
  public:
    explicit HostList(HostWalk walk) : walk_(std::move(walk)) {}

    std::string_view name() const override { return "hosts"; }

    std::optional<CommandAnswer> read(const Stores&, const Take& take) override {
        const Config& config = *walk_.served.of(walk_.family);
        auto page = next_small_page();
        if (!page) return failed(page.error().message);
        for (Json& host : *page) take(std::move(host));
        count_ += page->size();
        if (!page->empty()) return std::nullopt;
        if (count_ == 0 && names_unknown_subnet(walk_.search, config)) {
            return failed(no_subnet(*walk_.search.subnet_id, config.family));
        }
        return hosts_found(count_, config.family);
    }

  private:
    /// A walk can pause only between pages, and a client that stalls would keep a whole page in
    /// memory. So a page that is too large is read again with fewer reservations.
    Result<std::vector<Json>> next_small_page() {
        for (;;) {
            HostWalk ahead = walk_;
            auto page = ahead.next_page();
            if (!page) return page;
            std::size_t size = 1;
            for (const Json& host : *page) size += to_text(host).size();
            const bool fits = size <= kOctetsAtOnce || page->size() == 1;
            if (fits) walk_ = std::move(ahead);
            // Aims at half the limit, so that a page is seldom read twice.
            walk_.search.limit =
                std::clamp<std::size_t>(page->size() * (kOctetsAtOnce / 2) / size, 1, kHostsAtOnce);
            if (fits) return page;
        }
    }

    HostWalk walk_;
    std::size_t count_ = 0;
};

CommandAnswer get_all_hosts(const CommandContext& context) {
    const HostCommand command = host_command(context, context.config);
    Arguments arguments(context.arguments);
    HostSearch search;
    search.subnet_id = arguments.number("subnet-id");
    search.limit = kHostsAtOnce;
    HostWalk walk{command.served, command.config.family, command.tables,
                  search,         target_in(arguments),  context.caller};
    if (arguments.wrong()) return *arguments.wrong();
    return {CommandResult::Done, "", nullptr, std::make_shared<HostList>(std::move(walk))};
}

CommandAnswer get_hosts_by_hostname(const CommandContext& context) {
    const HostCommand command = host_command(context, context.config);
    Arguments arguments(context.arguments);
    HostSearch search;
    search.hostname = lower_case(arguments.text("hostname"));
    if (search.hostname.empty()) arguments.complain("Empty hostname");
    if (arguments.has("subnet-id")) search.subnet_id = arguments.number("subnet-id");
    return search_hosts(command, arguments, search);
}

CommandAnswer get_hosts_by_id(const CommandContext& context) {
    const HostCommand command = host_command(context, context.config);
    Arguments arguments(context.arguments);
    HostSearch search;
    search.identifier = identifier_of_host(arguments);
    if (arguments.has("subnet-id")) search.subnet_id = arguments.number("subnet-id");
    return search_hosts(command, arguments, search);
}

CommandAnswer get_hosts_by_address(const CommandContext& context) {
    const HostCommand command = host_command(context, context.config);
    Arguments arguments(context.arguments);
    HostSearch search;
    search.address = arguments.address("ip-address", command.config.family);
    if (arguments.has("subnet-id")) search.subnet_id = arguments.number("subnet-id");
    return search_hosts(command, arguments, search);
}

CommandAnswer get_host_page(const CommandContext& context) {
    const HostCommand command = host_command(context, context.config);
    Arguments arguments(context.arguments);
    HostSearch search;
    search.limit = std::min<std::size_t>(arguments.number("limit"), kHostsMax);
    const std::uint64_t from = arguments.long_number("from");
    const std::uint32_t source = arguments.number("source-index", 0);
    if (arguments.has("subnet-id")) search.subnet_id = arguments.number("subnet-id");
    const HostTarget target = target_in(arguments);
    if (search.limit == 0) arguments.complain("'limit' parameter must not be 0.");
    if (const std::size_t most = std::max(kSourceIndexMax, command.tables.size()); source > most) {
        arguments.complain("'source-index' parameter must be from 0 to " + std::to_string(most) +
                           ": send the 'next' of the page before");
    }
    if (arguments.wrong()) return *arguments.wrong();
    HostWalk walk{command.served, command.config.family, command.tables, search,
                  target,         context.caller,        source,         from};
    auto page = walk.next_page();
    if (!page) return failed(page.error().message);
    const std::size_t count = page->size();
    if (count == 0 && source == 0 && from == 0 && names_unknown_subnet(search, command.config)) {
        return failed(no_subnet(*search.subnet_id, command.config.family));
    }
    CommandAnswer answer = list_hosts(command, std::move(*page));
    answer.arguments["count"] = count;
    if (count > 0) {
        answer.arguments["next"] = {{"source-index", walk.source}, {"from", walk.from}};
    }
    return answer;
}

/// The reason why the table would refuse the reservation, or an empty string. The table's unique
/// keys catch a writer that gets in after this check.
Result<std::string> find_duplicate(const HostCommand& command, const WantedHost& wanted,
                                   bool replaces) {
    const Reservation& host = wanted.host;
    const Family family = command.config.family;
    if (!replaces) {
        const auto own = command.table->find(family, {host.subnet_id, host.identifier});
        if (!own) return std::unexpected(own.error());
        if (!own->empty()) return duplicate_host(host.identifier.text());
    }
    if (wanted.is_shared) return "";
    for (const Ip& address : addresses_of(host)) {
        const auto others = command.table->find(family, {host.subnet_id, std::nullopt, address});
        if (!others) return std::unexpected(others.error());
        for (const HostRows& rows : *others) {
            const Json other = host_to_json(rows, family);
            const std::string type(name_of(host.identifier.type));
            if (option_from_hex(other.value(type, "")) != host.identifier.value) {
                return kDuplicateHost + ("a reservation of " + address.text()) +
                       " already exists for another client";
            }
        }
    }
    return "";
}

/// The answer after a failed write. If another frontend won a race, it reports the duplicate.
CommandAnswer not_written(const HostCommand& command, const WantedHost& wanted, bool replaces,
                          const Error& error) {
    const std::string why_not = find_duplicate(command, wanted, replaces).value_or("");
    return failed(why_not.empty() ? error.message : why_not);
}

/// Explains that the reservation is in the file, if it is. Otherwise it returns an empty string.
std::string remark_on_file(const HostCommand& command, const HostSearch& search) {
    if (!is_in_file(command, search)) return "";
    return " It is in the configuration: use the operation-target 'memory'.";
}

/// As in Kea, a conflict with the file does not prevent a write. The answer warns of it, because
/// two clients may then wait for one address.
std::string remark_on_addresses(const HostCommand& command, const WantedHost& wanted) {
    const std::uint32_t subnet_id = wanted.host.subnet_id;
    if (is_in_file(command, {subnet_id, wanted.host.identifier})) {
        return " The client's reservation in the configuration comes first: remove it there.";
    }
    if (wanted.is_shared) return "";
    for (const Ip& address : addresses_of(wanted.host)) {
        if (!is_in_file(command, {subnet_id, std::nullopt, address})) continue;
        return " The configuration reserves " + address.text() + " for another client, too.";
    }
    return "";
}

/// The answer to a dry run that has found no error. `before` and `wanted` are the
/// reservations that the command would delete and write.
CommandAnswer dry_run(const HostCommand& command, const std::vector<HostRows>& before,
                      const WantedHost* wanted) {
    const HostRows* after = wanted == nullptr ? nullptr : &wanted->rows;
    const Family family = command.config.family;
    Json changes = Json::array();
    for (const HostRows& rows : before) changes.push_back(host_change_json(family, &rows, after));
    if (before.empty()) changes.push_back(host_change_json(family, nullptr, after));
    CommandAnswer answer{
        CommandResult::Done, "The dry run found no error.", {{"changes", changes}}};
    if (wanted == nullptr) return answer;
    answer.text += remark_on_addresses(command, *wanted);
    add_mistakes(answer, likely_mistakes(command.config, wanted->host));
    return answer;
}

CommandAnswer add_host(const CommandContext& context) {
    const HostCommand command = host_command(context, context.config);
    Arguments arguments(context.arguments);
    check_target(command, arguments);
    const bool is_dry = arguments.flag("dry-run", false);
    const Json& reservation = reservation_in(arguments, false);
    if (arguments.wrong()) return *arguments.wrong();
    const auto host = wanted_host(reservation, command.served, command.config.family);
    if (!host) return failed(host.error().message);
    const auto why_not = find_duplicate(command, *host, false);
    if (!why_not || !why_not->empty()) return failed(why_not ? *why_not : why_not.error().message);
    const std::string remark = remark_on_global(command.config, reservation);
    if (is_dry) {
        CommandAnswer answer = dry_run(command, {}, &*host);
        answer.text += remark;
        return answer;
    }
    const auto done = command.table->add(command.config.family, host->rows, host->is_shared);
    if (!done) return not_written(command, *host, false, done.error());
    return {CommandResult::Done,
            host_added(reservation) + remark_on_addresses(command, *host) + remark, nullptr};
}

/// The reservations in the writable table that the search finds, and that the caller may see.
Result<std::vector<HostRows>> visible_rows(const HostCommand& command, const HostSearch& search) {
    const Family family = command.config.family;
    auto found = command.table->find(family, search);
    if (!found || !command.caller.is_limited()) return found;
    std::erase_if(*found, [&](const HostRows& rows) {
        return !may_see_host(command.caller, command.served, family, host_to_json(rows, family));
    });
    return found;
}

/// As wanted_host(), for a reservation that may repeat the hidden passwords of the stored one.
Result<WantedHost> updated_host(const HostCommand& command, const Json& reservation) {
    const Family family = command.config.family;
    auto host = wanted_host(reservation, command.served, family);
    if (!host || !has_hidden_secrets(reservation)) return host;
    const auto stored = visible_rows(command, {host->host.subnet_id, host->host.identifier});
    if (!stored) return std::unexpected(stored.error());
    return with_stored_secrets(reservation,
                               stored->empty() ? Json() : host_to_json(stored->front(), family))
        .and_then([&](const Json& whole) { return wanted_host(whole, command.served, family); });
}

CommandAnswer update_host(const CommandContext& context) {
    const HostCommand command = host_command(context, context.config);
    Arguments arguments(context.arguments);
    check_target(command, arguments);
    const bool is_dry = arguments.flag("dry-run", false);
    const Json& reservation = reservation_in(arguments, true);
    if (arguments.wrong()) return *arguments.wrong();
    const auto host = updated_host(command, reservation);
    if (!host) return failed(host.error().message);
    const auto why_not = find_duplicate(command, *host, true);
    if (!why_not || !why_not->empty()) return failed(why_not ? *why_not : why_not.error().message);
    const HostSearch own{host->host.subnet_id, host->host.identifier};
    const auto not_found = [&] {
        return failed("Host not updated (not found)." + remark_on_file(command, own));
    };
    if (is_dry || context.caller.is_limited()) {
        const auto before = visible_rows(command, own);
        if (!before) return failed(before.error().message);
        if (before->empty()) return not_found();
        if (is_dry) return dry_run(command, *before, &*host);
    }
    const auto done = command.table->replace(command.config.family, host->rows, host->is_shared);
    if (!done) return not_written(command, *host, true, done.error());
    if (!*done) return not_found();
    return {CommandResult::Done, "Host updated." + remark_on_addresses(command, *host), nullptr};
}

CommandAnswer delete_host(const CommandContext& context) {
    const HostCommand command = host_command(context, context.config);
    Arguments arguments(context.arguments);
    check_target(command, arguments);
    const bool is_dry = arguments.flag("dry-run", false);
    HostSearch search = one_host(arguments, command.config.family);
    if (arguments.wrong()) return *arguments.wrong();
    search.limit = kHostsMax;  // several clients may share an address
    auto found = visible_rows(command, search);
    if (!found) return failed(found.error().message);
    const Family family = command.config.family;
    if (const auto client = named_client(context.arguments, family, *search.subnet_id)) {
        std::erase_if(*found, [&](const HostRows& rows) {
            return reservation_key(family, *search.subnet_id,
                                   tree_of(host_to_json(rows, family))) != *client;
        });
    }
    if (is_dry && !found->empty()) return dry_run(command, *found, nullptr);
    bool deleted = false;
    for (const HostRows& rows : *found) {
        const auto gone = command.table->remove(family, rows);
        if (!gone) return failed(gone.error().message);
        deleted = deleted || *gone;
    }
    if (!deleted) {
        return {CommandResult::Empty,
                "Host not deleted (not found)." + remark_on_file(command, search), nullptr};
    }
    return {CommandResult::Done,
            is_in_file(command, search)
                ? "Host deleted. Its reservation in the configuration stays."
                : "Host deleted.",
            nullptr};
}

constexpr CommandRow writing_row(std::string_view name, std::string_view says,
                                 CommandAnswer (*run)(const CommandContext&),
                                 KnownArguments arguments) {
    CommandRow row{
        name,     says, run, CommandFamily::ByArguments, Role::Operator, RunsOn::StoreThread,
        arguments};
    row.variant = reservation_edit_row;
    return row;
}

constexpr CommandRow kReservationCommands[] = {
    // tidy: table
    writing_row("reservation-add", "adds a `reservation`", reviewed<add_host>, kSendsHost),
    writing_row("reservation-update", "replaces a `reservation`", reviewed<update_host>,
                kSendsHost),
    writing_row("reservation-del",
                "deletes a reservation, by `subnet-id` and an address or identifier",
                reviewed<delete_host>, kDeletesHost),
    {"reservation-get", "shows a reservation, by `subnet-id` and an address or identifier",
     get_host, CommandFamily::ByArguments, Role::ReadOnly, RunsOn::StoreThread, kHostKey},
    {"reservation-get-all", "lists the reservations of a subnet", get_all_hosts,
     CommandFamily::ByArguments, Role::ReadOnly, RunsOn::StoreThread,
     takes("operation-target subnet-id")},
    {"reservation-get-page",
     "lists up to `limit` reservations, and says where the next page begins", get_host_page,
     CommandFamily::ByArguments, Role::ReadOnly, RunsOn::StoreThread,
     takes("from limit operation-target source-index subnet-id")},
    {"reservation-get-by-hostname", "lists the reservations with a host name",
     get_hosts_by_hostname, CommandFamily::ByArguments, Role::ReadOnly, RunsOn::StoreThread,
     takes("hostname operation-target subnet-id", kHostFields)},
    {"reservation-get-by-id", "lists the reservations of a client", get_hosts_by_id,
     CommandFamily::ByArguments, Role::ReadOnly, RunsOn::StoreThread,
     takes("identifier identifier-type operation-target subnet-id", kHostFields)},
    {"reservation-get-by-address", "lists the reservations of an address", get_hosts_by_address,
     CommandFamily::ByArguments, Role::ReadOnly, RunsOn::StoreThread,
     takes("ip-address operation-target subnet-id", kHostFields)},
};

}  // namespace

std::span<const CommandRow> reservation_command_rows() { return kReservationCommands; }

}  // namespace leasehold
