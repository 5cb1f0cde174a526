#include "domain/rehearsal/client_report.h"

#include "domain/rehearsal/value_sources.h"

namespace leasehold {
namespace {

std::vector<SourcedValue> sourced_values(const ReplyValues& reply, const ValueSources& sources,
                                         const OptionSchema& schema) {
    std::vector<SourcedValue> values;
    for (const GivenLease& lease : reply.leases) {
        values.push_back({lease.noun(), lease.text(), sources.of_lease(lease)});
        const auto add_time = [&](const char* keyword, std::uint32_t count) {
            if (count == 0) return;
            values.push_back({keyword, shown_seconds(count), sources.of_time(lease, keyword)});
        };
        add_time("valid-lifetime", lease.valid);
        add_time("preferred-lifetime", lease.preferred);
        add_time("renew-timer", lease.renew);
        add_time("rebind-timer", lease.rebind);
    }
    const auto add_field = [&](const char* keyword, const std::string& text) {
        if (!text.empty()) values.push_back({keyword, text, sources.of_field(keyword)});
    };
    if (!reply.next_server.is_unspecified()) add_field("next-server", reply.next_server.text());
    add_field("server-hostname", reply.server_hostname);
    add_field("boot-file-name", reply.boot_file_name);
    for (const auto& [code, data] : reply.options) {
        values.push_back({option_label(schema, code), shown_option(schema, code, data),
                          sources.of_option(code)});
    }
    return values;
}

}  // namespace

std::string ClientReport::summary() const {
    const std::string place = subnet == nullptr ? "" : " in subnet " + subnet->text();
    if (refusal.empty()) return "The client would get " + reply + place + ".";
    const std::string what = reply.empty() ? "answer" : "lease";
    return "The client would get no " + what + place + ": " + refusal + ".";
}

Result<ClientReport> rehearse_client(const SampleClient& client, const RehearsalStage& stage) {
    const Config& config = stage.config;
    const auto message = sample_message(client, config.option_schema);
    if (!message) return std::unexpected(message.error());
    PoolView view = rehearsal_view(config);
    const auto rehearsal =
        rehearse_message(*message, sample_arrival(client, config.family), stage, view);
    if (!rehearsal) return std::unexpected(rehearsal.error());
    ClientReport report;
    if (rehearsal->reply) report.reply = rehearsal->reply->type;
    if (rehearsal->reply && !rehearsal->reply->refuses) {
        const ValueSources sources(*rehearsal, stage.scope_of);
        report.subnet = sources.subnet();
        report.classes.assign(sources.classes().begin(), sources.classes().end());
        report.values = sourced_values(*rehearsal->reply, sources, config.option_schema);
        return report;
    }
    report.refusal = full_refusal_reason(*rehearsal, rehearsal->grants.front().question.kind);
    if (const auto& request = rehearsal->request) {
        report.subnet = request->subnet;
        report.classes.assign(request->classes.begin(), request->classes.end());
    }
    return report;
}

}  // namespace leasehold
