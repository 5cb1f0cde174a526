#include "control/reports/client_rehearse.h"

#include <algorithm>

#include "config/document/section.h"
#include "config/setting_scopes.h"
#include "control/arguments.h"
#include "domain/rehearsal/client_report.h"
#include "store/hosts/whole_host.h"

namespace leasehold {
namespace {

SampleClient sample_client_in(Arguments& arguments) {
    const auto address = [&](const std::string& key) -> std::optional<Ip> {
        if (!arguments.has(key)) return std::nullopt;
        const bool is_v6 = arguments.text(key).find(':') != std::string::npos;
        return arguments.address(key, is_v6 ? Family::V6 : Family::V4);
    };
    SampleClient client;
    client.hw_address = arguments.bytes("hw-address", "");
    client.duid = arguments.bytes("duid", "");
    client.relay = address("relay");
    client.local = address("local");
    client.interface = arguments.text("interface", "");
    for (const Json& option : arguments.list("options")) {
        if (option.is_string()) {
            client.options.push_back(option.get<std::string>());
        } else {
            arguments.complain("'options' must be a list of strings, such as host-name=printer");
        }
    }
    if (client.hw_address.empty() && client.duid.empty()) {
        arguments.complain("name the client by 'hw-address' or 'duid'");
    }
    if (!client.relay && !client.local && client.interface.empty()) {
        arguments.complain("say where the client is, by 'relay', 'local' or 'interface'");
    }
    return client;
}

Result<std::vector<Reservation>> ask_host_tables(const std::vector<HostTable*>& tables,
                                                 const Config& config,
                                                 const HostQuestion& question) {
    std::vector<HostSearch> searches;
    searches.reserve(question.identifiers.size() + question.addresses.size());
    for (const HostIdentifier& one : question.identifiers) searches.push_back({.identifier = one});
    for (const Ip& one : question.addresses) searches.push_back({.address = one});
    std::vector<Reservation> hosts;
    for (HostTable* table : tables) {
        for (const HostSearch& search : searches) {
            const auto found = table->find(config.family, search);
            if (!found) return std::unexpected(found.error());
            for (const HostRows& rows : *found) {
                auto host = whole_host(rows, config.option_schema);
                if (host && std::ranges::count(question.subnet_ids, host->subnet_id) > 0) {
                    hosts.push_back(std::move(*host));
                }
            }
        }
    }
    return hosts;
}

}  // namespace

CommandAnswer client_rehearse(const CommandContext& context) {
    Arguments arguments(context.arguments);
    const SampleClient client = sample_client_in(arguments);
    if (arguments.wrong()) return *arguments.wrong();
    const Family family = client.family(context.asked.configs.main_family());
    const Config* config = context.served.of(family).get();
    if (config == nullptr) {
        return {CommandResult::Unsupported,
                numbered("this frontend does not serve DHCPv", family) + ".", nullptr};
    }
    const StoreAccess& store = context.store();
    const auto leases = [&](const Question& question) {
        return store.leases.look_up({&question, 1}).transform([](const auto& all) {
            return all[0];
        });
    };
    const auto hosts = [&](const HostQuestion& question) {
        return ask_host_tables(store.topic.host_tables(), *config, question);
    };
    const auto report = rehearse_client(
        client, {*config, leases, hosts, setting_scopes(context.served.written->section(family))});
    if (!report) return failed(report.error().message);

    Json json{{"classes", report->classes},
              {"not-rehearsed", unrehearsed_features(*config)},
              {"values", Json::array()}};
    if (!report->reply.empty()) json["reply"] = report->reply;
    if (!report->refusal.empty()) json["reason"] = report->refusal;
    if (report->subnet != nullptr) json["subnet-id"] = report->subnet->id;
    for (const auto& [name, value, source] : report->values) {
        json["values"].push_back({{"name", name}, {"value", value}, {"source", source}});
    }
    return {report->refusal.empty() ? CommandResult::Done : CommandResult::Empty, report->summary(),
            std::move(json)};
}

}  // namespace leasehold
