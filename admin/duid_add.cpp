#include "admin/duid_add.h"

#include <algorithm>

#include "admin/command/command.h"
#include "admin/import/import_command.h"
#include "admin/import/isc/isc_tokens.h"
#include "admin/migrate/migrator.h"
#include "base/text.h"
#include "codec/duid.h"
#include "store/open/session_factory.h"
#include "store/registry/registry_statements.h"

namespace leasehold {
namespace {

/// Of the longest DUID, with blanks and line ends around it.
constexpr std::size_t kDuidTextMax = 4 * kDuidSizeMax;

/// dhcpd says it between its leases; what it said last counts.
std::optional<Bytes> duid_of_dhcpd(std::string_view text) {
    constexpr std::string_view kWord = "server-duid";
    const std::size_t at = text.rfind(kWord);
    if (at == text.npos) return std::nullopt;
    return octets_of(IscLexer(text.substr(at + kWord.size())).next());
}

Result<Bytes> checked(const Bytes& duid) {
    if (is_duid(duid)) return duid;
    return fail("a DUID has " + std::to_string(kDuidSizeMin) + " to " +
                std::to_string(kDuidSizeMax) + " octets, not " + std::to_string(duid.size()));
}

/// Of --duid, or of a file: Kea's, which holds nothing else, or dhcpd6.leases.
Result<Bytes> wanted_duid(const AdminOptions& options) {
    if (options.duid.empty() == options.input.empty()) {
        return fail(
            "duid-add needs --duid DUID, or -i FILE, such as /var/lib/kea/kea-dhcp6-serverid");
    }
    const auto text =
        options.input.empty() ? Result<std::string>(options.duid) : read_whole_file(options.input);
    if (!text) return std::unexpected(text.error());
    if (const auto duid = duid_of_dhcpd(*text)) return checked(*duid);
    const std::string_view digits = trimmed(*text);
    if (digits.size() > kDuidTextMax) {
        return fail(
            "expected a DUID in hexadecimal, or dhcpd6.leases with its 'server-duid', got " +
            std::to_string(digits.size()) + " octets");
    }
    // Windows writes DUIDs with hyphens.
    std::string with_colons(digits);
    std::ranges::replace(with_colons, '-', ':');
    const auto duid = from_hex(with_colons);
    if (!duid) {
        return fail(
            "expected a DUID in hexadecimal, with ':', '-' or nothing between its octets, "
            "got '" +
            std::string(digits) + "'");
    }
    return checked(*duid);
}

}  // namespace

int duid_add(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    const auto duid = wanted_duid(options);
    if (!duid) return refuse(error, duid.error());
    const auto schema = read_schema_version(options.database).and_then(check_schema);
    if (!schema) return refuse(error, schema.error());
    const auto session = open_session(options.database);
    if (!session) return refuse(error, session.error());
    const std::vector<Argument> arguments = {Argument::scalar(ByteView(*duid))};
    const auto added = (*session)->run(statements::kAddServerDuid, arguments);
    if (!added) return refuse(error, {added.error().message});
    out << duid_text(*duid)
        << (added->affected == 0 ? " is one of the cluster's already.\n"
                                 : " is one of the cluster's now: within a minute, clients that "
                                   "know a server by it can renew here.\n");
    return 0;
}

}  // namespace leasehold
