#include "admin/config/config_arguments.h"

#include <charconv>

#include "admin/command/command.h"
#include "admin/config/change_report.h"
#include "admin/config/kea_config.h"
#include "admin/migrate/migrator.h"
#include "store/open/session_factory.h"
#include "store/revisions/sql_config_store.h"

namespace leasehold {

Result<std::unique_ptr<ConfigStore>> open_config_store(const AdminOptions& options) {
    const auto fits = read_schema_version(options.database).and_then(check_schema);
    if (!fits) return std::unexpected(fits.error());
    auto session = open_session(options.database);
    if (!session) return std::unexpected(session.error());
    return std::make_unique<SqlConfigStore>(std::move(*session), seconds(60));
}

std::optional<std::uint64_t> revision_number(const std::string& word) {
    std::uint64_t number = 0;
    const char* end = word.data() + word.size();
    const auto [stop, problem] = std::from_chars(word.data(), end, number);
    return problem == std::errc() && stop == end ? std::optional(number) : std::nullopt;
}

Result<std::optional<std::uint64_t>> revision_operand(const AdminOptions& options) {
    if (options.config.operands.empty()) return std::nullopt;
    const std::string& word = options.config.operands.front();
    if (const auto number = revision_number(word)) return number;
    return fail("expected the number of a revision, got '" + word +
                "': `leasehold-admin config log` lists them");
}

Result<std::string> chosen_tag(const AdminOptions& options) {
    auto tag = server_tag_of(options.config.tag.value_or(std::string(kAllServers)));
    if (!tag) return fail("--tag: " + tag.error().message);
    return tag;
}

bool is_chosen(const AdminOptions& options, Family family) {
    return options.family != (family == Family::V4 ? LeaseFamily::V6 : LeaseFamily::V4);
}

ConfigObjects of_chosen_families(const AdminOptions& options, ConfigObjects objects) {
    std::erase_if(objects, [&](const auto& one) { return !is_chosen(options, one.first.family); });
    return objects;
}

Result<ConfigFile> read_frontend_file(const AdminOptions& options) {
    if (options.config_file.empty()) return ConfigFile{{}, {{NodeKind::Map}, Origins("--config")}};
    auto file = read_config_file(options.config_file);
    if (!file) return fail("--config: " + file.error().message);
    if (file->shared.has_tags) return fail("--config: expected a frontend's file, got an export");
    return file;
}

bool reads_from_kea(const AdminOptions& options) {
    return options.source.database.type != DatabaseType::Sqlite;
}

Result<WantedObjects> read_from_kea(const AdminOptions& options, const ConfigFile& frontend_file) {
    const auto session = open_session(options.source.database);
    if (!session) return fail("Kea's database: " + session.error().message);
    return read_kea_config(**session, frontend_file.shared.objects);
}

void print_warning(std::ostream& error, const std::string& text) {
    error << "WARNING/leasehold-admin: " << safe_line(text) << "\n";
}

int exit_code_of(const Result<void>& result, std::ostream& out, std::ostream& error) {
    out.flush();
    return result ? 0 : refuse(error, result.error());
}

}  // namespace leasehold
