// Kea's commands that change a shared network: network4-add, -del, -subnet-add and -subnet-del, and
// their DHCPv6 counterparts.
#include <algorithm>
#include <set>

#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "control/arguments.h"
#include "control/edits/runner.h"
#include "control/edits/subnet_edits.h"

namespace leasehold {
namespace {

Json network_summary(const std::string& name) {
    return {{"shared-networks", Json::array({Json{{"name", name}}})}};
}

/// Removes a list of maps from a body, and returns it.
Result<Json> take_maps(Json& body, const std::string& key) {
    Json list = body.value(key, Json::array());
    body.erase(key);
    const auto is_map = [](const Json& item) { return item.is_object(); };
    if (list.is_array() && std::all_of(list.begin(), list.end(), is_map)) return list;
    return fail(key + ": expected a list of maps");
}

/// A network's subnets may bring reservations, so that the answer of network4-get can be added.
Result<void> add_member(const Edit& edit, Json& subnet, const std::string& network) {
    const auto hosts = take_maps(subnet, "reservations");
    if (!hosts) return std::unexpected(hosts.error());
    if (const auto added = add_subnet(edit, subnet, network); !added) {
        return std::unexpected(added.error());
    }
    std::set<ObjectKey> seen;
    for (const Json& host : *hosts) {
        const ObjectKey key =
            reservation_key(edit.family(), subnet["id"].get<std::uint32_t>(), tree_of(host));
        if (!seen.insert(key).second) return fail(key.text() + " is listed twice");
        if (auto done = edit.own().put(key, host); !done) return done;
    }
    return {};
}

CommandAnswer network_add(const Edit& edit) {
    auto network = check_arguments(edit).and_then(
        [&] { return only_entry(edit, "shared-networks", "network"); });
    if (!network) return failed(network.error().message);
    const std::string name = text_at(*network, "name");
    if (name.empty()) return failed("a shared network needs a 'name'");
    auto subnets = take_maps(*network, numbered("subnet", edit.family()));
    if (!subnets) return failed(subnets.error().message);
    const ObjectKey key{edit.family(), ObjectKind::Network, name};
    const ObjectPtr old = edit.own().find(key);
    const auto duplicate = failed("duplicate network '" + name + "' found in the configuration");
    if (old != nullptr && !(edit.may_repeat() && body_of(*old) == *network)) return duplicate;
    Result<void> done = edit.own().put(key, *network);
    for (Json& subnet : *subnets) {
        if (done) done = add_member(edit, subnet, name);
    }
    return unless_failed(done, {CommandResult::Done,
                                "A new " + edit.protocol() + " shared network '" + name + "' added",
                                network_summary(name)});
}

CommandAnswer network_update(const Edit& edit) {
    const auto network = check_arguments(edit).and_then(
        [&] { return only_entry(edit, "shared-networks", "network"); });
    if (!network) return failed(network.error().message);
    if (network->contains(numbered("subnet", edit.family()))) {
        return failed("the network keeps its subnets: leave them out, and change them with " +
                      numbered("network", edit.family()) + "-subnet-add and -del");
    }
    const ObjectKey key{edit.family(), ObjectKind::Network, text_at(*network, "name")};
    if (edit.own().find(key) == nullptr) {
        return {CommandResult::Empty, "no shared network with name '" + key.name + "' found",
                nullptr};
    }
    return unless_failed(
        edit.own().put(key, *network),
        {CommandResult::Done, edit.protocol() + " shared network '" + key.name + "' updated",
         network_summary(key.name)});
}

Result<void> set_network(const Edit& edit, const ObjectKey& subnet, const std::string& network) {
    Json body = body_of(*edit.own().find(subnet));
    body.erase(kNetworkOfSubnet);
    if (!network.empty()) body[kNetworkOfSubnet] = network;
    return edit.own().put(subnet, body);
}

CommandAnswer network_del(const Edit& edit) {
    const auto deletes =
        check_arguments(edit).and_then([&] { return deletes_subnets(edit.arguments); });
    if (!deletes) return failed(deletes.error().message);
    Arguments arguments(edit.arguments);
    const ObjectKey key{edit.family(), ObjectKind::Network, arguments.text("name")};
    if (arguments.wrong()) return *arguments.wrong();
    const OwnObjects own = edit.own();
    if (own.find(key) == nullptr) {
        return edit.nothing_to_delete(key, "no shared network with name '" + key.name + "' found");
    }
    const std::string label = network_label(key.name);
    Result<void> done = own.erase(key);
    for (const ObjectKey& subnet : edit.workspace.labelled(key.family, ObjectKind::Subnet, label)) {
        if (done) done = own.check_tags(subnet);
    }
    for (const ObjectKey& subnet : own.labelled(key.family, ObjectKind::Subnet, label)) {
        if (done) done = *deletes ? own.erase(subnet) : set_network(edit, subnet, "");
    }
    return unless_failed(
        done, {CommandResult::Done, edit.protocol() + " shared network '" + key.name + "' deleted",
               network_summary(key.name)});
}

/// The arguments of the commands that add a subnet to a network or remove it.
struct NetworkMember {
    ObjectKey network, subnet;
    Json body;                    ///< of the subnet; null if this frontend has none with that id
    std::string missing_network;  ///< Kea's answer if the network does not exist; else empty

