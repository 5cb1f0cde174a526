#include "admin/import/kea/lease_upload.h"

#include "admin/command/command.h"
#include "admin/command/progress_bar.h"
#include "admin/import/import_command.h"
#include "admin/import/kea/kea_files.h"
#include "admin/import/lease_import.h"
#include "base/text.h"

namespace leasehold {
namespace {

Result<void> check_family(const AdminOptions& options, const KeaFiles& files) {
    if (options.family == LeaseFamily::Unsaid) return {};
    const bool v4 = files.family() == KeaFamily::V4;
    if (v4 == (options.family == LeaseFamily::V4)) return {};
    return fail(options.input + " holds leases of " +
                (v4 ? "IPv4, not IPv6: -4" : "IPv6, not IPv4: -6"));
}

/// Ethernet addresses have 6 octets, EUI-64 has 8, and InfiniBand 20. Anything else is probably a
/// client identifier in the wrong column. Empty if the lease looks right.
std::string doubt_of(const Lease& lease) {
    const std::size_t size = lease.hwaddr.size();
    if (lease.state == LeaseState::Declined || size == 0 || size == 6 || size == 8) return "";
    if (size == 20 && (lease.kind != LeaseKind::V4 || !lease.client_id.empty())) return "";
    return "hwaddr has " + counted(size, "octet") +
           " and is no usual hardware address, so the client may not be recognised; a client "
           "identifier belongs into client_id, and lists of Windows into import windows-leases";
}

Result<LeaseImport> open_import(const AdminOptions& options, LoadMode mode, std::ostream& error) {
    if (options.dry_run) return LeaseImport::dry_run(error);
    return LeaseImport::open(options.database, mode, error);
}

int load(const AdminOptions& options, std::vector<InputFile> opened, LoadMode mode,
         std::ostream& out, std::ostream& error) {
    const auto plan = import_plan(options, out);
    if (!plan) return refuse(error, plan.error());
    const auto files = KeaFiles::read(std::move(opened), *plan);
    if (!files) return refuse(error, files.error());
    if (auto right = check_family(options, *files); !right) return refuse(error, right.error());
    auto import = open_import(options, mode, error);
    if (!import) return refuse(error, import.error());
    ProgressBar progress(out, output_is_terminal(), files->octets());
    auto done =
        files->visit({.lease = [&](KeaCsvLine line, const std::string& where,
                                   std::uint64_t octets) -> Result<void> {
                          if (line.deleted) {
                              import->count_deleted();
                              return {};
                          }
                          progress.at(octets, import->total());
                          if (const std::string doubt = doubt_of(line.lease); !doubt.empty())
                              import->warn(where, doubt);
                          return import->add(std::move(line.lease), where);
                      },
                      .wrong = [&](const std::string& where,
                                   const std::string& why) { import->add_wrong(where, why); }});
    if (done) done = import->finish();
    progress.finish();
    const int code = import->summary(out);
    if (files->family() == KeaFamily::V6) say_who_renews("-i kea-dhcp6-serverid", out);
    if (!done)
        return refuse(
            error, {done.error().message + "; run the same command again, it goes on from here"});
    return code;
}

}  // namespace

int lease_upload(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    if (options.input.empty())
        return refuse(error, {"lease-upload: -i FILE is missing: the file to read"});
    auto file = InputFile::open(options.input);
    if (!file) return refuse(error, file.error());
    return load(options, {std::move(*file)}, LoadMode::Protect, out, error);
}

int import_kea_csv(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    if (options.input.empty())
        return refuse(error, {"import kea-csv: -i FILE is missing, such as "
                              "/var/lib/kea/kea-leases4.csv"});
    auto files = open_kea_lease_files(options.input);
    if (!files) return refuse(error, files.error());
    for (const InputFile& file : *files) out << "Reading " << file.path() << "\n";
    return load(options, std::move(*files), LoadMode::Follow, out, error);
}

}  // namespace leasehold
