// Commands that stop or pause the frontend, or trace a client: shutdown, dhcp-disable, dhcp-enable,
// trace-client.
#include <algorithm>

#include "base/text.h"
#include "codec/option_value.h"
#include "config/document/section.h"
#include "control/arguments.h"
#include "control/command.h"
#include "control/service_switch.h"

namespace leasehold {
namespace {

constexpr std::int64_t kExitValueMax = 255;

CommandAnswer shutdown(const CommandContext& context) {
    const Json& arguments = context.arguments;
    std::int64_t exit_value = 0;
    if (!arguments.is_null() && !arguments.is_object()) return failed("Argument must be a map");
    if (const auto given = arguments.find("exit-value"); given != arguments.end()) {
        if (!given->is_number_integer()) return failed("parameter 'exit-value' is not an integer");
        exit_value = given->get<std::int64_t>();
        if (exit_value < 0 || exit_value > kExitValueMax) {
            return failed("parameter 'exit-value' is not from 0 to 255");
        }
    }
    if (context.is_dry_run()) return dry_run_answer("shut this frontend down");
    context.frontend().shut_down(static_cast<int>(exit_value));
    return {CommandResult::Done, "Shutting down.", nullptr};
}

/// The origin of the request: "origin-id" (a number), or "origin" ("user", "ha-partner" or a
/// number). The default is the user.
Result<std::uint32_t> origin_of(const Json& arguments) {
    const auto number = [](const Json& value, const std::string& key) -> Result<std::uint32_t> {
        if (!value.is_number_unsigned()) return fail("'" + key + "' argument must be a number");
        const auto origin = value.get<std::uint64_t>();
        if (origin < kOriginDatabase) return static_cast<std::uint32_t>(origin);
        return fail("'" + key + "' must be below 3000, where a lost database speaks");
    };
    if (const auto id = arguments.find("origin-id"); id != arguments.end()) {
        return number(*id, "origin-id");
    }
    const auto origin = arguments.find("origin");
    if (origin == arguments.end() || *origin == "user") return kOriginUser;
    if (*origin == "ha-partner") return kOriginRemote;
    if (!origin->is_string()) return number(*origin, "origin");
    const auto name = origin->get<std::string>();
    return fail("invalid value used for 'origin' parameter: " +
                (name.empty() ? "(empty string)" : name));
}

/// "DHCPv6 and DHCPv4", or the one family that was asked.
std::string asked_protocols(const CommandContext& context) {
    const Configs& configs = context.asked.configs;
    return (configs.families().size() > 1 ? "DHCPv6 and " : "") +
           numbered("DHCPv", configs.main_family());
}

CommandAnswer disable(const CommandContext& context, std::uint32_t origin,
                      std::optional<Duration> period) {
    const std::string how_long =
        period ? " for " + std::to_string(period->us / seconds(1).us) + " seconds" : "";
    if (context.is_dry_run())
        return dry_run_answer("disable " + asked_protocols(context) + " on this frontend" +
                              how_long);
    for (const Family family : context.asked.configs.families()) {
        context.frontend().disable_service(family, origin, period);
    }
    return {CommandResult::Done, asked_protocols(context) + " service disabled" + how_long,
            nullptr};
}

CommandAnswer dhcp_disable(const CommandContext& context) {
    const Json& arguments = context.arguments;
    if (!arguments.is_null() && !arguments.is_object()) {
        return failed("arguments for the 'dhcp-disable' command must be a map");
    }
    const auto origin = origin_of(arguments);
    if (!origin) return failed(origin.error().message);
    const auto period = arguments.find("max-period");
    if (period == arguments.end()) return disable(context, *origin, {});
    if (!period->is_number_integer()) return failed("'max-period' argument must be a number");
    const auto length = period->get<std::int64_t>();
    if (length <= 0) return failed("'max-period' must be positive integer");
    constexpr std::int64_t kPeriodMax = 0xffffffff;
    if (length > kPeriodMax) return failed("'max-period' must be at most 4294967295");
    return disable(context, *origin, seconds(length));
}

CommandAnswer dhcp_enable(const CommandContext& context) {
    if (!context.arguments.is_null() && !context.arguments.is_object()) {
        return failed("arguments for the 'dhcp-enable' command must be a map");
    }
    const auto origin = origin_of(context.arguments);
    if (!origin) return failed(origin.error().message);
    if (context.is_dry_run())
        return dry_run_answer("enable " + asked_protocols(context) + " on this frontend");
    for (const Family family : context.asked.configs.families()) {
        context.frontend().enable_service(family, *origin);
    }
    return {CommandResult::Done, "DHCP service successfully enabled", nullptr};
}

/// The client that the arguments name, by one of Kea's identifiers.
HostIdentifier client_in(Arguments& arguments) {
    std::optional<HostIdentifier> client;
    for (const auto type :
         {IdentifierType::HwAddress, IdentifierType::ClientId, IdentifierType::Duid,
          IdentifierType::CircuitId, IdentifierType::FlexId}) {
        const std::string key(name_of(type));
        if (!arguments.has(key)) continue;
        if (client) arguments.complain("name the client by one identifier, not by two");
        const auto value = option_from_hex(arguments.text(key));
        const bool good = value && !value->empty() && value->size() <= ClientTraces::kIdentifierMax;
        if (!good) {
            arguments.complain("'" + key + "' must be 1 to " +
                               std::to_string(ClientTraces::kIdentifierMax) +
                               " octets in hexadecimal, or a text in single quotes");
        }
        client = {type, good ? *value : Bytes()};
    }
    if (!client) {
        arguments.complain(
            "name the client by 'hw-address', 'client-id', 'duid', 'circuit-id' or 'flex-id'");
    }
    return client.value_or(HostIdentifier());
}

CommandAnswer traced_clients(const std::vector<ClientTrace>& traces) {
    if (traces.empty()) return {CommandResult::Empty, "No client is traced.", nullptr};
    Json clients = Json::array();
    for (const ClientTrace& trace : traces) {
        clients.push_back({{name_of(trace.client.type), to_hex(trace.client.value, ':')},
                           {"seconds-left", trace.seconds_left}});
    }
    return {CommandResult::Done, "", {{"clients", std::move(clients)}}};
}

CommandAnswer trace_client(const CommandContext& context) {
    constexpr std::uint32_t kPeriod = 300;
    const std::vector<ClientTrace> traces = context.frontend().traces();
    if (context.arguments.size() == context.arguments.count(kDryRun)) return traced_clients(traces);
    Arguments arguments(context.arguments);
    const HostIdentifier client = client_in(arguments);
    const std::uint32_t period = arguments.number("max-period", kPeriod);
    const bool is_traced = std::ranges::find(traces, client, &ClientTrace::client) != traces.end();
    if (period > ClientTraces::kSecondsMax) {
        arguments.complain("'max-period' must be at most " +
                           std::to_string(ClientTraces::kSecondsMax) + " seconds");
    } else if (period == 0 && !is_traced) {
        arguments.complain(client.text() + " is not traced.", CommandResult::Empty);
    } else if (!is_traced && traces.size() >= ClientTraces::kMax) {
        arguments.complain(std::to_string(traces.size()) +
                           " clients are traced: end one by 'max-period' 0");
    }
    if (arguments.wrong()) return *arguments.wrong();
    if (context.is_dry_run()) {
        return dry_run_answer(period == 0
                                  ? "end the trace of " + client.text()
                                  : "trace " + client.text() + " for " + counted(period, "second"));
    }
    context.frontend().trace(client, static_cast<std::uint16_t>(period));
    if (period == 0) {
        return {CommandResult::Done, client.text() + " is not traced any more.", nullptr};
    }
    return {CommandResult::Done,
            "All frontends log what they decide about " + client.text() + " for " +
                std::to_string(period) + " seconds.",
            nullptr};
}

constexpr CommandRow kServiceCommands[] = {
    {"shutdown", "ends this frontend, as SIGTERM does; others take its clients", shutdown,
     CommandFamily::Whole, Role::Admin, RunsOn::CommandThread, takes("dry-run exit-value", "type")},
    {"dhcp-disable", "stops serving DHCP, for a time or until dhcp-enable; others take its clients",
     dhcp_disable, CommandFamily::ByService, Role::Operator, RunsOn::CommandThread,
     takes("dry-run max-period origin origin-id"), kForPartners | kOnlyNamedFamilies},
    {"dhcp-enable", "serves DHCP again, unless another origin has disabled it", dhcp_enable,
     CommandFamily::ByService, Role::Operator, RunsOn::CommandThread,
     takes("dry-run origin origin-id"), kForPartners | kOnlyNamedFamilies},
    {"trace-client", "logs each decision about one client for a while, on every frontend",
     trace_client, CommandFamily::Any, Role::Operator, RunsOn::CommandThread,
     takes("circuit-id client-id dry-run duid flex-id hw-address max-period")},
};

}  // namespace

std::span<const CommandRow> service_command_rows() { return kServiceCommands; }

}  // namespace leasehold
