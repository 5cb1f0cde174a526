// Which SQLite file holds the leases (or the reservations), and who may use it: not Kea's own file,
// and not one file for each of several hosts.

#include <algorithm>
#include <array>

#include "config/document/value.h"
#include "config/readers.h"

namespace leasehold {
namespace {

constexpr auto kStandardName = "leases.sqlite";
constexpr auto kStandardFolder = "/var/lib/leasehold/";
/// Where a Kea has its leases unless told.
constexpr auto kKeaFolder = "/var/lib/kea/";
/// What Kea's cleanup leaves beside its file.
constexpr std::array kKeaEndings = {"", ".completed", ".2", ".1"};

bool is_kea_file(const std::string& file, const HostFacts& host) {
    return std::ranges::any_of(kKeaEndings, [&](const char* ending) {
        return host.kind_of_file(file + ending) == FileKind::KeaLeases;
    });
}

/// The commands that bring Kea's leases into a file of ours, which they make if it is not there.
std::string import_commands(const Section& section, const std::string& from,
                            const std::string& into, FileKind kind = FileKind::Missing) {
    const std::string admin = "leasehold-admin ", file = " sqlite -n " + into;
    return (kind == FileKind::Missing ? admin + "db-init" + file + " && " : "") + admin +
           "import kea-csv" + file + " -i " + from + " --config " + section.problems().file();
}

/// An earlier release had the file in another place. It holds leases that clients use: it stays in
/// use until somebody moves it.
std::string with_older_place(const Section& section, const std::string& older,
                             const std::string& file, const HostFacts& host) {
    if (host.kind_of_file(older) != FileKind::Sqlite || host.is_same_file(older, file)) return file;
    if (host.kind_of_file(file) == FileKind::Missing) {
        section.note("name", "uses " + older +
                                 ", where an earlier release has made it; it belongs to " + file +
                                 ": stop all frontends that use it, then move it there");
        return older;
    }
    section.error("name", "means " + file + ", but an earlier release has used " + older +
                              ": keep the one that has the leases, and rename the other, or write "
                              "the whole path here");
    return file;
}

/// A name without a folder once meant the folder that the program was started from.
std::string file_of(const Section& section, const std::string& name, const Environment& environment,
                    const HostFacts& host) {
    const std::string file = full_name(name, FileUse::Data, environment);
    if (file == name) return file;
    return with_older_place(section, environment("PWD").value_or(".") + "/" + name, file, host);
}

/// Kea's memfile is a file of lines; ours is SQLite, and must not be mistaken for it.
void check_kea_file(const Section& section, const std::string& given, const std::string& file,
                    const HostFacts& host) {
    const FileKind kind = host.kind_of_file(file);
    if (kind != FileKind::Sqlite && is_kea_file(file, host)) {
        const std::string other = file + ".sqlite";
        return section.error(
            "name", file + " is Kea's lease file, which stays as it is. Write another name here, " +
                        other +
                        ", and bring Kea's leases there: " + import_commands(section, file, other));
    }
    if (kind == FileKind::Other) {
        return section.error("name", file +
                                         " is there, and is no SQLite database: write another "
                                         "name");
    }
    std::string keas = given.empty() ? numbered("kea-leases", section.family()) + ".csv" : given;
    if (!keas.starts_with('/')) keas = kKeaFolder + keas;
    if (!is_kea_file(keas, host)) return;
    // A frontend that serves nobody yet has made one without leases.
    if (kind == FileKind::Sqlite && host.has_leases(file)) return;
    section.note("name", "Kea's leases are in " + keas + ", and there are none in " + file +
                             ": before clients are served, bring them over: " +
                             import_commands(section, keas, file, kind));
}

/// Somebody else who answers clients.
struct Other {
    std::string name;
    Ip address;
    bool answers = true;    ///< by itself: no backup, which waits for an order
    std::string host = {};  ///< the DNS name that its url has instead of an address
};

std::vector<Other> others_elsewhere(const Config& config, const HostFacts& host) {
    std::vector<Other> others;
    const auto add = [&](Other other) {
        if (!other.host.empty() || !host.has_address(other.address))
            others.push_back(std::move(other));
    };
    for (const HaRelationship& relationship : config.high_availability) {
        const HaPeer* own = relationship.own_peer();
        const bool own_answers = own == nullptr || own->role != HaRole::Backup;
        for (const HaPeer& peer : relationship.peers) {
            if (own != nullptr && peer.address == own->address && peer.host == own->host) continue;
            add({peer.name, peer.address, own_answers && peer.role != HaRole::Backup, peer.host});
        }
    }
    return others;
}

/// Kea's word for a server's own file. Nobody writes `sqlite` who does not know that file is
/// shared: by containers of one host, say.
bool is_taken_over(const Section& dhcp) {
    const auto section = dhcp.map("lease-database");
    return !section || equal_ignoring_case(section->text("type").value_or(""), "memfile");
}

}  // namespace

std::string standard_lease_file(const Section& dhcp, const Environment& environment,
                                const HostFacts& host) {
    return with_older_place(dhcp, std::string(kStandardFolder) + kStandardName,
                            full_name(kStandardName, FileUse::Data, environment), host);
}

std::string read_hosts_file(const Section& section, const Environment& environment,
                            const HostFacts& host) {
    return file_of(section, section.text("name").value_or(""), environment, host);
}

std::string read_lease_file(const Section& section, bool memfile, const Environment& environment,
                            const HostFacts& host) {
    const std::string given = section.text("name").value_or("");
    std::string name = given;
    if (name.ends_with(".csv")) name.replace(name.size() - 4, 4, ".sqlite");
    const std::string file = name.empty() ? standard_lease_file(section, environment, host)
                                          : file_of(section, name, environment, host);
    check_kea_file(section, memfile ? given : file, file, host);
    return file;
}

void check_who_shares(const Section& dhcp, const HostFacts& host, const DatabaseConfig& database,
                      const Config& config) {
    const std::string& file = database.name;
    if (database.type != DatabaseType::Sqlite) return;
    for (const Other& other : others_elsewhere(config, host)) {
        const std::string who =
            "'" + other.name + "' at " + (other.host.empty() ? other.address.text() : other.host);
        if (host.is_in_file(file, other.name, other.address)) continue;
        if (!other.answers) {
            dhcp.note("lease-database", who + " does not know the leases in " + file +
                                            ", a file of this host: let only one of the two "
                                            "answer clients, or give both one database "
                                            "(postgresql, mysql)");
        } else if (is_taken_over(dhcp)) {
            dhcp.error(
                "lease-database",
                who +
                    " would give the addresses of this server's clients to others: leases are in " +
                    file +
                    ", a file of this host, and are never copied. Give all servers one database, "
                    "of type postgresql or mysql. Only containers of one host may share a file: "
                    "then write 'type: sqlite' and its name");
        } else {
            dhcp.note("lease-database", who + " must open this very file, " + file +
                                            ": on another host it needs a database of type "
                                            "postgresql or mysql, as this server does");
        }
    }
}

}  // namespace leasehold
