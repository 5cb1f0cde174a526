#include "admin/convert/spreadsheet.h"

#include <algorithm>

#include "admin/import/kea/kea_csv.h"
#include "admin/import/lists/text_file.h"
#include "base/text.h"
#include "codec/option_value.h"

namespace leasehold::convert {
namespace {

using Cells = std::vector<std::string>;
constexpr std::size_t kRowSizeMax = 65536, kNoColumn = SIZE_MAX;

Cells cells_of(std::string_view row, char separator) {
    Cells cells;
    const KeaCsvValues values(row.substr(0, kRowSizeMax), separator);
    for (const std::string_view value : values.all()) {
        std::string cell(value);
        for (std::size_t at = 0; (at = cell.find("\u00a0", at)) != cell.npos;)
            cell.replace(at, 2, " ");
        // Both forms keep a spreadsheet from taking the text for a number.
        if (cell.starts_with("=\"") && cell.size() > 2) cell = cell.substr(2, cell.size() - 3);
        cells.emplace_back(trimmed(std::string_view(cell).substr(cell.starts_with('\'') ? 1 : 0)));
    }
    return cells;
}

Result<Ip> any_address_in(const std::string& cell) {
    return address_in(cell, cell.find(':') == cell.npos ? Family::V4 : Family::V6);
}

/// At least a whole hardware address. A spreadsheet drops the leading zeros of one without letters.
std::optional<Bytes> identifier_in(const std::string& cell) {
    const auto value = option_from_hex(cell);
    const bool lost_a_digit = cell.size() == 11 && cell.find_first_of(":-") == cell.npos;
    if (!value || value->size() < 6 || value->size() > 130 || lost_a_digit ||
        address_in(cell, Family::V4))
        return std::nullopt;
    return *value;
}

struct Columns {
    char separator = ',';
    std::size_t address = kNoColumn, client = kNoColumn, name = kNoColumn, comment = kNoColumn;
    std::size_t state = kNoColumn;  ///< Windows lists leases and reservations together
    std::size_t first_line = 0;     ///< the index of the line after the header
    std::vector<std::string> unused = {};
};

/// Takes the columns that the header names. False: it is no header.
bool read_header(const Cells& header, Columns& columns) {
    Columns named{columns.separator};
    for (std::size_t i = 0; i < header.size(); ++i) {
        std::string title = lower_case(header[i]);
        std::erase_if(title, [](char c) { return c < 'a' || c > 'z'; });
        const auto has = [&](std::string_view parts) {
            return std::ranges::any_of(split(parts, ' '), [&](std::string_view part) {
                return title.find(part) != title.npos;
            });
        };
        std::size_t* column = nullptr;
        if (has("name host device nom")) column = &named.name;
        if (title.starts_with("ip") || title.ends_with("ip") || has("ipaddr ipadr") ||
            is_one_of(title, "address fixedaddress"))
            column = &named.address;
        if (has("mac hwaddr hardware ethernet clientid uniqueid duid") && !has("machine"))
            column = &named.client;
        if (has("descr comment note remark")) column = &named.comment;
        if (has("addressstate leaseexpir leaseablauf") && title != "leaseexpirytime")
            column = &named.state;
        if (column != nullptr && (*column == kNoColumn || title == "hostname")) {
            *column = i;
        } else if (!title.empty() && i != columns.address && i != columns.client) {
            named.unused.push_back(header[i]);
        }
    }
    if (named.address == kNoColumn && named.client == kNoColumn) return false;
    if (named.address == kNoColumn) named.address = columns.address;
    if (named.client == kNoColumn) named.client = columns.client;
    columns = named;
    return true;
}

/// Tells the columns by what a row has in them.
Columns columns_like(const Cells& cells, char separator) {
    Columns columns{separator};
    for (std::size_t i = 0; i < cells.size(); ++i) {
        std::size_t* column = columns.name == kNoColumn ? &columns.name : &columns.comment;
        if (identifier_in(cells[i])) column = &columns.client;
        if (any_address_in(cells[i])) column = &columns.address;
        if (*column == kNoColumn && !integer_in(cells[i])) *column = i;
    }
    return columns;
}

std::optional<Columns> find_columns(std::string_view text) {
    const std::vector<std::string_view> lines = text_lines(text.substr(0, kRowSizeMax));
    for (std::size_t at = 0; at < lines.size(); ++at) {
        for (const char separator : {'\t', ';', ','}) {
            Columns columns = columns_like(cells_of(lines[at], separator), separator);
            if (columns.address == kNoColumn || columns.client == kNoColumn ||
                lines[at].starts_with('#'))
                continue;
            for (std::size_t above = at; above-- > 0 && columns.first_line == 0;) {
                const Cells cells = cells_of(lines[above], separator);
                const Columns values = columns_like(cells, separator);
                const bool has_values = values.address != kNoColumn || values.client != kNoColumn;
                if (!has_values && read_header(cells, columns)) columns.first_line = above + 1;
            }
            return columns;
        }
    }
    return std::nullopt;
}

Result<SiteHost> host_in(const Cells& cells, const Columns& columns, Origin origin) {
    const auto cell = [&](std::size_t column) {
        return column < cells.size() ? cells[column] : "";
    };
    const auto address = any_address_in(cell(columns.address));
    if (!address) return std::unexpected(address.error());
    const std::string state = lower_case(cell(columns.state));
    if (!state.empty() && state.find("reserv") == state.npos)
        return fail("a lease, which import windows-leases brings");
    const auto id = identifier_in(cell(columns.client));
    if (!id)
        return fail("expected a hardware address, got " + shown(cell(columns.client)) +
                    " (a spreadsheet changes it unless its column is formatted as text)");
    SiteHost host{origin, {IdentifierType::HwAddress, *id}, cell(columns.comment), "", {*address}};
    if (id->size() != 6)
        host.identifier.type = address->is_v4() ? IdentifierType::ClientId : IdentifierType::Duid;
    host.set_name(cell(columns.name));
    return host;
}

}  // namespace

bool is_spreadsheet(std::string_view text) { return find_columns(text).has_value(); }

void report_row(Origin origin, const std::string& problem, Sources& sources) {
    sources.gap(origin, problem, "This reservation is missing.",
                "Correct the row, and repeat the command.");
}

std::vector<SiteHost> read_spreadsheet(const SourceFile& file, Sources& sources) {
    const auto columns = find_columns(file.text);
    if (!columns) {
        sources.stop(
            sources.add(file.index, 1),
            "expected rows with an IP address and a hardware address: save the table as CSV");
        return {};
    }
    if (!columns->unused.empty()) {
        sources.note(sources.add(file.index, static_cast<int>(columns->first_line)),
                     "These columns are not used: " + join(columns->unused, ", ", shown) + ".");
    }
    const std::vector<std::string_view> lines = text_lines(file.text);
    std::vector<SiteHost> hosts;
    std::map<Ip, Origin> addresses;
    for (std::size_t at = columns->first_line; at < lines.size() && sources.ok(); ++at) {
        std::string row(lines[at].substr(0, kRowSizeMax));
        if (row.starts_with('#') || row.starts_with("sep=") ||
            row.find_first_not_of(",;\t\" ") == row.npos)
            continue;
        const Origin origin = sources.add(file.index, static_cast<int>(at) + 1);
        // A cell in quotes may have several lines.
        const bool opens_cell =
            row.starts_with('"') || row.find({columns->separator, '"'}) != row.npos;
        for (bool is_open = opens_cell && std::ranges::count(row, '"') % 2 != 0;
             is_open && sources.ok();) {
            if (++at == lines.size())
                sources.stop(origin, "a cell's quote has no end: save the table again");
            if (sources.ok()) row.append(" ").append(lines[at]);
            is_open = sources.ok() && std::ranges::count(lines[at], '"') % 2 == 0;
        }
        auto host = host_in(cells_of(row, columns->separator), *columns, origin);
        if (!host) {
            report_row(origin, host.error().message, sources);
        } else if (const auto [first, is_new] = addresses.emplace(host->addresses.front(), origin);
                   !is_new) {
            report_row(origin,
                       first->first.text() + " is also reserved at " + sources.place(first->second),
                       sources);
        } else {
            hosts.push_back(std::move(*host));
        }
    }
    return hosts;
}

}  // namespace leasehold::convert
