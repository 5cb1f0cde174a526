#include "control/edits/reservation_edits.h"

#include <algorithm>

#include "config/document/tree_json.h"
#include "config/document/value.h"
#include "control/edits/runner.h"
#include "control/host_arguments.h"
#include "control/host_json.h"
#include "control/kept_secrets.h"

namespace leasehold {
namespace {

struct SentHost {
    ObjectKey key;
    Json body;
};

Result<SentHost> sent_host(const Edit& edit, bool needs_subnet_id) {
    Arguments arguments(edit.arguments);
    const Json& sent = reservation_in(arguments, needs_subnet_id);
    if (arguments.wrong()) return fail(arguments.wrong()->text);
    Arguments fields(sent);
    const std::uint32_t id = fields.number("subnet-id", kGlobalReservations);
    if (fields.wrong()) return fail(fields.wrong()->text);
    if (id != kGlobalReservations) {
        const ObjectPtr subnet = edit.own().find(subnet_key(edit.family(), id));
        if (subnet == nullptr) return fail(no_subnet(id, edit.family()));
        const Json text = body_of(*subnet).value("subnet", Json());
        // The check of the whole change reports a malformed prefix.
        const auto prefix = network_of(text.is_string() ? text.get<std::string>() : "");
        const auto usable = prefix ? check_usable_addresses(sent, *prefix) : Result<void>();
        if (!usable) return std::unexpected(usable.error());
    }
    if (const auto fits = check_host_size(sent); !fits) return std::unexpected(fits.error());
    Json body = as_body(sent);
    body.erase("subnet-id");
    ObjectKey key = reservation_key(edit.family(), id, tree_of(body));
    return SentHost{std::move(key), std::move(body)};
}

CommandAnswer host_add(const Edit& edit) {
    const auto host = sent_host(edit, false);
    if (!host) return failed(host.error().message);
    const ObjectPtr old = edit.own().find(host->key);
    if (old != nullptr && !(edit.may_repeat() && body_of(*old) == host->body)) {
        return failed(duplicate_host(host->key.name.substr(host->key.name.find('/') + 1)));
    }
    const Json& sent = edit.arguments.at("reservation");
    return unless_failed(
        edit.own().put(host->key, host->body),
        host_changed(edit, host_added(sent) + remark_on_global(edit.config, sent)));
}

CommandAnswer host_update(const Edit& edit) {
    const auto host = sent_host(edit, true);
    if (!host) return failed(host.error().message);
    const ObjectPtr old = edit.own().find(host->key);
    if (old == nullptr) return failed("Host not updated (not found).");
    const auto body = with_stored_secrets(host->body, body_of(*old));
    if (!body) return failed(body.error().message);
    return unless_failed(edit.own().put(host->key, *body), host_changed(edit, "Host updated."));
}

CommandAnswer host_del(const Edit& edit) {
    Arguments arguments(edit.arguments);
    const HostSearch search = one_host(arguments, edit.family());
    if (arguments.wrong()) return *arguments.wrong();
    const OwnObjects own = edit.own();
    const ObjectKey named = reservation_key(edit.family(), *search.subnet_id,
                                            search.identifier.value_or(HostIdentifier()));
    std::vector<ObjectKey> found;
    if (search.address) {
        found = own.labelled(edit.family(), ObjectKind::Reservation,
                             address_label(*search.subnet_id, *search.address));
        if (const auto client = named_client(edit.arguments, edit.family(), *search.subnet_id))
            std::erase_if(found, [&](const ObjectKey& key) { return key != *client; });
    } else if (own.find(named) != nullptr) {
        found = {named};
    }
    if (found.empty()) return edit.nothing_to_delete(named, "Host not deleted (not found).");
    Result<void> done;
    for (const ObjectKey& key : found) {
        if (done) done = own.erase(key);
    }
    return unless_failed(done, host_changed(edit, "Host deleted."));
}

constexpr CommandRow kReservationEdits[] = {
    edit_row("reservation-add", "", host_add, CommandFamily::ByArguments, kSendsHost,
             Role::Operator),
    edit_row("reservation-update", "", host_update, CommandFamily::ByArguments, kSendsHost,
             Role::Operator),
    edit_row("reservation-del", "", host_del, CommandFamily::ByArguments, kDeletesHost,
             Role::Operator),
};

}  // namespace

CommandAnswer host_changed(const Edit& edit, std::string text) {
    if (!edit.in_database && text_at(edit.arguments, "operation-target") != "memory") {
        text +=
            " There is no hosts database, so the change lasts until the next reload: save it "
            "with config-write.";
    }
    return {CommandResult::Done, std::move(text), nullptr};
}

std::optional<ObjectKey> named_client(const Json& arguments, Family family,
                                      std::uint32_t subnet_id) {
    if (!arguments.contains("ip-address")) return std::nullopt;
    const auto key_of = [&](const std::string& type, const std::string& argument) {
        const std::string value = text_at(arguments, argument);
        if (type.empty() || value.empty()) return std::optional<ObjectKey>();
        return std::optional(reservation_key(family, subnet_id, tree_of(Json{{type, value}})));
    };
    auto key = key_of(text_at(arguments, "identifier-type"), "identifier");
    for (const char* type : {"circuit-id", "client-id", "duid", "flex-id", "hw-address"}) {
        if (!key) key = key_of(type, type);
    }
    return key;
}

std::string remark_on_global(const Config& config, const Json& reservation) {
    const auto ignores_it = [](const Subnet& subnet) { return !subnet.reservation_modes.global; };
    const bool is_ignored = reservation.value("subnet-id", Json(0)) == kGlobalReservations &&
                            !config.early_global_reservations && !config.subnets.empty() &&
                            std::ranges::all_of(config.subnets, ignores_it);
    return is_ignored ? " Global reservations do not count: reservations-global is true nowhere."
                      : "";
}

bool targets_configuration(const Json& arguments, const Config& config) {
    Arguments read(arguments);
    const std::string target = read.text("operation-target", "default");
    const bool is_open = target == "default" || target == "all";
    return !read.wrong() && (target == "memory" || (is_open && !config.asks_hosts_databases));
}

const CommandRow* reservation_edit_row(std::string_view name, const Json& arguments,
                                       const Config& config) {
    if (!targets_configuration(arguments, config)) return nullptr;
    const auto* const row = std::ranges::find(kReservationEdits, name, &CommandRow::name);
    return row == std::end(kReservationEdits) ? nullptr : row;
}

}  // namespace leasehold
