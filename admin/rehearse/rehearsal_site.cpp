#include "admin/rehearse/rehearsal_site.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "admin/command/command.h"
#include "admin/command/progress_bar.h"
#include "admin/import/import_command.h"
#include "base/text.h"
#include "config/objects/check_change.h"
#include "config/objects/overridden.h"
#include "config/objects/tags_in_use.h"
#include "config/setting_scopes.h"
#include "domain/clients/hosts.h"
#include "domain/overlap.h"
#include "domain/settings/process_settings.h"
#include "store/hosts/whole_host.h"
#include "store/open/session_factory.h"
#include "store/revisions/history.h"
#include "store/revisions/sql_config_store.h"

namespace leasehold {
namespace {

LoadContext rehearsal_load_context() {
    LoadContext context;
    context.read_file = [](const std::string& path) -> Result<std::string> {
        std::error_code unknown;
        if (std::filesystem::is_directory(path, unknown)) return fail(path + " is a folder");
        return read_whole_file(path);
    };
    context.environment = [](const std::string& name) {
        const char* value = std::getenv(name.c_str());
        return value == nullptr ? std::nullopt : std::optional<std::string>(value);
    };
    return context;
}

}  // namespace

Result<Configs> load_rehearsed_configs(const AdminOptions& options, std::ostream& out) {
    const std::string& path = options.config_file;
    const LoadedConfig file = load_config(path, rehearsal_load_context());
    if (!file.errors.empty()) return fail(file.errors.front().text());
    const ProcessSettings& process = *file.configs.process;
    if (!options.has_database && (process.config_control || !process.hosts_databases.empty())) {
        return fail(path + " has " +
                    (process.config_control ? "config-control" : "hosts-databases") +
                    ": name that database, as in: rehearse pgsql -h HOST -n NAME");
    }
    if (!process.config_control) return file.configs;
    const std::string& name = process.config_control->database.name;
    if (name != process.lease_database.name && name != options.database.name) {
        return fail(path + " takes its objects from the database " + name +
                    ": give the output of `config export --merged` for that one as --config");
    }
    const auto state = make_config_store(options.database).and_then([](const auto& store) {
        return read_state(*store, nullptr);
    });
    if (!state) return std::unexpected(state.error());
    const ConfigObjects stored = objects_for((*state)->objects, tags_in_use(file.configs));
    out << "Using revision " << (*state)->revision.number << " of the configuration database.\n";
    if (const auto keys = overridden_objects(file.configs.written->tree(), stored); !keys.empty()) {
        out << "Not rehearsed, because the database overrides the file: "
            << counted(keys.size(), "setting") << ", such as " << printable(keys.front().text())
            << ". To rehearse a change, edit the output of `config export --merged`.\n";
    }
    auto tree = merge(file.configs.written->tree(), stored);
    if (!tree) return std::unexpected(plain_error(tree.error()));
    const LoadedConfig merged = compile_config(std::move(*tree), rehearsal_load_context());
    if (!merged.errors.empty()) return fail(text_of_merged(merged.errors.front()));
    return merged.configs;
}

RehearsalSite::RehearsalSite(Configs configs, Family family)
    : configs_(std::move(configs)),
      config_(*configs_.of(family)),
      scopes_(setting_scopes(configs_.written->section(family))) {}

Result<void> RehearsalSite::read(const DatabaseConfig& database, std::ostream& out) {
    const auto store = open_leases(database, Random(0));
    Question clock;
    clock.candidates = {Ip()};
    const auto facts = store->look_up({&clock, 1});
    if (!facts) return std::unexpected(facts.error());
    read_at_ = facts->front().now;
    ProgressBar progress(out, output_is_terminal(), 0);
    std::uint64_t count = 0;
    for (const LeaseKind kind : kinds_of(config_.family)) {
        Cursor cursor;
        for (bool is_last = false; !is_last;) {
            auto page = store->list({kind, std::nullopt, std::nullopt}, cursor);
            if (!page) return std::unexpected(page.error());
            is_last = page->last;
            for (Lease& row : page->rows) {
                cursor.after = row.address;
                leases_.add_stored(std::move(row));
                progress.at(0, ++count);
            }
        }
    }
    progress.finish();
    return config_.asks_hosts_databases ? read_hosts(database) : Result<void>();
}

Result<void> RehearsalSite::read_hosts(const DatabaseConfig& database) {
    auto session = open_session(database);
    if (!session) return std::unexpected(session.error());
    HostTable table(std::move(*session), /*readonly=*/true);
    for (std::uint64_t from = 0;;) {
        const auto page = table.page(config_.family, {}, from);
        if (!page) return std::unexpected(page.error());
        if (page->hosts.empty()) return {};
        for (const HostRows& rows : page->hosts) {
            const auto host = whole_host(rows, config_.option_schema);
            if (!host) continue;
            const Reservation& kept = hosts_.emplace(host->identifier, *host)->second;
            for (const Ip& address : addresses_of(kept)) hosts_by_address_.emplace(address, &kept);
        }
        from = page->next;
    }
}

std::vector<Reservation> RehearsalSite::find_hosts(const HostQuestion& question) const {
    std::vector<Reservation> found;
    const auto add = [&](const Reservation& host) {
        if (std::ranges::count(question.subnet_ids, host.subnet_id) > 0) found.push_back(host);
    };
    for (const HostIdentifier& identifier : question.identifiers) {
        for (auto [at, end] = hosts_.equal_range(identifier); at != end; ++at) add(at->second);
    }
    for (const Ip& ip : question.addresses) {
        for (auto [at, end] = hosts_by_address_.equal_range(ip); at != end; ++at) add(*at->second);
    }
    const auto add_between = [&](const Ip& first, const Ip& last) {
        const auto end = hosts_by_address_.upper_bound(last);
        for (auto at = hosts_by_address_.lower_bound(first); at != end; ++at)
            found.push_back(*at->second);
    };
    for (const Prefix& prefix : question.prefixes) {
        add_between(prefix.first(), prefix.last());
        for (const Prefix& larger : prefixes_around(prefix))
            add_between(larger.address, larger.address);
    }
    return found;
}

RehearsalStage RehearsalSite::stage(const OldExchange& old) const {
    return {config_,
            [this, &old](const Question& asked) { return leases_.look_up(asked, old, config_); },
            [this](const HostQuestion& asked) { return find_hosts(asked); }, scopes_};
}

}  // namespace leasehold
