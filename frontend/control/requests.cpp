#include "control/requests.h"

#include <algorithm>

#include "base/text.h"
#include "config/document/section.h"
#include "config/document/text.h"
#include "control/answer_writer.h"
#include "control/command_table.h"
#include "control/json_scan.h"

namespace leasehold {
namespace {

std::string malformed(const Error& error) {
    return "Error during command processing: " + error.message;
}

/// The limits of a request, and the memory that its command needs at most.
struct RequestLimits {
    std::size_t size_max, values_max;
    std::size_t memory_per_octet, memory_per_value;  ///< measured
};
constexpr RequestLimits kOfCommand{kCommandSizeMax, 500'000, 6, 250};
constexpr RequestLimits kOfConfiguration{kSourceSizeMax, 4'000'000, 14, 260};

/// The limit that the request is past, if any. A request within the limits has the memory it needs.
std::optional<std::string> past_limit(std::string_view request, const Caller& caller) {
    JsonScan scan;
    scan.add(request);
    const bool configures = (scan.command() == "config-set" || scan.command() == "config-test") &&
                            !refusal(scan.command(), caller);
    const RequestLimits& limits = configures ? kOfConfiguration : kOfCommand;
    if (request.size() > limits.size_max) return std::string(kRequestTooLarge);
    if (scan.values() > limits.values_max) {
        return "the request has more than " + std::to_string(limits.values_max) +
               " values in its lists and maps, the most that this command may have";
    }
    require_memory(request.size() * limits.memory_per_octet +
                   scan.values() * limits.memory_per_value);
    return std::nullopt;
}

/// "dhcp4", "dhcp6": those that this frontend is.
std::vector<std::string> own_services(const ControlledFrontend& frontend) {
    std::vector<std::string> names;
    for (const Family family : frontend.configs().families()) {
        names.push_back(numbered("dhcp", family));
    }
    return names;
}

/// Does a reservation, or what names one, have an address or a prefix of IPv6?
bool speaks_of_ipv6(const Json& arguments) {
    if (!arguments.is_object()) return false;
    const auto inner = arguments.find("reservation");
    const Json& host = inner == arguments.end() ? arguments : *inner;
    if (!host.is_object()) return false;
    if (host.contains("ip-addresses") || host.contains("prefixes")) return true;
    const Json address = host.value("ip-address", Json());
    return address.is_string() && address.get<std::string>().find(':') != std::string::npos;
}

/// Commands about reservations have one name for both families: the service tells, which nobody
/// names over a unix socket of Kea's, and else the addresses.
Family family_of(const Command& command, const ControlledFrontend& frontend) {
    const Configs configs = frontend.configs();
    const bool asks6 = command.services.empty() ? speaks_of_ipv6(command.arguments)
                                                : command.services.size() == 1 &&
                                                      trimmed(command.services[0]) == "dhcp6";
    return asks6 && configs.of(Family::V6) != nullptr ? Family::V6 : configs.main_family();
}

/// lease4-get is none of the service dhcp6, although one frontend may be both.
bool is_of_other_family(const std::string& command, const std::string& service) {
    const std::size_t at = command.find_first_of("46");
    return at != std::string::npos && !service.empty() && command[at] != service.back();
}

CommandAnswer of_other_family(const std::string& command, const std::string& service) {
    return {CommandResult::Unsupported,
            "'" + command + "' command not supported. It is not for the service " + service + ".",
            nullptr};
}

/// A list with an answer for each service: those that are not ours are other programs', which hear
/// nothing. What is sent to both of ours is done once, unless it differs by the service. Nothing:
/// as run_command().
std::optional<std::string> answer_services(Command command, const Caller& caller,
                                           ControlledFrontend& frontend, StoreAccess* access) {
    const std::vector<std::string> own = own_services(frontend);
    std::vector<std::string> services = command.services;
    for (std::string& service : services) service = std::string(trimmed(service));
    command.is_for_agent = services.empty();
    if (services.empty()) services.emplace_back();
    std::string done;
    AnswerWriter list(caller.role);
    for (auto at = services.begin(); at != services.end(); ++at) {
        list.add_text(at == services.begin() ? "[" : ",");
        std::string answer;
        if (!at->empty() && std::ranges::find(own, *at) == own.end()) {
            std::string expected;
            for (const auto& name : own)
                expected += (expected.empty() ? "'" : " or '") + name + "'";
            answer =
                to_text(to_json(failed("unsupported service '" + *at + "', expected " + expected)));
        } else if (std::find(services.begin(), at, *at) != at) {
            answer = to_text(to_json(failed("service '" + *at + "' is named a second time")));
        } else if (is_of_other_family(command.name, *at)) {
            answer = to_text(to_json(of_other_family(command.name, *at)));
        } else {
            if (done.empty() || differs_by_service(command.name)) {
                if (!at->empty() && differs_by_service(command.name)) command.services = {*at};
                if (access != nullptr) access->family = family_of(command, frontend);
                auto told = run_command(command, caller, frontend, access);
                if (!told) return std::nullopt;
                if (told->list != nullptr) {
                    list.add(std::move(*told));
                    continue;
                }
                done = to_text(to_json(std::move(*told)));
            }
            answer = done;
        }
        list.add_text(std::move(answer));
    }
    list.add_text("]");
    return std::move(list).finish(access);
}

}  // namespace

std::size_t request_size_max(const Caller& caller) {
    return (refusal("config-set", caller) ? kOfCommand : kOfConfiguration).size_max;
}

std::optional<std::string> answer_unix(std::string_view request, const Caller& caller,
                                       ControlledFrontend& frontend, StoreAccess* access) {
    if (auto why = past_limit(request, caller)) return unix_refusal(std::move(*why));
    const auto command = parse_json(request).and_then(read_command);
    if (!command) return unix_refusal(malformed(command.error()));
    if (auto why = refusal(command->name, caller)) return unix_refusal(std::move(*why));
    if (access != nullptr) access->family = family_of(*command, frontend);
    auto answer = run_command(*command, caller, frontend, access);
    if (!answer) return std::nullopt;
    AnswerWriter writer(caller.role);
    writer.add(std::move(*answer));
    writer.add_text("\n");
    return std::move(writer).finish(access);
}

std::optional<HttpAnswer> answer_http(std::string_view body, const Caller& caller,
                                      ControlledFrontend& frontend, StoreAccess* access) {
    if (const auto why = past_limit(body, caller)) return http_refusal(413, *why);
    auto message = parse_json(body);
    if (!message) return http_refusal(400, message.error().message);
    auto command = read_command(std::move(*message));
    if (!command)
        return HttpAnswer{200, "[" + to_text(to_json(failed(malformed(command.error())))) + "]"};
    if (const auto why = refusal(command->name, caller)) return http_refusal(403, *why);
    auto answers = answer_services(std::move(*command), caller, frontend, access);
    if (!answers) return std::nullopt;
    return HttpAnswer{200, std::move(*answers)};
}

std::string unix_refusal(std::string why) {
    return to_text(to_json(failed(std::move(why)))) + "\n";
}

HttpAnswer http_refusal(unsigned status, std::string_view why) {
    const auto reason = [&]() -> std::string {
        switch (status) {
            case 401:
                return "Unauthorized";
            case 403:
                return "Forbidden";
            case 413:
                return "Payload Too Large";
            case 503:
                return "Service Unavailable";
            default:
                return "Bad Request";
        }
    };
    return {status, to_text({{"result", status},
                             {"text", reason() + (why.empty() ? "" : ": ") + std::string(why)}})};
}

}  // namespace leasehold
