#include "store/hosts/host_row.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "config/stored_options.h"
#include "domain/hostname.h"

namespace leasehold {
namespace {

/// Takes the cells of a row by the names of their columns.
class HostCells {
  public:
    HostCells(const Row& row, Family family)
        : row_(row),
          columns_(family == Family::V4 ? std::span<const std::string_view>(kHostColumns)
                                        : kHostColumns6) {}

    /// NULL is empty.
    std::string text(std::string_view column) const {
        const Cell& cell = at(column);
        if (const auto* text = std::get_if<std::string>(&cell)) return *text;
        const auto* bytes = std::get_if<Bytes>(&cell);
        return bytes == nullptr ? std::string() : to_string(*bytes);
    }
    std::int64_t number(std::string_view column) const {
        const auto* number = std::get_if<std::int64_t>(&at(column));
        return number == nullptr ? -1 : *number;
    }

  private:
    /// What only the other family has is empty.
    const Cell& at(std::string_view column) const {
        static const Cell kNone{};
        const auto found = std::ranges::find(columns_, column);
        if (found == columns_.end()) return kNone;
        return row_.at(static_cast<std::size_t>(found - columns_.begin()));
    }

    const Row& row_;
    std::span<const std::string_view> columns_;
};

std::optional<IdentifierType> type_of(std::string_view name) {
    constexpr std::array kTypes = {IdentifierType::HwAddress, IdentifierType::Duid,
                                   IdentifierType::CircuitId, IdentifierType::ClientId,
                                   IdentifierType::FlexId};
    const auto* found =
        std::ranges::find_if(kTypes, [&](IdentifierType type) { return name_of(type) == name; });
    return found == kTypes.end() ? std::nullopt : std::optional(*found);
}

std::optional<Bytes> octets_of(std::string text) {
    std::erase(text, ':');
    const auto octets = from_hex(text);
    return octets && !octets->empty() ? std::optional(*octets) : std::nullopt;
}

/// An address that is none is a problem; 0.0.0.0 says nothing.
std::optional<Ip> address_of(const HostCells& cells, std::string_view column, HostRow& row) {
    const std::string text = cells.text(column);
    if (text.empty()) return std::nullopt;
    const auto address = Ip::from_text(text);
    if (!address || !address->is_v4()) {
        row.problems.push_back(std::string(column) + " '" + text + "' is no IPv4 address");
        return std::nullopt;
    }
    return *address == Ip::v4(0) ? std::nullopt : std::optional(*address);
}

/// Of IPv6: nothing if none is said, or it is none, which is a problem.
std::optional<Prefix> prefix_of(const HostCells& cells, const std::string& column,
                                const std::string& length, HostRow& row) {
    const std::string address = cells.text(column);
    if (address.empty() || address == "::") return std::nullopt;
    const auto prefix = Prefix::from_text(address + "/" + std::to_string(cells.number(length)));
    if (prefix && !prefix->address.is_v4()) return *prefix;
    row.problems.push_back(column + ": " +
                           (prefix ? "'" + address + "' is not of IPv6" : prefix.error().message));
    return std::nullopt;
}

void read_prefix(const HostCells& cells, HostRow& row) {
    const auto prefix = prefix_of(cells, "address", "prefix_len", row);
    if (!prefix) return;
    auto excluded = prefix_of(cells, "excluded_prefix", "excluded_prefix_len", row);
    if (excluded && (excluded->length <= prefix->length || !prefix->contains(excluded->address))) {
        row.problems.push_back("excluded_prefix " + excluded->text() + " is no part of " +
                               prefix->text());
        excluded.reset();
    }
    row.reservation.prefixes = {*prefix};
    row.reservation.excluded = {excluded};
}

/// A column's length counts characters, but a packet has room for octets. A blank or CR at either
/// end comes from a pasted list, and is dropped.
std::string text_of(const HostCells& cells, std::string_view column, std::size_t size_max,
                    HostRow& row) {
    std::string text(trimmed(cells.text(column)));
    if (text.size() <= size_max) return text;
    row.problems.push_back(std::string(column) + " has " + std::to_string(text.size()) +
                           " bytes, at most " + std::to_string(size_max) + " fit");
    return {};
}

}  // namespace

Result<HostRow> read_host(const Row& row, const OptionSchema& schema, bool with_options) {
    const HostCells cells(row, schema.family());
    HostRow read;
    Reservation& host = read.reservation;
    const auto type = type_of(trimmed(cells.text("identifier_type")));
    const auto octets = octets_of(cells.text("identifier"));
    const std::int64_t subnet = cells.number("subnet_id");
    if (!type || !octets || subnet < 0 || subnet > 0xffffffff) {
        return fail("a row of the table reservation is no reservation: subnet_id " +
                    std::to_string(subnet) + ", identifier_type '" + cells.text("identifier_type") +
                    "', identifier '" + cells.text("identifier") + "'");
    }
    host.identifier = {*type, *octets};
    host.subnet_id = static_cast<std::uint32_t>(subnet);
    if (schema.family() == Family::V4) {
        host.address = address_of(cells, "address", read);
    } else {
        read_prefix(cells, read);
    }
    host.hostname = text_of(cells, "hostname", kHostnameMax, read);
    host.next_server = address_of(cells, "next_server", read).value_or(Ip::v4(0));
    host.server_hostname = text_of(cells, "server_hostname", kServerHostnameMax, read);
    host.boot_file_name = text_of(cells, "boot_file_name", kBootFileNameMax, read);
    host.classes = read_stored_classes(cells.text("client_classes"));
    host.user_context = cells.text("user_context");
    if (!with_options) return read;
    StoredOptions options = read_stored_options(cells.text("option_data"), schema);
    host.options = std::move(options.options);
    for (std::string& problem : options.problems) read.problems.push_back(std::move(problem));
    return read;
}

std::string misplacement(const Reservation& host, const Prefix& subnet) {
    const std::string outside =
        " is outside of the subnet " + subnet.text() + ", so nobody gets it";
    if (host.address && !subnet.contains(*host.address))
        return "address " + host.address->text() + outside + "; correct address or subnet_id";
    for (const Prefix& prefix : host.prefixes) {
        if (prefix.length == 128 && !subnet.contains(prefix.address)) {
            return "address " + prefix.address.text() + outside +
                   "; correct address or subnet_id, or set prefix_len if it is a prefix";
        }
    }
    return "";
}

std::string describe_host_row(const Reservation& host) {
    return "the reservation of " + host.identifier.text() + " in subnet " +
           std::to_string(host.subnet_id);
}

std::string stored_identifier(const HostIdentifier& identifier) {
    return to_hex(identifier.value, ':');
}

}  // namespace leasehold
