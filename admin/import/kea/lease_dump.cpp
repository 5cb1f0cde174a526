#include "admin/import/kea/lease_dump.h"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "admin/command/command.h"
#include "admin/command/output_file.h"
#include "admin/command/progress_bar.h"
#include "admin/import/kea/kea_csv.h"
#include "admin/migrate/migrator.h"
#include "base/text.h"
#include "store/lease_store.h"
#include "store/open/session_factory.h"
#include "store/private_file.h"

namespace leasehold {
namespace {

/// Kea 2.2's limit for client identifiers and DUIDs, of which the wire carries 255.
constexpr std::size_t kKeaClientIdMax = 128;

/// Rows of the table, a page at a time.
class DumpedRows {
  public:
    DumpedRows(LeaseStore& store, LeaseKind kind) : store_(store) { filter_.kind = kind; }

    /// To be called first, and after each row. Error: the database failed.
    Result<void> step() {
        if (started_ && ++at_ < page_.rows.size()) return {};
        at_ = 0;
        do {
            if (started_ && page_.last) {
                page_.rows.clear();
                return {};
            }
            if (!page_.rows.empty()) cursor_.after = page_.rows.back().address;
            auto page = store_.list(filter_, cursor_);
            if (!page) return std::unexpected(page.error());
            page_ = std::move(*page);
            started_ = true;
        } while (page_.rows.empty());
        return {};
    }
    /// nullptr: no more.
    const Lease* row() const { return at_ < page_.rows.size() ? &page_.rows[at_] : nullptr; }

  private:
    LeaseStore& store_;
    LeaseFilter filter_;
    Cursor cursor_;
    Page<Lease> page_;
    std::size_t at_ = 0;
    bool started_ = false;
};

Result<void> confirm(const AdminOptions& options, const OutputTarget& target, std::ostream& out) {
    if (options.yes || target.streams || !std::filesystem::exists(options.output_file)) return {};
    if (ask_yes("Output file, " + options.output_file + ", exists. Remove it and go on?", out))
        return {};
    return fail(options.output_file + " exists and was left as it is");
}

/// Of clients that a Kea does not know once it has read the file.
struct TooLong {
    std::size_t count = 0;
    Ip first;

    void look_at(const Lease& lease) {
        if (lease.client_id.size() > kKeaClientIdMax && count++ == 0) first = lease.address;
    }
    void tell(KeaFamily family, std::ostream& error) const {
        if (count == 0) return;
        error << "WARNING/leasehold-admin: " << counted(count, "lease") << " with a "
              << (family == KeaFamily::V4 ? "client identifier" : "DUID") << " of more than "
              << kKeaClientIdMax << " octets (first " << first.text()
              << "): Kea 2.2 leaves those lines out when it reads the file, and may give their "
                 "addresses to others\n";
    }
};

/// Ascending by address, addresses and prefixes among each other: what reads it needs no memory.
Result<std::size_t> write_leases(LeaseStore& store, KeaFamily family, std::ostream& file,
                                 TooLong& too_long, ProgressBar& progress) {
    std::vector<DumpedRows> all;
    if (family == KeaFamily::V4) {
        all.emplace_back(store, LeaseKind::V4);
    } else {
        all.emplace_back(store, LeaseKind::Na);
        all.emplace_back(store, LeaseKind::Pd);
    }
    for (DumpedRows& rows : all)
        if (auto stepped = rows.step(); !stepped) return std::unexpected(stepped.error());
    file << kea_csv_header(family) << '\n';
    for (std::size_t written = 0;; progress.at(0, ++written)) {
        DumpedRows* next = nullptr;
        for (DumpedRows& rows : all) {
            if (rows.row() == nullptr) continue;
            if (next == nullptr || rows.row()->address < next->row()->address) next = &rows;
        }
        if (next == nullptr) return written;
        too_long.look_at(*next->row());
        file << kea_csv_line(*next->row()) << '\n';
        if (auto stepped = next->step(); !stepped) return std::unexpected(stepped.error());
    }
}

/// Writes them all behind what is at the path: nothing, unless the shell says otherwise.
Result<std::size_t> write_file(const AdminOptions& options, KeaFamily family,
                               const std::string& path, std::ostream& out, std::ostream& error) {
    const auto store = open_leases(options.database, Random(0));
    std::ofstream file(path, std::ios::binary | std::ios::app);
    if (!file) return fail("cannot write the file " + path + ": " + std::strerror(errno));
    ProgressBar progress(out, output_is_terminal(), 0);
    TooLong too_long;
    auto written = write_leases(*store, family, file, too_long, progress);
    progress.finish();
    too_long.tell(family, error);
    file.close();
    if (written && !file)
        return fail("cannot write the file " + path + ": " + std::strerror(errno));
    return written;
}

/// Under another name first: what stood there before is whole until the new one is.
Result<std::size_t> replace_file(const AdminOptions& options, KeaFamily family,
                                 const std::string& path, std::ostream& out, std::ostream& error) {
    const std::string part = path + ".part";
    std::error_code failed;
    std::filesystem::remove(part, failed);  // of a dump that was interrupted
    if (auto made = make_private_file(part); !made) return std::unexpected(made.error());
    auto written = write_file(options, family, part, out, error);
    if (written) {
        std::filesystem::rename(part, path, failed);
        if (!failed) return written;
        written = fail("cannot write the file " + path + ": " + failed.message());
    }
    std::filesystem::remove(part, failed);
    return written;
}

}  // namespace

int lease_dump(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    if (options.family == LeaseFamily::Unsaid)
        return refuse(error, {"lease-dump: -4 or -6 is missing"});
    if (options.output_file.empty())
        return refuse(error, {"lease-dump: -o FILE is missing: the file to write"});
    const auto version = read_schema_version(options.database);
    if (!version) return refuse(error, version.error());
    if (auto fits = check_schema(*version); !fits) return refuse(error, fits.error());
    const auto target = output_target(options.output_file);
    if (!target) return refuse(error, target.error());
    if (auto yes = confirm(options, *target, out); !yes) return refuse(error, yes.error());
    const bool v4 = options.family == LeaseFamily::V4;
    // The leases may go to where `out` does.
    std::ostream& messages = target->streams ? error : out;
    const auto written = (target->streams ? write_file : replace_file)(
        options, v4 ? KeaFamily::V4 : KeaFamily::V6, target->path, messages, error);
    if (!written) return refuse(error, written.error());
    messages << (v4 ? "lease4" : "lease6") << " successfully dumped to " << options.output_file
             << ": " << counted(*written, "lease") << "\n";
    return 0;
}

}  // namespace leasehold
