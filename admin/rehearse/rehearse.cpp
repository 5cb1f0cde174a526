#include "admin/rehearse/rehearse.h"

#include <algorithm>
#include <charconv>

#include "admin/command/command.h"
#include "admin/import/whole_config.h"
#include "admin/migrate/migrator.h"
#include "admin/rehearse/capture_file.h"
#include "admin/rehearse/capture_rehearsal.h"
#include "base/escape.h"
#include "base/text.h"
#include "codec/option_value.h"
#include "config/document/section.h"
#include "domain/limits/limits.h"
#include "domain/rehearsal/client_report.h"

namespace leasehold {
namespace {

Result<void> check_rehearse_usage(const AdminOptions& options) {
    const MoveOptions& move = options.move;
    const bool has_client = !move.hw_address.empty() || !options.duid.empty();
    if (options.config_file.empty()) return fail("rehearse needs the configuration: --config FILE");
    if (options.input.empty() != has_client) {
        return fail("rehearse needs either a capture (-i FILE) or a client (--hw-address, --duid)");
    }
    if (!has_client && (!move.relay.empty() || !move.client_options.empty())) {
        return fail("--relay and --option describe one client: leave them out with -i");
    }
    if (has_client && !move.ignored.empty()) return fail("--ignore needs a capture: -i FILE");
    if (has_client && move.relay.empty() && move.interface.empty() &&
        move.server_addresses.empty()) {
        return fail("say where the client is, by --relay, --server-address or --interface");
    }
    return {};
}

Result<std::vector<Prefix>> given_server_addresses(const MoveOptions& move) {
    std::vector<Prefix> all;
    for (const std::string& text : move.server_addresses) {
        const std::size_t slash = text.find('/');
        const auto address = Ip::from_text(text.substr(0, slash));
        const std::uint8_t bits = address && address->is_v4() ? 32 : 128;
        std::uint8_t length = slash == text.npos ? bits : 0;
        const char* end = text.data() + text.size();
        const bool is_read =
            slash == text.npos || std::from_chars(&text[slash + 1], end, length).ptr == end;
        if (!address || !is_read || length == 0 || length > bits) {
            return fail("--server-address: expected one such as 192.0.2.1/24, got '" + text + "'");
        }
        all.push_back({*address, length});
    }
    return all;
}

Family chosen_family(const AdminOptions& options, Family otherwise) {
    if (options.family == LeaseFamily::Unsaid) return otherwise;
    return options.family == LeaseFamily::V4 ? Family::V4 : Family::V6;
}

Result<std::unique_ptr<RehearsalSite>> open_site(const AdminOptions& options,
                                                 const Configs& configs, Family family,
                                                 std::ostream& out) {
    if (configs.of(family) == nullptr) {
        return fail(options.config_file + numbered(" has no section Dhcp", family));
    }
    auto site = std::make_unique<RehearsalSite>(configs, family);
    if (options.has_database) {
        const auto read = site->read(options.database, out);
        if (!read) return std::unexpected(read.error());
    }
    const Config& config = site->config();
    std::vector<std::string> features = unrehearsed_features(config);
    if (config.limits != nullptr && config.limits->has_lease_limits) {
        features.emplace_back("address-limit, prefix-limit");
    }
    if (!features.empty()) {
        out << numbered("Not rehearsed, although they may change the answers of DHCPv", family)
            << ": " << join(features, ", ") << ".\n";
    }
    return site;
}

Result<SampleClient> described_client(const AdminOptions& options, std::span<const Prefix> own) {
    const MoveOptions& move = options.move;
    const auto hw_address = option_from_hex(move.hw_address), duid = option_from_hex(options.duid);
    if (!hw_address) return fail("--hw-address: " + hw_address.error().message);
    if (!duid) return fail("--duid: " + duid.error().message);
    SampleClient client{*hw_address, *duid, {}, {}, move.interface, move.client_options};
    if (!move.relay.empty()) {
        const auto relay = Ip::from_text(move.relay);
        if (!relay) return fail("--relay: " + relay.error().message);
        client.relay = *relay;
    }
    if (own.size() > 1) return fail("give one --server-address: that on the client's link");
    if (!own.empty()) client.local = own.front().address;
    return client;
}

void print_client_report(const ClientReport& report, std::ostream& out) {
    constexpr std::size_t kLineMax = 4000, kNameWidth = 34, kValueWidth = 24;
    const auto column = [](std::string text, std::size_t width) {
        text.resize(std::max(text.size() + 2, width), ' ');
        return text;
    };
    std::vector<std::string> lines{report.summary()};
    if (!report.classes.empty()) lines.push_back("Classes: " + join(report.classes, ", "));
    for (const auto& [name, value, source] : report.values) {
        lines.push_back(column("  " + name, kNameWidth) + column(value, kValueWidth) + "from ");
        lines.back() += source;
    }
    for (const std::string& line : lines) out << escaped_line(line, kLineMax) << '\n';
}

Result<int> rehearse_one(const AdminOptions& options, const Configs& configs,
                         std::span<const Prefix> own, std::ostream& out) {
    const auto client = described_client(options, own);
    if (!client) return std::unexpected(client.error());
    const Family family = client->family(chosen_family(options, configs.main_family()));
    if (chosen_family(options, family) != family) {
        return fail(numbered("this is a client of DHCPv", family) + ": leave out -4 or -6");
    }
    const auto site = open_site(options, configs, family, out);
    if (!site) return std::unexpected(site.error());
    const OldExchange now{(*site)->read_at().value_or(DatabaseTime()), {}, {}};
    const auto report = rehearse_client(*client, (*site)->stage(now));
    if (!report) return std::unexpected(report.error());
    print_client_report(*report, out);
    return 0;
}

Result<void> check_ignored_names(const std::vector<std::string>& names, const Configs& configs) {
    for (const std::string& name : names) {
        const bool is_option = std::ranges::any_of(configs.families(), [&](Family family) {
            return message_option_code(configs.of(family)->option_schema, name).has_value();
        });
        if (is_option || std::ranges::count(kComparedFields, name) > 0) continue;
        return fail("--ignore: expected an option's name or number, or one of " +
                    join(kComparedFields, ", ") + "; got '" + name + "'");
    }
    return {};
}

Result<int> rehearse_capture(const AdminOptions& options, const Configs& configs,
                             const CaptureSettings& settings, std::ostream& out,
                             std::ostream& error) {
    const auto known = check_ignored_names(settings.ignored, configs);
    if (!known) return std::unexpected(known.error());
    std::vector<Family> families = configs.families();
    if (options.family != LeaseFamily::Unsaid) families = {chosen_family(options, Family::V4)};
    std::vector<std::unique_ptr<RehearsalSite>> sites;
    CaptureRehearsal rehearsal;
    for (const Family family : families) {
        auto site = open_site(options, configs, family, out);
        if (!site) return std::unexpected(site.error());
        rehearsal.add_family(*sites.emplace_back(std::move(*site)), settings);
    }
    const auto read =
        read_capture(options.input, out, [&](const CapturedFrame& frame) { rehearsal.add(frame); });
    if (!read && read.error().kind != Error::Kind::Damaged) return std::unexpected(read.error());
    if (!read) error << "WARNING/leasehold-admin: " << printable(read.error().message) << '\n';
    if (!options.has_database) out << "Without BACKEND, the imported leases are not checked.\n";
    const auto causes = rehearsal.finish(out);
    if (!causes) return std::unexpected(causes.error());
    const bool lacks_family = rehearsal.has_other_family() && options.family == LeaseFamily::Unsaid;
    if (lacks_family) {
        out << "\nThe old server also answers in the family that this configuration lacks. Add "
               "that section, or choose one family with -4 or -6.\n";
    }
    const bool is_complete = read && rehearsal.is_complete() && !lacks_family;
    out << "\nFound " << (*causes == 0 ? "no difference" : counted(*causes, "difference"))
        << (is_complete ? ".\n" : ", but a part of the capture was not compared.\n");
    return *causes == 0 && is_complete ? 0 : 2;
}

}  // namespace

int rehearse(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    const MoveOptions& move = options.move;
    if (auto usage = check_rehearse_usage(options); !usage) return refuse(error, usage.error());
    const auto own = given_server_addresses(move);
    if (!own) return refuse(error, own.error());
    if (options.has_database) {
        const auto schema = read_schema_version(options.database).and_then(check_schema);
        if (!schema) return refuse(error, schema.error());
    }
    const auto code = load_whole_config(options, out).and_then([&](const Configs& configs) {
        if (options.input.empty()) return rehearse_one(options, configs, *own, out);
        return rehearse_capture(options, configs, {*own, move.interface, move.ignored}, out, error);
    });
    return code ? *code : refuse(error, code.error());
}

}  // namespace leasehold
