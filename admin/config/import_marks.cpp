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