    std::string subnet_text(const Edit& edit) const {
        return edit.protocol() + " subnet " + prefix_text(body) + " (id " + subnet.name + ")";
    }
};

Result<NetworkMember> membership_in(const Edit& edit) {
    if (const auto valid = check_arguments(edit); !valid) return std::unexpected(valid.error());
    Arguments arguments(edit.arguments);
    const ObjectKey network{edit.family(), ObjectKind::Network, arguments.text("name")};
    const ObjectKey subnet = subnet_key(edit.family(), arguments.number("id"));
    if (arguments.wrong()) return fail(arguments.wrong()->text);
    const ObjectPtr found = edit.own().find(subnet);
    return NetworkMember{
        network, subnet, found == nullptr ? Json() : body_of(*found),
        edit.own().find(network) != nullptr
            ? ""
            : "no " + edit.protocol() + " shared network with name '" + network.name + "' found"};
}

CommandAnswer network_subnet_add(const Edit& edit) {
    const auto sent = membership_in(edit);
    if (!sent) return failed(sent.error().message);
    if (!sent->missing_network.empty()) {
        return {CommandResult::Empty, sent->missing_network, nullptr};
    }
    const std::string &id = sent->subnet.name, &name = sent->network.name;
    if (sent->body.is_null()) {
        return {CommandResult::Empty,
                "no " + edit.protocol() + " subnet with id '" + id + "' found", nullptr};
    }
    const std::string present = text_at(sent->body, kNetworkOfSubnet);
    if (present == name && !edit.may_repeat()) {
        return failed("attempted to add subnet with a duplicated subnet identifier " + id);
    }
    if (!present.empty() && present != name) {
        return failed("subnet " + id +
                      " being added to a shared network already belongs to a shared network");
    }
    return unless_failed(
        set_network(edit, sent->subnet, name),
        {CommandResult::Done,
         sent->subnet_text(edit) + " is now part of shared network '" + name + "'", nullptr});
}

CommandAnswer network_subnet_del(const Edit& edit) {
    const auto sent = membership_in(edit);
    if (!sent) return failed(sent.error().message);
    if (!sent->missing_network.empty()) {
        return edit.nothing_to_delete(sent->network, sent->missing_network);
    }
    const std::string& name = sent->network.name;
    if (text_at(sent->body, kNetworkOfSubnet) != name) {
        return edit.nothing_to_delete(
            sent->subnet, "The " + edit.protocol() + " subnet with id " + sent->subnet.name +
                              " is not part of the shared network with name '" + name + "' found");
    }
    return unless_failed(
        set_network(edit, sent->subnet, ""),
        {CommandResult::Done,
         sent->subnet_text(edit) + " is now removed from shared network '" + name + "'", nullptr});
}

constexpr auto kOfNetwork = takes("base-revision comment dry-run protect-leases shared-networks");
constexpr auto kOfNetworkName =
    takes("base-revision comment dry-run name protect-leases subnets-action");
constexpr auto kOfMembership = takes("base-revision comment dry-run id name protect-leases");
constexpr auto kAddsNetwork = "adds the network in the list `shared-networks`, with its subnets";
constexpr auto kUpdatesNetwork = "replaces the settings of the network in `shared-networks`";
constexpr auto kDeletesNetwork =
    "deletes the network `name`; its subnets stay unless `subnets-action` is `delete`";
constexpr auto kAddsMember = "puts the subnet `id` into the network `name`";
constexpr auto kRemovesMember = "takes the subnet `id` out of the network `name`";

constexpr CommandRow kNetworkEdits[] = {
    edit_row("network4-add", kAddsNetwork, network_add, CommandFamily::V4, kOfNetwork),
    edit_row("network6-add", kAddsNetwork, network_add, CommandFamily::V6, kOfNetwork),
    edit_row("network4-update", kUpdatesNetwork, network_update, CommandFamily::V4, kOfNetwork),
    edit_row("network6-update", kUpdatesNetwork, network_update, CommandFamily::V6, kOfNetwork),
    edit_row("network4-del", kDeletesNetwork, network_del, CommandFamily::V4, kOfNetworkName),
    edit_row("network6-del", kDeletesNetwork, network_del, CommandFamily::V6, kOfNetworkName),
    edit_row("network4-subnet-add", kAddsMember, network_subnet_add, CommandFamily::V4,
             kOfMembership),
    edit_row("network6-subnet-add", kAddsMember, network_subnet_add, CommandFamily::V6,
             kOfMembership),
    edit_row("network4-subnet-del", kRemovesMember, network_subnet_del, CommandFamily::V4,
             kOfMembership),
    edit_row("network6-subnet-del", kRemovesMember, network_subnet_del, CommandFamily::V6,
             kOfMembership),
};

}  // namespace

std::span<const CommandRow> network_edit_rows() { return kNetworkEdits; }

}  // namespace leasehold
