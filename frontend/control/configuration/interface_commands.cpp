// This host's network interfaces: interface-list, interface-redetect, interface-add and
// interface-set.
#include <algorithm>

#include "config/document/section.h"
#include "config/remembered_interfaces.h"
#include "config/written.h"
#include "control/arguments.h"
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
        Json networks = Json::array();
        for (const Prefix& network : one.networks) networks.push_back(network.text());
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
                       {"addresses", std::move(addresses)},
                       {"networks", std::move(networks)}});
    }
    const std::string count = std::to_string(all.size());
    return {CommandResult::Done, count + " interfaces detected.", {{"interfaces", std::move(all)}}};
}

CommandAnswer interface_list(const CommandContext& context) {
    ControlledFrontend& frontend = context.frontend();
    return listed(frontend.interfaces(false));
}

CommandAnswer interface_redetect(const CommandContext& context) {
    if (context.is_dry_run())
        return dry_run_answer("look for new interfaces, and serve the configured ones");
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
    ConfigTree tree = with_interfaces(*names, context.asked.configs);
    if (context.is_dry_run()) {
        const auto valid = context.frontend().check(std::move(tree));
        return valid ? dry_run_answer("serve " + to_text(*names) + " too")
                     : failed(valid.error().message);
    }
    const auto used = context.frontend().use(std::move(tree));
    if (!used) return failed("Updating used interfaces failed: " + used.error().message);
    return {CommandResult::Done, "Interface configuration successfully updated.", nullptr};
}

bool can_serve(std::span<const HostInterface> present, const std::string& name, Family family) {
    const auto found = std::ranges::find(present, name, &HostInterface::name);
    return found != present.end() && found->up &&
           std::ranges::count(found->addresses, family == Family::V4, &Ip::is_v4) > 0;
}

CommandAnswer interface_set(const CommandContext& context) {
    ControlledFrontend& frontend = context.frontend();
    const Family family = context.asked.configs.main_family();
    Arguments arguments(context.arguments);
    const Json& names = arguments.list("interfaces");
    if (!arguments.has("interfaces")) arguments.complain("expected 'interfaces', a list of names");
    if (const auto& wrong = arguments.wrong()) return *wrong;
    if (!remembers_interfaces(*context.served.written->section(family).node)) {
        return failed(
            "this frontend takes its interfaces only from its file: edit interfaces-config there, "
            "or set 'remember-interfaces: true' in it");
    }
    const auto present = frontend.interfaces(false);
    if (!present) return failed(present.error().message);
    const std::string file = frontend.interfaces_file(family);
    const std::string before = frontend.read_file(file).value_or("");
    const std::vector<std::string> kept = interfaces_in(before);
    std::string lines;
    std::string text = context.is_dry_run() ? dry_run_answer("save the interfaces in " + file).text
                                            : "The interfaces are saved in " + file + ".";
    for (const Json& entry : names) {
        const std::string name = entry.is_string() ? entry.get<std::string>() : "";
        if (std::ranges::count(*present, name, &HostInterface::name) == 0 &&
            std::ranges::count(kept, name) == 0) {
            return failed("this host has no interface " + to_text(entry) + ": see interface-list");
        }
        lines += name + "\n";
        if (!can_serve(*present, name, family)) {
            text += " Warning: " + to_text(entry) + " is served only once it is up and has an " +
                    numbered("IPv", family) + " address.";
        }
    }
    if (context.is_dry_run()) return {CommandResult::Done, text, nullptr};
    if (const auto saved = frontend.write_file(file, lines); !saved)
        return failed(saved.error().message);
    const auto used = frontend.use(with_interfaces(Json::array(), context.served.only(family)));
    if (used) return {CommandResult::Done, text, nullptr};
    const auto restored = frontend.write_file(file, before);
    return failed(used.error().message + (restored ? "" : "; " + restored.error().message));
}

constexpr CommandRow kInterfaceCommands[] = {
    {"interface-list", "lists this host's network interfaces", interface_list},
    {"interface-redetect", "looks for new interfaces at once, and lists all", interface_redetect,
     CommandFamily::Any, Role::Admin, RunsOn::CommandThread, takes("dry-run")},
    {"interface-add", "serves `interfaces` too, until the file is read again", interface_add,
     CommandFamily::ByService, Role::Admin, RunsOn::ConfigThread, takes("dry-run interfaces")},
    {"interface-set", "replaces this host's remembered `interfaces`, which outlast a restart",
     interface_set, CommandFamily::ByService, Role::Admin, RunsOn::ConfigThread,
     takes("dry-run interfaces")},
};

}  // namespace

std::span<const CommandRow> interface_command_rows() { return kInterfaceCommands; }

}  // namespace leasehold
