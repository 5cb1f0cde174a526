#include "control/host_json.h"

#include <algorithm>

#include "base/text.h"
#include "codec/option_value.h"
#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "config/load.h"
#include "config/stored_options.h"
#include "config/written.h"
#include "control/arguments.h"
#include "control/effective_document.h"
#include "domain/clients/hosts.h"
#include "domain/clients/subnet_ends.h"
#include "store/hosts/host_row.h"
#include "store/lease_table/screening.h"

namespace leasehold {
namespace {

std::span<const std::string_view> columns_of(Family family) {
    if (family == Family::V4) return kHostColumns;
    return kHostColumns6;
}

/// Null if the column is NULL.
Json value_in(const Row& row, Family family, std::string_view column) {
    const auto columns = columns_of(family);
    const Cell& cell =
        row.at(static_cast<std::size_t>(std::ranges::find(columns, column) - columns.begin()));
    if (const auto* number = std::get_if<std::int64_t>(&cell)) return *number;
    if (const auto* text = std::get_if<std::string>(&cell)) return *text;
    return nullptr;
}

std::string text_in(const Row& row, Family family, std::string_view column) {
    const Json value = value_in(row, family, column);
    return value.is_string() ? value.get<std::string>() : "";
}

void show_addresses(const HostRows& rows, Json& host) {
    Json addresses = Json::array(), prefixes = Json::array(), excluded = Json::array();
    bool excludes = false;
    for (const Row& row : rows) {
        const std::string address = text_in(row, Family::V6, "address");
        if (address.empty()) continue;
        const auto with_length = [&](const std::string& first, std::string_view length) {
            return first + "/" + value_in(row, Family::V6, length).dump();
        };
        if (value_in(row, Family::V6, "prefix_len") == 128) {
            addresses.push_back(address);
            continue;
        }
        prefixes.push_back(with_length(address, "prefix_len"));
        const std::string part = text_in(row, Family::V6, "excluded_prefix");
        excluded.push_back(part.empty() ? part : with_length(part, "excluded_prefix_len"));
        excludes = excludes || !part.empty();
    }
    host["ip-addresses"] = std::move(addresses);
    host["prefixes"] = std::move(prefixes);
    if (excludes) host["excluded-prefixes"] = std::move(excluded);
}

/// Reads a JSON column. Users write these tables too, so a wrong value gives `otherwise`.
Json json_in(const Row& row, Family family, std::string_view column, const Json& otherwise) {
    Json value = stored_json(text_in(row, family, column));
    return value.type() == otherwise.type() ? value : otherwise;
}

/// Loads a configuration that has only this reservation and the settings that it depends on. So a
/// reservation from a command means the same as one in the file.
Result<Reservation> read_as_file(Json reservation, const Configs& configs, Family family) {
    Arguments arguments(reservation);
    const std::uint32_t id = arguments.number("subnet-id", kGlobalReservations);
    if (arguments.wrong()) return fail(arguments.wrong()->text);
    reservation.erase("subnet-id");
    Json dhcp{{"reservations", Json::array({std::move(reservation)})}};
    if (id != kGlobalReservations) {
        const Subnet* subnet = configs.of(family)->subnet(id);
        if (subnet == nullptr) return fail(no_subnet(id, family));
        dhcp.update({{"id", id}, {"subnet", subnet->text()}});
        dhcp = {{numbered("subnet", family), Json::array({std::move(dhcp)})}};
    }
    const ConfigNode& written = *configs.written->section(family).node;
    for (const char* key : {"option-def", "ip-reservations-unique"}) {
        if (written.has(key)) dhcp[key] = json_of(*written.find(key));
    }
    const LoadedConfig loaded =
        compile_config({tree_of({{numbered("Dhcp", family), dhcp}}), Origins("reservation")});
    if (!loaded.errors.empty()) {
        const ConfigProblem& error = loaded.errors.front();
        constexpr std::string_view kHostPath = "reservations[0]";
        const std::size_t at = error.path.find(kHostPath);
        const std::string place =
            at == error.path.npos ? error.path : error.path.substr(at + kHostPath.size());
        return fail((place.starts_with('/') ? place.substr(1) + ": " : "") + error.message);
    }
    return loaded.configs.of(family)->reservations.all().front();
}

Cell cell_of(const std::string& text) {
    if (text.empty()) return {};
    return text;
}

Cell cell_of(const std::optional<Prefix>& prefix) {
    if (!prefix) return {};
    return prefix->address.text();
}

/// Absent, empty and null are NULL.
Cell cell_of(const Json& value) { return cell_of(value.empty() ? "" : to_text(value)); }

/// Kea keeps a comment in the user-context.
Json context_of(const Json& reservation) {
    Json context = reservation.value("user-context", Json());
    if (reservation.contains("comment") && (context.is_null() || context.is_object())) {
        context.emplace("comment", reservation["comment"]);
    }
    return context;
}

bool has_name(const Reservation& host, const HostSearch& search) {
    const std::size_t size = search.is_name_prefix ? search.hostname.size() : host.hostname.size();
    return lower_case(std::string_view(host.hostname).substr(0, size)) == search.hostname;
}

bool is_searched(const Reservation& host, const HostSearch& search) {
    return (!search.identifier || host.identifier == *search.identifier) &&
           (search.hostname.empty() || has_name(host, search)) &&
           (!search.address || std::ranges::count(addresses_of(host), *search.address) > 0);
}

}  // namespace

Json host_to_json(const HostRows& rows, Family family) {
    const Row& row = rows.front();
    const auto text = [&](std::string_view column) { return text_in(row, family, column); };
    Json host{{"subnet-id", value_in(row, family, "subnet_id")},
              {text("identifier_type"), text("identifier")},
              {"hostname", text("hostname")},
              {"client-classes", read_stored_classes(text("client_classes"))},
              {"option-data", json_in(row, family, "option_data", Json::array())}};
    const Json context = json_in(row, family, "user_context", Json::object());
    if (!context.empty()) host["user-context"] = context;
    if (family == Family::V6) {
        show_addresses(rows, host);
        return host;
    }
    if (!text("address").empty()) host["ip-address"] = text("address");
    host["next-server"] = text("next_server").empty() ? "0.0.0.0" : text("next_server");
    host["server-hostname"] = text("server_hostname");
    host["boot-file-name"] = text("boot_file_name");
    return host;
}

std::vector<Json> hosts_of_file(const Configs& configs, Family family, const HostSearch& search,
                                std::uint64_t skip) {
    const WrittenSection& section = configs.written->section(family);
    std::size_t place = 0, end = section.reservations.size();
    if (search.subnet_id) {
        const auto subnet = section.subnets.find(*search.subnet_id);
        if (subnet == section.subnets.end()) return {};
        place = subnet->second.first_reservation;
        end = subnet->second.end_reservation;
    }
    std::vector<Json> hosts;
    for (place += std::min<std::uint64_t>(skip, end); place < end && hosts.size() < search.limit;
         ++place) {
        const Reservation& loaded = configs.of(family)->reservations.written(place);
        if (!is_searched(loaded, search)) continue;
        Json& host = hosts.emplace_back(Json{{"subnet-id", loaded.subnet_id}});
        const Json written = json_of(*section.reservations[place]);
        for (const auto& [key, value] : written.items()) {
            if (!value.is_null()) host[key] = value;
        }
    }
    return hosts;
}

std::string no_subnet(std::uint32_t id, Family family) {
    return numbered("IPv", family) + " subnet with ID of '" + std::to_string(id) +
           "' is not configured";
}

Result<void> check_host_size(const Json& reservation) {
    constexpr std::size_t kReservationSizeMax = 256U << 10U;
    if (to_text(context_of(reservation)).size() > kUserContextMax) {
        return fail("user-context is larger than " + std::to_string(kUserContextMax) +
                    " octets, the most that a reservation may have: keep the rest elsewhere");
    }
    if (to_text(reservation).size() > kReservationSizeMax) {
        return fail("the reservation is larger than 256 KiB, the most that a command stores");
    }
    return {};
}

Result<void> check_usable_addresses(const Json& reservation, const Prefix& subnet) {
    const char* key = subnet.address.is_v4() ? "ip-address" : "ip-addresses";
    // A single value iterates like a list of one.
    for (const Json& text : reservation.value(key, Json())) {
        const auto address =
            Ip::from_text(text.is_string() ? trimmed(text.get_ref<const std::string&>()) : "");
        if (address && is_unusable_end(subnet, *address)) {
            return fail(std::string(key) + ": " + describe_unusable(*address, subnet) +
                        ", which no client can use. Reserve another address");
        }
    }
    for (const Json& text : reservation.value("prefixes", Json())) {
        const auto prefix =
            Prefix::from_text(text.is_string() ? trimmed(text.get_ref<const std::string&>()) : "");
        if (prefix && is_undelegable(prefix->address)) {
            return fail("prefixes: " + describe_undelegable(*prefix) +
                        ", which no client can use. Reserve another prefix");
        }
    }
    return {};
}

Result<WantedHost> wanted_host(const Json& reservation, const Configs& configs, Family family) {
    if (const auto fits = check_host_size(reservation); !fits) return std::unexpected(fits.error());
    const auto read = read_as_file(reservation, configs, family);
    if (!read) return std::unexpected(read.error());
    if (const Subnet* subnet = configs.of(family)->subnet(read->subnet_id)) {
        if (auto usable = check_usable_addresses(reservation, subnet->prefix); !usable) {
            return std::unexpected(usable.error());
        }
    }
    // The table numbers the rows of one client from 1 to 999.
    constexpr std::size_t kStoredPrefixesMax = 999;
    if (read->prefixes.size() > kStoredPrefixesMax) {
        return fail("the reservation has " + std::to_string(read->prefixes.size()) +
                    " addresses and prefixes, and a hosts database keeps at most " +
                    std::to_string(kStoredPrefixesMax) +
                    " for one client: reserve fewer, or use the operation-target 'memory'");
    }
    WantedHost wanted;
    wanted.host = *read;
    wanted.is_shared =
        configs.written->section(family).node->text_at("ip-reservations-unique") == "false";
    std::string classes;
    for (const std::string& name : read->classes) {
        if (read_stored_classes(name) != ClassNames{name}) {
            return fail("client-classes: a hosts database cannot keep the name '" + name +
                        "': rename the class, without commas and without blanks at its ends");
        }
        classes += (classes.empty() ? "" : ",") + name;
    }
    const Cell options = cell_of(reservation.value("option-data", Json()));
    const Cell remarks = cell_of(context_of(reservation));
    const Row key = {std::int64_t{read->subnet_id}, std::string(name_of(read->identifier.type)),
                     stored_identifier(read->identifier)};
    const auto add = [&](const Row& rest) {
        Row& row = wanted.rows.emplace_back(key);
        row.insert(row.end(), rest.begin(), rest.end());
    };
    if (family == Family::V4) {
        const auto server = read->next_server.is_unspecified() ? "" : read->next_server.text();
        add({cell_of(read->address ? read->address->text() : ""), cell_of(read->hostname),
             cell_of(server), cell_of(read->server_hostname), cell_of(read->boot_file_name),
             cell_of(classes), options, remarks});
        return wanted;
    }
    for (std::size_t i = 0; i == 0 || i < read->prefixes.size(); ++i) {
        const auto whole =
            i < read->prefixes.size() ? std::optional(read->prefixes[i]) : std::nullopt;
        const auto part = i < read->excluded.size() ? read->excluded[i] : std::nullopt;
        const bool first = i == 0;  // only the first row has name, classes and options
        add({static_cast<std::int64_t>(i + 1), cell_of(whole),
             std::int64_t{whole ? whole->length : 128}, cell_of(part),
             part ? Cell(std::int64_t{part->length}) : Cell(),
             first ? cell_of(read->hostname) : Cell(), first ? cell_of(classes) : Cell(),
             first ? options : Cell(), first ? remarks : Cell()});
    }
    return wanted;
}

}  // namespace leasehold
