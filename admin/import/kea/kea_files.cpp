#include "admin/import/kea/kea_files.h"

#include <sys/stat.h>

#include <algorithm>
#include <optional>

#include "admin/import/foreign_leases.h"

namespace leasehold {
namespace {

/// People put a title above the header, and Excel "sep=;".
constexpr std::size_t kTitleLinesMax = 10;
const std::string kTooLong = "a line of more than 1 MiB is none of Kea's";

std::string name_of(KeaFamily family) { return family == KeaFamily::V4 ? "IPv4" : "IPv6"; }

bool has_nuls(const FileLineReader& line) { return line.text().find('\0') != std::string::npos; }

Result<KeaCsvLine> read_line(const KeaCsvReader& reader, const FileLineReader& line) {
    if (line.is_too_long()) return fail(kTooLong);
    return reader.read(line.text());
}

/// A power cut can leave a new file empty, or with NULs in place of its header.
bool has_lost_header(const InputFile& file) {
    FileLineReader lines(file);
    const auto more = lines.next();
    return more && (!*more || lines.text().starts_with('\0'));
}

/// Goes to the line behind the header. Fails with the first line's fault if no line is a header.
Result<KeaCsvReader> read_header(FileLineReader& lines, const InputFile& file,
                                 const SubnetPlan& plan) {
    std::optional<Error> first;
    for (std::size_t i = 0; i < kTitleLinesMax; ++i) {
        const auto more = lines.next();
        if (!more) return std::unexpected(more.error());
        if (!*more) break;
        auto reader =
            lines.is_too_long() ? fail(kTooLong) : KeaCsvReader::from_header(lines.text(), plan);
        if (reader) return reader;
        if (!first) first = reader.error();
    }
    if (!first) return fail("the file " + file.path() + " is empty");
    if (const std::string foreign = foreign_leases(file, "kea-csv"); !foreign.empty())
        return fail(foreign);
    return fail(file.path() + ":1: " + first->message +
                ". Kea's lease file is often /var/lib/kea/kea-leases4.csv");
}

/// A name, and which file has it.
struct NamedFile {
    std::string path;
    dev_t device = 0;
    ino_t inode = 0;
    bool operator==(const NamedFile&) const = default;
};

/// In the order in which Kea loads them. If there is none, the file itself: opening it says why.
std::vector<NamedFile> files_beside(const std::string& path) {
    std::vector<NamedFile> files;
    const auto add = [&](const std::string& name) {
        struct stat found = {};
        if (stat(name.c_str(), &found) == 0) files.push_back({name, found.st_dev, found.st_ino});
        return !files.empty();
    };
    if (!add(path + ".completed")) {
        add(path + ".2");
        add(path + ".1");
    }
    if (!add(path)) files.push_back({path});
    return files;
}

Result<std::vector<InputFile>> open_all(const std::vector<NamedFile>& named, const OpenFile& open) {
    std::vector<InputFile> files;
    for (const NamedFile& one : named) {
        auto file = open(one.path);
        if (!file) return std::unexpected(file.error());
        files.push_back(std::move(*file));
    }
    return files;
}

}  // namespace

Result<std::vector<InputFile>> open_kea_lease_files(const std::string& path, const OpenFile& open) {
    // A cleanup renames three times, and the next one is minutes away.
    constexpr int kTriesMax = 20;
    std::vector<NamedFile> named = files_beside(path);
    for (int i = 0; i < kTriesMax; ++i) {
        auto files = open_all(named, open);
        std::vector<NamedFile> now = files_beside(path);
        if (now == named) return files;
        named = std::move(now);
    }
    return fail("Kea renamed " + path + " again and again while it was opened: run the same " +
                "command again");
}

Result<KeaFiles> KeaFiles::read(std::vector<InputFile> opened, SubnetPlan plan) {
    KeaFiles files;
    files.plan_ = std::move(plan);
    files.files_ = std::move(opened);
    std::optional<KeaFamily> family;
    const bool has_any_header = !std::ranges::all_of(files.files_, has_lost_header);
    for (const InputFile& file : files.files_) {
        files.octets_ += file.size();
        if (has_any_header && has_lost_header(file)) continue;
        FileLineReader lines(file);
        const auto reader = read_header(lines, file, {});
        if (!reader) return std::unexpected(reader.error());
        files.spare_header_ = lines.text();
        if (family && *family != reader->family())
            return fail(file.path() + " holds leases of " + name_of(reader->family()) + ", " +
                        files.files_.front().path() + " of " + name_of(*family));
        family = reader->family();
    }
    if (!family) return fail("there is no lease file to read");
    files.family_ = *family;
    const auto ascending = files.addresses_ascend();
    if (!ascending) return std::unexpected(ascending.error());
    files.ascending_ = *ascending;
    if (!files.ascending_) {
        if (auto found = files.find_last_lines(); !found) return std::unexpected(found.error());
    }
    return files;
}

Result<KeaCsvReader> KeaFiles::reader_for(FileLineReader& lines, const InputFile& file) const {
    return has_lost_header(file) ? KeaCsvReader::from_header(spare_header_, plan_)
                                 : read_header(lines, file, plan_);
}

Result<void> KeaFiles::each_line(const Lines& lines) const {
    for (std::size_t number = 0; number < files_.size(); ++number) {
        const InputFile& file = files_[number];
        FileLineReader line(file);
        const auto reader = reader_for(line, file);
        if (!reader) return std::unexpected(reader.error());
        for (;;) {
            const auto more = line.next();
            if (!more) return std::unexpected(more.error());
            if (!*more) break;
            if (reader->is_blank(line.text())) continue;
            if (auto done = lines(*reader, line, static_cast<std::uint8_t>(number)); !done)
                return done;
        }
    }
    return {};
}

/// Of one kind of lease after the other, as lease-dump writes them; the first two lines out of
/// order end the search.
Result<bool> KeaFiles::addresses_ascend() const {
    std::optional<Ip> last;
    bool ascend = true;
    const auto looked = each_line(
        [&](const KeaCsvReader& reader, const FileLineReader& line, std::uint8_t) -> Result<void> {
            const auto address = reader.read_address(line.text());
            if (!address) return {};
            ascend = !last || *last < *address;
            last = *address;
            if (!ascend) return fail("");
            return {};
        });
    if (!looked && ascend) return std::unexpected(looked.error());
    return ascend;
}

Result<void> KeaFiles::find_last_lines() {
    const auto looked = each_line([&](const KeaCsvReader& reader, const FileLineReader& line,
                                      std::uint8_t file) -> Result<void> {
        // A line that is wrong says nothing about its address: the one before it counts.
        const auto read = read_line(reader, line);
        if (read) {
            last_.push_back({read->lease.address, file, static_cast<std::uint32_t>(line.number()),
                             line.offset()});
        }
        has_wrong_ = has_wrong_ || !read || has_nuls(line);
        return {};
    });
    if (!looked) return looked;
    std::ranges::sort(last_, std::ranges::greater());
    const auto same = [](const Place& one, const Place& other) {
        return one.address == other.address;
    };
    last_.erase(std::unique(last_.begin(), last_.end(), same), last_.end());
    last_.shrink_to_fit();
    std::ranges::reverse(last_);
    return {};
}

std::string KeaFiles::where(std::uint8_t file, std::size_t line) const {
    return files_[file].path() + ":" + std::to_string(line);
}

Result<void> KeaFiles::visit_stream(const Visitor& visitor, bool only_wrong) const {
    std::uint64_t octets = 0;
    return each_line([&](const KeaCsvReader& reader, const FileLineReader& line,
                         std::uint8_t file) -> Result<void> {
        octets += line.end() - line.offset();
        auto read = read_line(reader, line);
        if (has_nuls(line)) {
            visitor.wrong(where(file, line.number()),
                          "NULs stand in place of lost lines, as after a power cut");
        } else if (!read) {
            visitor.wrong(where(file, line.number()), read.error().message);
        }
        if (!read || only_wrong) return {};
        return visitor.lease(std::move(*read), where(file, line.number()), octets);
    });
}

Result<void> KeaFiles::visit(const Visitor& visitor) const {
    if (ascending_) return visit_stream(visitor, false);
    if (has_wrong_) {
        if (auto told = visit_stream(visitor, true); !told) return told;
    }
    std::vector<KeaCsvReader> readers;
    for (const InputFile& file : files_) {
        FileLineReader lines(file);
        auto reader = reader_for(lines, file);
        if (!reader) return std::unexpected(reader.error());
        readers.push_back(std::move(*reader));
    }
    std::uint64_t octets = 0;
    for (const Place& place : last_) {
        FileLineReader line(files_[place.file], place.offset);
        const auto more = line.next();
        if (!more) return std::unexpected(more.error());
        auto read = readers[place.file].read(line.text());
        if (!read || read->lease.address != place.address)
            return fail(files_[place.file].path() + " was changed while it was read");
        octets += line.text().size() + 1;
        auto taken = visitor.lease(std::move(*read), where(place.file, place.line), octets);
        if (!taken) return taken;
    }
    return {};
}

}  // namespace leasehold
