#include "config/dns_section.h"

#include <algorithm>
#include <utility>

#include "config/check.h"
#include "config/dns/gss_tsig.h"
#include "config/dns/zones.h"
#include "config/document/secrets.h"

namespace leasehold {
namespace {

/// The dhcp-ddns of each family.
std::vector<Section> ddns_clients(const Section& file) {
    std::vector<Section> clients;
    for (const char* name : {"Dhcp4", "Dhcp6"}) {
        const auto dhcp = file.map(name);
        if (const auto client = dhcp ? dhcp->map("dhcp-ddns") : std::nullopt) {
            clients.push_back(*client);
        }
    }
    return clients;
}

std::string config_file_of(const Section& client) {
    return client.text("config-file").value_or("");
}

/// The first of `clients` that has a config-file; nullptr if none has.
const Section* config_file_setter(const std::vector<Section>& clients) {
    const Section* first = nullptr;
    for (const Section& client : clients) {
        if (config_file_of(client).empty()) continue;
        if (first == nullptr) first = &client;
        if (config_file_of(client) == config_file_of(*first)) continue;
        client.error("config-file", "differs from the one at " +
                                        first->problems().place(first->origin("config-file")) +
                                        ": both families use the same zones, so name one file");
    }
    return first;
}

/// In Dhcp4 or Dhcp6 the library would be ignored, and updates be sent unsigned.
void refuse_gss_tsig(const Section& dhcp) {
    for (const Section& hook : dhcp.list("hooks-libraries")) {
        if (!is_gss_tsig_library(hook.text("library").value_or(""))) continue;
        hook.error("library",
                   "GSS-TSIG has no effect here: move this entry to 'hooks-libraries' in DhcpDdns");
    }
}

struct DdnsContext {
    bool enabled = false;  ///< some family has enable-updates
    bool json = false;
    ReadFile read_file;
    ReadFile read_keytab;  ///< empty for a command, which must learn nothing about that file
};

/// Earlier releases ignored the library while updates were off, so its errors are then warnings.
void read_gss_library(const Section& hook, const DdnsContext& context, DnsSettings& settings) {
    ConfigProblems found(hook.problems().origins());
    const Section apart(hook.node(), hook.path(), context.enabled ? hook.problems() : found);
    if (const auto parameters = apart.map("parameters")) {
        check_hook_keywords(parameters->node(), Scope::GssParameters, parameters->path(),
                            /*refused=*/false, context.json, apart.problems());
    }
    read_gss_tsig(apart, context.read_keytab, settings);
    for (const ConfigProblem& error : found.take_errors()) {
        hook.problems().warn(hook.origin(), error.path,
                             error.message + "; correct this before you enable updates");
    }
}

DnsSettings read_ddns(const Section& ddns, const DdnsContext& context) {
    return read_dns_zones(ddns, context.read_file, [&](DnsSettings& settings) {
        bool has_gss = false;
        for (const Section& hook : ddns.list("hooks-libraries")) {
            if (!is_gss_tsig_library(hook.text("library").value_or(""))) {
                hook.note("library",
                          "has no effect: of the libraries of kea-dhcp-ddns, only "
                          "libddns_gss_tsig.so is built in");
            } else if (!std::exchange(has_gss, true)) {
                read_gss_library(hook, context, settings);
            } else if (context.enabled) {
                hook.error("library", "is listed twice: give one entry all 'servers'");
            }
        }
    });
}

/// Reads a file of kea-dhcp-ddns. Its other sections belong to other programs, and are ignored.
/// nullopt: `problems` has the error.
std::optional<DnsSettings> read_ddns_file(const std::string& text, DdnsContext context,
                                          ConfigProblems& problems) {
    constexpr auto kMissing = "expected the section 'DhcpDdns', as in kea-dhcp-ddns.conf";
    const auto source = read_source(text, problems.file(), context.read_file, problems);
    if (!source) return std::nullopt;
    // Syntax errors quote the text, which may be a secret if the wrong file was named.
    if (source->text.find("DhcpDdns") == std::string::npos) {
        problems.error(0, "", kMissing);
        return std::nullopt;
    }
    context.json = source->json;
    problems.hide(find_secrets(source->text));
    std::optional<DnsSettings> settings;
    if (const auto root = read_tree(*source, problems)) {
        if (const auto ddns = Section(*root, "", problems).map("DhcpDdns")) {
            check_hook_keywords(ddns->node(), Scope::Ddns, ddns->path(), /*refused=*/false,
                                source->json, problems);
            settings = read_ddns(*ddns, context);
        } else {
            problems.error(0, "", kMissing);
        }
    }
    problems.hide({});
    return settings;
}

DnsSection read_config_file(const Section& client, bool enabled, const ReadFile& read_file,
                            const FileCheck& may_read) {
    const std::string path = beside(client.problems().file(), config_file_of(client));
    const auto text = read_file(path);
    if (!text) {
        client.error("config-file", text.error().message);
        return {};
    }
    DnsSection section{.files = {path}};
    const ReadFile read_inner = [&](const std::string& name) -> Result<std::string> {
        if (may_read) {
            if (const auto allowed = may_read(name); !allowed) return fail(allowed.error().message);
        }
        section.files.push_back(name);
        return read_file(name);
    };
    ConfigProblems problems(path);
    section.settings = read_ddns_file(*text,
                                      {.enabled = enabled,
                                       .read_file = read_inner,
                                       .read_keytab = may_read ? nullptr : read_file},
                                      problems);
    client.problems().append(std::move(problems));
    return section;
}

bool has_no_zones(const DnsSettings& settings) {
    return settings.forward.empty() && settings.reverse.empty() && settings.classless.empty();
}

}  // namespace

DnsSection read_dns_section(const Section& file, bool json, const ReadFile& read_file,
                            const FileCheck& may_read) {
    const std::vector<Section> clients = ddns_clients(file);
    const auto enabler = std::ranges::find_if(clients, [](const Section& client) {
        return client.boolean("enable-updates").value_or(false);
    });
    const bool enabled = enabler != clients.end();
    for (const char* name : {"Dhcp4", "Dhcp6"}) {
        if (const auto dhcp = file.map(name); dhcp && enabled) refuse_gss_tsig(*dhcp);
    }
    const Section* const setter = config_file_setter(clients);
    const auto own = file.map("DhcpDdns");
    constexpr auto kDisabled = "has no effect until dhcp-ddns/enable-updates is true";
    DnsSection section;
    if (own && !own->node().empty()) {
        section.settings =
            read_ddns(*own, {enabled, json, read_file, may_read ? nullptr : read_file});
        if (!enabled) file.note("DhcpDdns", kDisabled);
        if (setter != nullptr) {
            setter->error("config-file", "there is also a section DhcpDdns at " +
                                             file.problems().place(file.origin("DhcpDdns")) +
                                             ": keep one of them");
        }
    } else if (setter != nullptr) {
        section = read_config_file(*setter, enabled, read_file, may_read);
        if (!enabled) setter->note("config-file", kDisabled);
    } else if (enabled) {
        enabler->note("enable-updates",
                      "requests go to kea-dhcp-ddns, which confirms nothing and may lose them: to "
                      "have this frontend update DNS itself, name that program's file in "
                      "dhcp-ddns/config-file");
    }
    if (enabled && section.settings && has_no_zones(*section.settings)) {
        enabler->note("enable-updates", "no name gets into DNS: add 'ddns-domains' to DhcpDdns");
    }
    return section;
}

}  // namespace leasehold
