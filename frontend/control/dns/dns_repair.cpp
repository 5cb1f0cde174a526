// dns-repair: runs the comparison of dns/repair.h one step at a time, and shows its report.
#include <algorithm>

#include "base/text.h"
#include "control/arguments.h"
#include "control/dns/dns_commands.h"
#include "dns/repair.h"
#include "domain/settings/process_settings.h"

namespace leasehold {
namespace {

Json finding_json(const RepairFinding& finding) {
    constexpr std::string_view kKinds[] = {"missing", "wrong", "orphaned"};
    const char* type = finding.type == DnsType::Ptr ? "PTR"
                       : finding.type == DnsType::A ? "A"
                                                    : "AAAA";
    Json json{{"fault", kKinds[static_cast<std::size_t>(finding.kind)]},
              {"type", type},
              {"hostname", finding.name},
              {"ip-address", finding.address.text()}};
    if (!finding.detail.empty()) json["detail"] = finding.detail;
    if (finding.kind == RepairFinding::Kind::Orphaned) json["deletable"] = finding.deletable;
    return json;
}

CommandAnswer repair_summary(const RepairReport& report, bool applied) {
    Json zones = Json::array();
    std::size_t not_transferred = 0;
    for (const ZoneReport& zone : report.zones) {
        zones.push_back({{"name", zone.name}, {"transferred", zone.transferred}});
        if (!zone.error.empty()) zones.back()["error"] = zone.error;
        if (!zone.transferred) ++not_transferred;
    }
    const std::size_t faults = report.missing + report.wrong + report.orphaned;
    std::string text = std::to_string(report.missing) + " missing, " +
                       std::to_string(report.wrong) + " wrong, " + std::to_string(report.orphaned) +
                       " orphaned.";
    if (faults > report.findings.size()) {
        text += " The first " + std::to_string(report.findings.size()) + " are listed.";
    }
    if (applied) text += " The keeper got " + counted(report.requests, "request") + ".";
    if (!applied && faults > 0) text += " Nothing was changed: 'apply' mends the zones.";
    if (not_transferred > 0) {
        text += " Orphans cannot be seen in " + counted(not_transferred, "zone") +
                ", because the transfer failed: see 'zones'.";
    }
    if (report.unchecked > 0) {
        text += " No server answered for " + counted(report.unchecked, "record") + ": see 'zones'.";
    }
    return {report.unchecked > 0 ? CommandResult::Error : CommandResult::Done,
            std::move(text),
            {{"correct", report.correct},
             {"missing", report.missing},
             {"wrong", report.wrong},
             {"orphaned", report.orphaned},
             {"pending", report.pending},
             {"blocked", report.blocked},
             {"unchecked", report.unchecked},
             {"requests", report.requests},
             {"zones", std::move(zones)}}};
}

class RepairList final : public LongList {
  public:
    RepairList(std::vector<std::shared_ptr<const Config>> families,
               std::shared_ptr<const ProcessSettings> process, DnsLookup& lookup,
               const RepairOptions& options)
        : process_(std::move(process)),
          applies_(options.apply),
          repair_(std::move(families), *process_->dns, lookup, options) {}

    bool has_zones() const { return !repair_.report().zones.empty(); }
    std::string_view name() const override { return "faults"; }
    bool is_slow() const override { return true; }

    std::optional<CommandAnswer> read(const Stores& stores, const Take& take) override {
        const auto done = repair_.step(stores);
        if (!done) return failed("the repair is incomplete: " + done.error().message);
        if (!*done) return std::nullopt;
        const RepairReport report = repair_.report();
        for (const RepairFinding& finding : report.findings) take(finding_json(finding));
        return repair_summary(report, applies_);
    }

  private:
    std::shared_ptr<const ProcessSettings> process_;  ///< keeps the zones alive across a reload
    bool applies_;
    DnsRepair repair_;
};

}  // namespace

CommandAnswer dns_repair(const CommandContext& context) {
    Arguments arguments(context.arguments);
    RepairOptions options{hostname_of(arguments.text("zone", "")), arguments.flag("apply", false),
                          arguments.flag("delete-orphans", false)};
    if (arguments.has("zone") && options.zone.empty()) {
        arguments.complain("'zone' parameter is empty: leave it out to compare all zones");
    }
    if (options.delete_orphans && !options.apply) {
        arguments.complain("'delete-orphans' needs 'apply': leave both out to list the orphans");
    }
    if (arguments.wrong()) return *arguments.wrong();
    // Without `apply`, the report lists what a repair would mend.
    if (context.is_dry_run()) options.apply = options.delete_orphans = false;
    const Configs& configs = context.asked.configs;
    std::vector<std::shared_ptr<const Config>> families;
    for (const Family family : configs.families()) {
        if (configs.of(family)->dhcp_ddns.enable_updates) families.push_back(configs.of(family));
    }
    if (families.empty()) {
        return {CommandResult::Conflict, "DNS updates are off: set dhcp-ddns/enable-updates",
                nullptr};
    }
    if (!configs.process->dns) {
        return {CommandResult::Conflict,
                "updates go to kea-dhcp-ddns, so this frontend does not know the zones: add a "
                "section DhcpDdns, or name Kea's file in dhcp-ddns/config-file",
                nullptr};
    }
    auto list = std::make_shared<RepairList>(std::move(families), configs.process,
                                             context.store().topic.dns_lookup(), options);
    if (!list->has_zones()) {
        return {CommandResult::Empty,
                "DhcpDdns has no zone" + (options.zone.empty() ? "" : " '" + options.zone + "'"),
                nullptr};
    }
    // The text goes only to the log.
    return {CommandResult::Done, "started", nullptr, std::move(list)};
}

}  // namespace leasehold
