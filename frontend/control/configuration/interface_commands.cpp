// This host's network interfaces: interface-list, interface-redetect, interface-add.
#include <algorithm>

#include "control/command.h"
#include "control/configuration/edits.h"

namespace leasehold {
namespace {

CommandAnswer listed(const Result<std::vector<HostInterface>>& interfaces) {
    if (!interfaces) return failed(interfaces.error().message);
    Json all = Json::array();
    for (const HostInterface& one : *interfaces) {
        Json addresses = Json::array();
        for (const Ip& address : one.addresses) addresses.push_back(address.text());
        all.push_back({{"name", one.name},
                       {"index", one.index},
                       {"mac", one.mac},
                       {"type", one.hardware_type},
                       {"flag-loopback", one.loopback},
                       {"flag-up", one.up},
                       {"flag-running", one.running},
                       {"flag-multicast", one.multicast},
                       {"flag-broadcast", one.broadcast},
                       {"in-use", one.in_use},
                       {"addresses", std::move(addresses)}});
    }
    const std::string count = std::to_string(all.size());
    return {CommandResult::Done, count + " interfaces detected.", {{"interfaces", std::move(all)}}};
}

CommandAnswer interface_list(const CommandContext& context) {
    ControlledFrontend& frontend = context.frontend();
    return listed(frontend.interfaces(false));
}

CommandAnswer interface_redetect(const CommandContext& context) {
    ControlledFrontend& frontend = context.frontend();
    return listed(frontend.interfaces(true));
}

CommandAnswer interface_add(const CommandContext& context) {
    const Json& arguments = context.arguments;
    if (!arguments.is_object()) return failed("Missing mandatory 'arguments' parameter.");
    const auto names = arguments.find("interfaces");
    if (names == arguments.end()) {
        return failed("Missing mandatory 'interfaces' map parameter in 'arguments'.");
    }
    if (!names->is_array() || !std::ranges::all_of(*names, &Json::is_string)) {
        return failed("'interfaces' parameter must be a list of names");
    }
    const auto used = context.frontend().use(with_interfaces(*names, context.asked.configs));
    if (!used) return failed("Updating used interfaces failed: " + used.error().message);
    return {CommandResult::Done, "Interface configuration successfully updated.", nullptr};
}

constexpr CommandRow kInterfaceCommands[] = {
    {"interface-list", "lists this host's network interfaces", interface_list},
    {"interface-redetect", "looks for new interfaces at once, and lists all", interface_redetect,
     CommandFamily::Any, Role::Admin},
    {"interface-add", "serves `interfaces` too, until the file is read again", interface_add,
     CommandFamily::ByService, Role::Admin, RunsOn::ConfigThread, takes("interfaces")},
};

}  // namespace

std::span<const CommandRow> interface_command_rows() { return kInterfaceCommands; }

}  // namespace leasehold
