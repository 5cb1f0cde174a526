#include "admin/import/lists/windows_records.h"

#include <algorithm>
#include <span>

#include "admin/import/kea/kea_csv.h"
#include "admin/import/lists/text_file.h"
#include "base/text.h"

namespace leasehold {
namespace {

using WindowsLines = std::span<const std::string_view>;

/// PowerShell's objects have some twenty properties.
constexpr std::size_t kWindowsColumnsMax = 100;

bool names_the_address(std::string_view line) {
    return lower_case(line.substr(0, 4096)).find("ipaddress") != std::string::npos;
}

bool is_underline(std::string_view line) {
    return line.find("--") != line.npos && line.find_first_not_of("- ") == line.npos;
}

void read_windows_csv(WindowsLines lines, std::size_t header, const TakeWindowsRecord& take) {
    const char separator = lines[header][lines[header].find_first_of(",;\t")];
    const KeaCsvValues names(lines[header], separator);
    for (std::size_t at = header + 1; at < lines.size(); ++at) {
        WindowsRecord record{at + 1, {}};
        std::string line(lines[at]);
        // A description may have several lines.
        auto quotes = std::ranges::count(line, '"');
        for (std::size_t end = at + 1; quotes % 2 != 0 && end < std::min(lines.size(), at + 20);) {
            quotes += std::ranges::count(lines[end], '"');
            line += " " + std::string(lines[end]);
            if (quotes % 2 == 0) at = end;
            ++end;
        }
        // Files of several scopes may have been joined, each with its header.
        if (trimmed(line).find_first_not_of(separator) == line.npos || line.starts_with('#') ||
            line == lines[header])
            continue;
        const KeaCsvValues values(line, separator);
        const auto size = std::min({names.all().size(), values.all().size(), kWindowsColumnsMax});
        for (std::size_t i = 0; i < size; ++i) {
            std::string name = lower_case(trimmed(names.all()[i]));
            std::erase_if(name, [](char c) { return c == ' ' || c == '_'; });
            record.fields.emplace(std::move(name), trimmed(values.all()[i]));
        }
        take(std::move(record));
    }
}

/// Cuts a line of a table at the given columns, which count characters.
std::vector<std::string_view> table_cells(std::string_view line,
                                          const std::vector<std::size_t>& starts) {
    std::vector<std::string_view> cells;
    std::size_t column = 0;
    for (std::size_t i = 1; i < starts.size(); ++i) {
        std::size_t size = 0;
        for (; size < line.size(); ++size) {
            const bool continues = (static_cast<std::uint8_t>(line[size]) & 0xc0U) == 0x80U;
            if (!continues && column == starts[i]) break;
            if (!continues) ++column;
        }
        cells.push_back(trimmed(line.substr(0, size)));
        line.remove_prefix(size);
    }
    cells.push_back(trimmed(line));
    return cells;
}

void read_windows_table(WindowsLines lines, std::size_t header, const TakeWindowsRecord& take) {
    std::vector<std::size_t> starts;
    std::vector<std::string_view> names;
    for (std::size_t at = header; at < lines.size(); ++at) {
        if (at + 1 < lines.size() && is_underline(lines[at + 1])) {
            const std::string_view underline = lines[at + 1];
            starts.clear();
            for (std::size_t i = underline.find('-');
                 i != underline.npos && starts.size() < kWindowsColumnsMax;
                 i = underline.find('-', underline.find(' ', i)))
                starts.push_back(i);
            names = table_cells(lines[at++], starts);
        } else if (!trimmed(lines[at]).empty()) {
            WindowsRecord record{at + 1, {}};
            const auto cells = table_cells(lines[at], starts);
            for (std::size_t i = 0; i < names.size(); ++i)
                record.fields.emplace(lower_case(names[i]), cells[i]);
            take(std::move(record));
        }
    }
}

/// "Name : value", an empty line between objects. A long value goes on in an indented line.
void read_windows_list(WindowsLines lines, const TakeWindowsRecord& take) {
    WindowsRecord record;
    std::string* value = nullptr;
    for (std::size_t at = 0; at <= lines.size(); ++at) {
        const std::string_view line = at < lines.size() ? lines[at] : "";
        const std::size_t colon = line.find(" :");
        if (trimmed(line).empty()) {
            if (!record.fields.empty()) take(std::move(record));
            record = {};
            value = nullptr;
        } else if (colon != line.npos && record.fields.size() < kWindowsColumnsMax) {
            if (record.fields.empty()) record.line = at + 1;
            value = &record.fields[lower_case(trimmed(line.substr(0, colon)))];
            *value = trimmed(line.substr(colon + 2));
        } else if (value != nullptr) {
            *value += trimmed(line);
        }
    }
}

}  // namespace

Result<void> read_windows_records(std::string_view text, const TakeWindowsRecord& take) {
    const std::string_view start = trimmed(text);
    if (start.starts_with('<')) return read_windows_xml(start, take);
    if (start.starts_with('[') || start.starts_with('{')) return read_windows_json(text, take);
    const std::vector<std::string_view> lines = text_lines(text);
    const auto header =
        static_cast<std::size_t>(std::ranges::find_if(lines, names_the_address) - lines.begin());
    if (header == lines.size())
        return fail("1: expected a column IPAddress, as Get-DhcpServerv4Lease writes it");
    if (header + 1 < lines.size() && is_underline(lines[header + 1])) {
        read_windows_table(lines, header, take);
    } else if (lines[header].find_first_of(",;\t") != std::string_view::npos) {
        read_windows_csv(lines, header, take);
    } else {
        read_windows_list(lines, take);
    }
    return {};
}

}  // namespace leasehold
