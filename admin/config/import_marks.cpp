#include "admin/config/import_marks.h"

namespace leasehold {
namespace {

/// The first 24 of a write_id's 63 bits. Databases keep it, so it must never change.
constexpr std::uint64_t kImportMark = 0x1a9027;
constexpr unsigned kImportMarkShift = 39;
constexpr std::uint64_t kRevisionsPerPage = 1000;

}  // namespace

std::uint64_t marked_as_import(std::uint64_t random) {
    return kImportMark << kImportMarkShift | random % (std::uint64_t{1} << kImportMarkShift);
}

Result<std::size_t> mark_imported_reservations(ConfigStore& store, const ChangeResult& import,
                                               const std::set<ObjectKey>& protected_keys,
                                               std::uint64_t write_id) {
    ConfigObjects own = import.changes;
    std::erase_if(own, [&](const auto& one) {
        return one.first.kind != ObjectKind::Reservation || one.second == nullptr ||
               protected_keys.contains(one.first);
    });
    if (own.empty()) return 0;
    const Revision& base = import.after->revision;
    const Revision marking{
        base.number + 1,
        write_id,
        {},
        base.author,
        "marks the reservations that revision " + std::to_string(base.number) + " has imported"};
    const auto written = store.append(base, marking, own);
    if (!written) return std::unexpected(written.error());
    if (!*written) return fail("another writer was first");
    return own.size();
}

bool ImportMarks::is_import(std::uint64_t revision) {
    const std::uint64_t page = revision / kRevisionsPerPage;
    if (!error_ && !pages_read_.contains(page)) {
        const auto read = store_.revisions((page + 1) * kRevisionsPerPage - 1, kRevisionsPerPage);
        if (!read) {
            error_ = read.error();
            return false;
        }
        for (const Revision& one : *read) {
            if (one.write_id >> kImportMarkShift == kImportMark) imports_.insert(one.number);
        }
        pages_read_.insert(page);
    }
    return imports_.contains(revision);
}

}  // namespace leasehold
