#include "control/devices/bulk_plan.h"

#include <algorithm>

#include "base/text.h"
#include "config/objects/names.h"
#include "control/edits/labels.h"
#include "control/kept_secrets.h"
#include "control/stores/host_search.h"
#include "control/subnet_rights.h"
#include "domain/clients/hosts.h"

namespace leasehold {

namespace {

constexpr auto kSentList = "reservations", kDeletedList = "deleted-reservations";

bool says_nothing(const Json& value) {
    const auto* text = value.get_ptr<const std::string*>();
    return text == nullptr ? value.empty() : text->empty() || *text == "0.0.0.0";
}

/// Sets or removes a key. It leaves a value alone that only has another spelling.
void set_field(Json& host, const std::string& key, const Json& value) {
    const Json old = host.value(key, Json());
    if (says_nothing(value)) {
        if (!says_nothing(old)) host.erase(key);
        return;
    }
    const std::vector<Prefix> addresses = reserved_device({{key, value}}).addresses;
    const bool is_same =
        addresses.size() == value.size() && addresses == reserved_device({{key, old}}).addresses;
    if (!is_same) host[key] = value;
}

/// A reservation with nothing but its identifier makes its client KNOWN, so one that was made only
/// to block it carries a mark. Returns false if such a reservation is no longer needed.
bool set_blocked(Json& host, bool blocks, bool is_new) {
    const Json mark{{"only-for-blocking", true}};
    const auto is_bare = [&] { return std::ranges::count(host, false, says_nothing) <= 2; };
    Json classes = host.value("client-classes", Json::array());
    if (!classes.is_array()) return true;  // the loader refuses it
    if (is_new && is_bare()) host["user-context"] = mark;
    if (blocks != reserved_device(host).is_blocked) {
        std::erase(classes.get_ref<Json::array_t&>(), Json(kBlockingClass));
        if (blocks) classes.push_back(kBlockingClass);
        set_field(host, "client-classes", classes);
    }
    if (blocks || host.value("user-context", Json()) != mark) return true;
    host.erase("user-context");
    return !is_bare();
}

bool may_reserve_all(const CommandContext& context, const Reservation& host) {
    if (!context.caller.is_limited()) return true;
    const Subnet& subnet = *context.config.subnet(host.subnet_id);
    const auto is_own = [&](const Prefix& one) {
        return one.first() == one.last()
                   ? may_take(context.caller, context.config, subnet, one.address)
                   : may_delegate(context.caller, context.config, subnet, one);
    };
    return host.address ? is_own({*host.address, 32}) : std::ranges::all_of(host.prefixes, is_own);
}

std::string client_in_key(const ObjectKey& key) { return key.name.substr(key.name.find('/') + 1); }

}  // namespace

void BulkPlan::check(Arguments& arguments) {
    arguments.flag("block", false);
    const std::size_t count =
        arguments.list(kSentList).size() + arguments.list(kDeletedList).size();
    if (count == 0 || count > kBulkEntriesMax) {
        arguments.complain("'reservations' and 'deleted-reservations' must have 1 to " +
                           std::to_string(kBulkEntriesMax) + " entries together");
    }
}

BulkPlan::BulkPlan(const CommandContext& context, ExistingReservations& existing)
    : context_(context), existing_(existing) {
    Arguments arguments(context.arguments);
    for (const char* list : {kDeletedList, kSentList}) {
        const Json& all = arguments.list(list);
        for (std::size_t position = 0; position < all.size(); ++position) {
            const auto added = add({list, position}, all[position]);
            if (!added) refuse({list, position}, added.error().message);
        }
    }
    check_addresses();
}

Result<void> BulkPlan::place_in_subnet(Json& sent) const {
    const Config& config = context_.config;
    const std::vector<Prefix> addresses = reserved_device(sent).addresses;
    if (!addresses.empty() && addresses.front().address.is_v4() != (config.family == Family::V4))
        return fail(
            "the address is of the other family: send one command for each, with its 'service'");
    if (!sent.contains("subnet-id")) {
        if (addresses.empty()) return fail("expected a valid address, or a 'subnet-id'");
        const Ip& address = addresses.front().address;
        const Subnet* subnet = config.subnet_of(address);
        if (subnet == nullptr || !may_use(context_.caller, config, *subnet))
            return fail(address.text() +
                        " is in none of your subnets: correct it, or add its subnet first");
        sent["subnet-id"] = subnet->id;
    }
    Arguments fields(sent);
    const std::uint32_t id = fields.number("subnet-id");
    if (const auto& wrong = fields.wrong()) return fail(wrong->text);
    if (may_use_id(context_.caller, config, id)) return {};
    return fail("you are limited to some subnets, and " + std::to_string(id) + " is none of them");
}

/// Fails if the frontends would not use this reservation, and so would go on serving the client.
Result<void> BulkPlan::check_block(const ReservedDevice& device) const {
    const Config& config = context_.config;
    const Subnet* subnet = config.subnet(device.subnet_id);
    const auto takes_global = [](const Subnet& one) { return one.reservation_modes.global; };
    if (device.subnet_id == kGlobalReservations && !config.early_global_reservations &&
        std::ranges::none_of(config.subnets, takes_global))
        return fail("no subnet uses global reservations: block the client in its subnet");
    if (std::ranges::count(config.host_identifiers, device.identifier.type) == 0)
        return fail(
            "host-reservation-identifiers lacks this type of identifier: block the client by "
            "another");
    if (subnet == nullptr) return {};
    if (!subnet->reservation_modes.in_subnet)
        return fail("reservations-in-subnet is off: block the client globally, or by a class");
    const SharedNetwork* network = config.network_of(*subnet);
    if (network == nullptr || !device.addresses.empty()) return {};
    for (const std::uint32_t id : network->subnet_ids) {
        const ReservedDevice other = reserved_device(
            existing_.find(id, reservation_key(config.family, id, device.identifier)).host);
        if (id != subnet->id && !other.addresses.empty() && !other.is_blocked)
            return fail(
                "the client's reservation in another subnet of the shared network comes first: "
                "block that one");
    }
    return {};
}

Result<void> BulkPlan::merge(Entry& entry, const Json& sent) const {
    const std::string type(name_of(reserved_device(sent).identifier.type));
    Json host = entry.before.is_null() ? Json{{type, sent.at(type)}} : entry.before;
    for (const auto& [key, value] : sent.items()) {
        if (key != type && key != "comment") set_field(host, key, value);
    }
    if (sent.contains("comment")) {
        const bool is_in_context = host.value("user-context", Json()).contains("comment");
        set_field(is_in_context ? host["user-context"] : host, "comment", sent["comment"]);
    }
    if (context_.arguments.contains("block")) {
        const bool blocks = context_.arguments["block"] == true;
        if (!set_blocked(host, blocks, entry.before.is_null())) return {};
        if (auto works = blocks ? check_block(reserved_device(host)) : Result<void>(); !works)
            return works;
    }
    auto whole = with_stored_secrets(std::move(host), entry.before);
    if (!whole) return std::unexpected(whole.error());
    entry.after = std::move(*whole);
    if (!entry.changes()) return {};
    auto wanted = wanted_host(entry.after, context_.served, context_.config.family);
    if (!wanted) return std::unexpected(wanted.error());
    entry.wanted = std::move(*wanted);
    if (may_reserve_all(context_, entry.wanted.host)) return {};
    return fail("you may reserve only addresses and prefixes that belong to your subnets alone");
}

Result<void> BulkPlan::add(Entry entry, Json sent) {
    if (!sent.is_object()) return fail("expected a reservation, which is a map");
    if (auto placed = place_in_subnet(sent); !placed) return placed;
    const ReservedDevice device = reserved_device(sent);
    if (device.identifier.value.empty())
        return fail(
            "expected a 'hw-address' such as 02:00:00:00:00:01, or a 'duid', 'client-id', "
            "'circuit-id' or 'flex-id'");
    const Family family = context_.config.family;
    const ObjectKey key = reservation_key(family, device.subnet_id, device.identifier);
    if (entries_.contains(key))
        return fail(device.identifier.text() + " is listed twice for this subnet: remove one");
    auto found = existing_.find(device.subnet_id, key);
    entry.before = std::move(found.host);
    if (!entry.before.is_null() &&
        !may_see_host(context_.caller, context_.served, family, entry.before))
        return fail("the client has a reservation that you may not change: ask an admin");
    if (entry.list == kSentList) {
        if (auto merged = merge(entry, sent); !merged) return merged;
    }
    if (entry.changes() && !found.why_fixed.empty()) return fail(found.why_fixed);
    entries_.emplace(key, std::move(entry));
    return {};
}

/// Only the end result counts, so two clients can swap their addresses.
void BulkPlan::check_addresses() {
    std::map<std::pair<std::uint32_t, Ip>, const ObjectKey*> taken;
    for (const auto& [key, entry] : entries_) {
        if (entry.wanted.is_shared) continue;
        const std::uint32_t subnet_id = entry.wanted.host.subnet_id;
        for (const Ip& address : addresses_of(entry.wanted.host)) {
            const ObjectKey* first = taken.try_emplace({subnet_id, address}, &key).first->second;
            if (first != &key) {
                const bool is_later = entry.position > entries_.at(*first).position;
                refuse(is_later ? entry : entries_.at(*first),
                       address.text() + " is also listed for " +
                           client_in_key(is_later ? *first : key));
            }
            for (const ObjectKey& holder : existing_.holders(subnet_id, address)) {
                const auto listed = entries_.find(holder);
                if (listed == entries_.end() || !listed->second.changes())
                    refuse(entry,
                           address.text() + " is already reserved for " + client_in_key(holder));
            }
        }
    }
}

void BulkPlan::refuse(const Entry& entry, const std::string& why) {
    errors_.try_emplace({entry.list, entry.position}, why);
}

CommandAnswer BulkPlan::answer() const {
    if (has_errors()) {
        Json listed = Json::array();
        for (const auto& [place, text] : errors_) {
            if (listed.size() == kBulkErrorsListedMax) break;
            listed.push_back({{"list", place.first}, {"position", place.second}, {"text", text}});
        }
        const auto& [place, text] = *errors_.begin();
        return {CommandResult::Error,
                "nothing was changed, because of " + counted(errors_.size(), "error") + ". " +
                    std::string(place.first) + "[" + std::to_string(place.second) + "]: " + text,
                {{"errors", std::move(listed)}, {"error-count", errors_.size()}}};
    }
    std::map<std::string, std::size_t> counts{
        {"added", 0}, {"changed", 0}, {"deleted", 0}, {"unchanged", 0}};
    for (const auto& [key, entry] : entries_) {
        const char* effect = entry.before.is_null() ? "added" : "changed";
        if (entry.after.is_null()) effect = "deleted";
        ++counts[entry.changes() ? effect : "unchanged"];
    }
    const auto phrase = [](const auto& count) {
        return std::to_string(count.second) + " " + count.first;
    };
    return {CommandResult::Done, "Reservations: " + join(counts, ", ", phrase) + ".", counts};
}

}  // namespace leasehold
