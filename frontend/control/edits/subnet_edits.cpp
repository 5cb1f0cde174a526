// Kea's commands that change a subnet: subnet4-add, -update, -delta-add, -delta-del and -del, and
// their DHCPv6 counterparts.
#include "control/edits/subnet_edits.h"

#include <algorithm>

#include "base/text.h"
#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "config/keywords/keywords.h"
#include "control/arguments.h"
#include "control/edits/delta.h"
#include "control/edits/runner.h"
#include "control/effective_document.h"

namespace leasehold {
namespace {

Result<Json> sent_subnet(const Edit& edit) {
    const std::string key = numbered("subnet", edit.family());
    return check_arguments(edit).and_then([&] { return only_entry(edit, key, "subnet"); });
}

/// Removes `shared-network-name`. Fails if it names another network than the present one.
Result<void> take_network(const Edit& edit, Json& subnet, const std::string& network) {
    const Json sent = subnet.value(kNetworkOfSubnet, Json(""));
    subnet.erase(kNetworkOfSubnet);
    if (sent == Json("") || sent == network) return {};
    return fail("must not specify 'shared-network-name' with '" + std::string(edit.command) +
                "'. Use '" + numbered("network", edit.family()) +
                "-subnet-add' to add a subnet to a shared network");
}

/// True if `sent` lists the subnet's present reservations, as subnet4-get shows them.
bool are_present_reservations(const Edit& edit, std::uint32_t id, const Json& sent) {
    if (!sent.is_array()) return false;
    ConfigObjects present;
    const ConfigObjects* const sources[] = {&edit.workspace.of_file(), &edit.workspace.objects()};
    for (const ConfigObjects* source : sources) {
        for (const auto& one :
             objects_of(*source, edit.family(), ObjectKind::Reservation, reservations_prefix(id))) {
            if (ObjectPtr used = edit.own().find(one.first)) present[one.first] = std::move(used);
        }
    }
    if (present.size() != sent.size()) return false;
    std::vector<Json> written;
    written.reserve(sent.size());
    for (const Json& host : sent) {
        const auto entry = present.extract(reservation_key(edit.family(), id, tree_of(host)));
        if (entry.empty()) return false;
        written.push_back(body_of(*entry.mapped()));
    }
    if (std::equal(written.begin(), written.end(), sent.begin())) return true;
    complete_hosts(written, edit.config);
    return std::equal(written.begin(), written.end(), sent.begin());
}

Result<void> take_reservations(const Edit& edit, Json& subnet, std::uint32_t id) {
    const auto sent = subnet.find("reservations");
    if (sent == subnet.end()) return {};
    if (id == 0 ? *sent != Json::array() : !are_present_reservations(edit, id, *sent)) {
        return fail("must not specify host reservations with '" + std::string(edit.command) +
                    "'. Use 'reservation-add' to add a reservation to a subnet");
    }
    subnet.erase(sent);
    return {};
}

CommandAnswer subnet_add(const Edit& edit) {
    auto subnet = sent_subnet(edit);
    if (!subnet) return failed(subnet.error().message);
    const auto added = take_reservations(edit, *subnet, 0)
                           .and_then([&] { return take_network(edit, *subnet, ""); })
                           .and_then([&] { return add_subnet(edit, *subnet, ""); });
    if (!added) return failed(added.error().message);
    return {CommandResult::Done, edit.protocol() + " subnet added", subnet_summary(*subnet)};
}

/// The loader never sees the delta of a deletion, so a misspelling would go unnoticed.
Result<void> check_removal(const Json& delta, Scope scope) {
    for (const auto& [key, value] : delta.get_ref<const Json::object_t&>()) {
        if (key == "user-context" || key == "comment") continue;
        const Keyword* keyword = find_keyword(scope, key);
        if (keyword == nullptr) {
            return fail("'" + key + "' is not a keyword of " + std::string(name_of(scope)));
        }
        const bool has_maps = keyword->type == ValueType::MapList;
        if (value.is_array() != (has_maps || keyword->type == ValueType::TextList)) {
            return fail(key + ": expected " + expected(*keyword));
        }
        if (!has_maps) continue;
        for (const Json& item : value) {
            if (!item.is_object()) return fail(key + ": expected " + expected(*keyword));
            if (key == "pools" || key == "pd-pools") {
                const auto label = key == "pools" ? pool_label(item) : pd_pool_label(item);
                if (!label) return std::unexpected(label.error());
            }
            if (key == "pd-pools" && !item.contains("delegated-len")) {
                return fail("pd-pools: a pool of prefixes needs 'delegated-len'");
            }
            if (auto inner = check_removal(item, keyword->inside); !inner) return inner;
        }
    }
    return {};
}

enum class SubnetUpdate : std::uint8_t { Replace, Extend, Reduce };

const OptionObjectNames& own_option_names(const Edit& edit) {
    return edit.workspace.option_names(edit.family(), edit.config.server_tag);
}

/// The pools that a removal names, but the subnet does not have.
using MissingPools = std::vector<std::string>;

Result<MissingPools> apply_delta(const Edit& edit, SubnetUpdate update, OpenBody& body, Json sent) {
    sent.erase("id");
    if (update == SubnetUpdate::Extend) {
        body.add(sent, own_option_names(edit));
        return {};
    }
    sent.erase("subnet");
    return check_removal(sent, edit.family() == Family::V4 ? Scope::Subnet4 : Scope::Subnet6)
        .transform([&] { return body.remove(sent, own_option_names(edit)); });
}

/// Turns the present body into the new one.
Result<MissingPools> update_body(const Edit& edit, SubnetUpdate update, Json& body, Json sent) {
    if (update != SubnetUpdate::Replace) {
        OpenBody open(std::exchange(body, Json()));
        auto missing = apply_delta(edit, update, open, std::move(sent));
        body = open.whole();
        return missing;
    }
    if (body.contains(kNetworkOfSubnet)) sent[kNetworkOfSubnet] = body[kNetworkOfSubnet];
    body = std::move(sent);
    return {};
}

CommandAnswer subnet_updated(const Edit& edit, const Json& body, const MissingPools& missing) {
    std::string text = edit.protocol() + " subnet updated";
    if (!missing.empty()) text += ". No such pool exists: " + join(missing, ", ") + ".";
    return {CommandResult::Done, std::move(text), subnet_summary(body)};
}

/// The subnet, if the delta is one of a list and can leave it open. nullptr: it cannot.
OpenBody* open_for_delta(const Edit& edit, const ObjectKey& key, const Json& sent) {
    const ObjectPtr stored = edit.workspace.find(key);
    if (!edit.in_list || stored == nullptr || !stored->serves(edit.config.server_tag)) {
        return nullptr;
    }
    OpenBody& body = edit.workspace.open_subnet(key);
    const bool keeps_prefix =
        !sent.contains("subnet") || prefix_label(sent) == prefix_label(body.settings());
    return keeps_prefix ? &body : nullptr;
}

template <SubnetUpdate update>
CommandAnswer subnet_update(const Edit& edit) {
    auto sent = sent_subnet(edit);
    const auto id = sent.and_then(id_of_subnet);
    if (!id) return failed(id.error().message);
    if (*id == 0) {
        return failed("must specify subnet id with '" + std::string(edit.command) + "' command.");
    }
    const ObjectKey key = subnet_key(edit.family(), *id);
    const auto take_extras = [&](const Json& present) {
        return take_reservations(edit, *sent, *id).and_then([&] {
            return take_network(edit, *sent, text_at(present, kNetworkOfSubnet));
        });
    };
    OpenBody* open = update == SubnetUpdate::Replace ? nullptr : open_for_delta(edit, key, *sent);
    if (open != nullptr) {
        const auto done = take_extras(open->settings()).and_then([&] {
            return apply_delta(edit, update, *open, std::move(*sent));
        });
        return done ? subnet_updated(edit, open->settings(), *done) : failed(done.error().message);
    }
    edit.workspace.close_subnet(key);
    const ObjectPtr old = edit.own().find(key);
    if (old == nullptr) {
        return unless_failed(edit.own().check_tags(key),
                             failed("Can't find subnet '" + key.name + "' to update"));
    }
    Json body = body_of(*old);
    const std::string prefix = prefix_label(body);
    const auto done = take_extras(body).and_then(
        [&] { return update_body(edit, update, body, std::move(*sent)); });
    if (!done) return failed(done.error().message);
    // The loader would not notice a subnet of the file, because the stored one replaces it.
    if (prefix_label(body) != prefix &&
        !edit.own().labelled(edit.family(), ObjectKind::Subnet, prefix_label(body)).empty()) {
        return failed("subnet with the prefix of '" + prefix_text(body) + "' already exists");
    }
    return unless_failed(edit.own().put(key, body), subnet_updated(edit, body, *done));
}

CommandAnswer subnet_del(const Edit& edit) {
    if (const auto valid = check_arguments(edit); !valid) return failed(valid.error().message);
    Arguments arguments(edit.arguments);
    const ObjectKey key = subnet_key(edit.family(), arguments.number("id"));
    if (arguments.wrong()) return *arguments.wrong();
    const ObjectPtr old = edit.own().find(key);
    if (old == nullptr) {
        return edit.nothing_to_delete(key, "no subnet with id " + key.name + " found");
    }
    const Json body = body_of(*old);
    return unless_failed(edit.own().erase(key), {CommandResult::Done,
                                                 edit.protocol() + " subnet " + prefix_text(body) +
                                                     " (id " + key.name + ") deleted",
                                                 subnet_summary(body)});
}

constexpr auto kOfSubnet4 = takes("base-revision comment dry-run protect-leases subnet4");
constexpr auto kOfSubnet6 = takes("base-revision comment dry-run protect-leases subnet6");
constexpr auto kOfSubnetId = takes("base-revision comment dry-run id protect-leases");

constexpr CommandRow kSubnetEdits[] = {
    edit_row("subnet4-add", "adds the subnet in the list `subnet4`", subnet_add, CommandFamily::V4,
             kOfSubnet4),
    edit_row("subnet6-add", "adds the subnet in the list `subnet6`", subnet_add, CommandFamily::V6,
             kOfSubnet6),
    edit_row("subnet4-update", "replaces a subnet, and keeps its reservations",
             subnet_update<SubnetUpdate::Replace>, CommandFamily::V4, kOfSubnet4),
    edit_row("subnet6-update", "replaces a subnet, and keeps its reservations",
             subnet_update<SubnetUpdate::Replace>, CommandFamily::V6, kOfSubnet6),
    edit_row("subnet4-delta-add", "adds or changes settings, pools and options of a subnet",
             subnet_update<SubnetUpdate::Extend>, CommandFamily::V4, kOfSubnet4),
    edit_row("subnet6-delta-add", "adds or changes settings, pools and options of a subnet",
             subnet_update<SubnetUpdate::Extend>, CommandFamily::V6, kOfSubnet6),
    edit_row("subnet4-delta-del", "removes settings, pools and options from a subnet",
             subnet_update<SubnetUpdate::Reduce>, CommandFamily::V4, kOfSubnet4),
    edit_row("subnet6-delta-del", "removes settings, pools and options from a subnet",
             subnet_update<SubnetUpdate::Reduce>, CommandFamily::V6, kOfSubnet6),
    edit_row("subnet4-del",
             "deletes the subnet `id` with its reservations, except those in a hosts database",
             subnet_del, CommandFamily::V4, kOfSubnetId),
    edit_row("subnet6-del",
             "deletes the subnet `id` with its reservations, except those in a hosts database",
             subnet_del, CommandFamily::V6, kOfSubnetId),
};

}  // namespace

Result<std::uint32_t> id_of_subnet(const Json& subnet) {
    Arguments fields(subnet);
    const std::uint32_t id = fields.number("id", 0);
    if (fields.wrong()) return fail(fields.wrong()->text);
    return id;
}

Result<ObjectKey> add_subnet(const Edit& edit, Json& subnet, const std::string& network) {
    const auto sent_id = id_of_subnet(subnet);
    if (!sent_id) return std::unexpected(sent_id.error());
    const OwnObjects own = edit.own();
    const auto same_prefix = own.labelled(edit.family(), ObjectKind::Subnet, prefix_label(subnet));
    if (!network.empty()) subnet[kNetworkOfSubnet] = network;
    if (edit.may_repeat() && !same_prefix.empty()) {
        Json present = body_of(*own.find(same_prefix.front())), repeated = subnet;
        if (*sent_id == 0) repeated["id"] = present["id"];
        // A later command may have put the subnet into a network.
        if (network.empty()) present.erase(kNetworkOfSubnet);
        if (repeated == present) {
            subnet = std::move(repeated);
            return same_prefix.front();
        }
    }
    const std::uint32_t id =
        *sent_id != 0 ? *sent_id : edit.workspace.free_subnet_id(edit.family());
    const ObjectKey key = subnet_key(edit.family(), id);
    if (own.find(key) != nullptr) {
        return fail("ID of the new " + edit.protocol() + " subnet '" + key.name +
                    "' is already in use");
    }
    if (!same_prefix.empty()) {
        return fail("subnet with the prefix of '" + prefix_text(subnet) + "' already exists");
    }
    subnet["id"] = id;
    return own.put(key, subnet).transform([&] { return key; });
}

Json subnet_summary(const Json& subnet) {
    const Json entry{{"id", subnet.value("id", Json())}, {"subnet", prefix_text(subnet)}};
    return {{"subnets", Json::array({entry})}};
}

Result<bool> deletes_subnets(const Json& arguments) {
    const Json action = arguments.value("subnets-action", Json("keep"));
    if (action == "keep" || action == "delete") return action == "delete";
    return fail("Invalid value for subnets-action parameter: " +
                (action.is_string() ? action.get<std::string>() : to_text(action)) +
                ", Supported values: 'keep' and 'delete'.");
}

std::span<const CommandRow> subnet_edit_rows() { return kSubnetEdits; }

}  // namespace leasehold
