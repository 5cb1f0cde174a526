#include "admin/import/lists/windows_leases.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "admin/import/lists/windows_records.h"
#include "admin/import/lists/windows_time.h"
#include "base/text.h"
#include "codec/duid.h"
#include "domain/hostname.h"

namespace leasehold {
namespace {

/// The time zones reach from UTC-12 to UTC+14.
constexpr Duration kLatestZone = seconds(-12 * 3600), kSpanOfZones = seconds(26 * 3600);

/// An end outside these limits around the time of the file was misread, or is of another calendar.
/// The longest lifetime that DHCP can express is 136 years.
constexpr Duration kEndedMax = seconds(7 * 86400), kAheadMax = seconds(150LL * 365 * 86400);
/// For years of two digits, which hide a Thai or Hijri calendar.
constexpr Duration kShortYearAheadMax = seconds(10LL * 365 * 86400);

constexpr char kGetsLifetime[] =
    "; the lease gets its subnet's lifetime. For its exact end, import the XML of "
    "Export-DhcpServer";

bool begins_duid(const Bytes& id, std::size_t at) {
    return id.size() > at + 2 && id[at] == 0 && id[at + 1] >= 1 && id[at + 1] <= 4;
}

Result<Bytes> windows_octets(std::string_view text, const std::string& column, std::size_t most) {
    if (text.ends_with("...") || text.ends_with("…"))
        return fail(column + " is cut off: write the leases with Export-Csv instead of a table");
    if (text.empty()) return fail("expected a column " + column + " that names the client");
    std::string digits(text);
    std::ranges::replace(digits, '-', ':');
    const auto octets = from_hex(digits);
    if (octets && !octets->empty() && octets->size() <= most) return *octets;
    return fail("expected at most " + std::to_string(most) + " octets in hexadecimal as " + column +
                ", got '" + std::string(text.substr(0, 40)) + "'");
}

Result<void> read_windows_client(const WindowsRecord& record, Lease& lease) {
    if (lease.kind == LeaseKind::V4) {
        return windows_octets(record["clientid"], "ClientId", 254).transform([&](const Bytes& id) {
            name_windows_client(id, lease);
        });
    }
    const std::string_view iaid = record["iaid"];
    if (std::from_chars(iaid.data(), iaid.data() + iaid.size(), lease.iaid).ec != std::errc())
        return fail("expected a number as Iaid, got '" + std::string(iaid.substr(0, 40)) + "'");
    return windows_octets(record["clientduid"], "ClientDuid", kDuidSizeMax)
        .transform([&](const Bytes& duid) { lease.client_id = duid; });
}

/// A client with a hardware address gets the key of that address. A frontend recognises it by that
/// key if it sends no identifier, and by `client_id` and `hwaddr` together if it does.
Bytes windows_owner(Lease lease, const PlannedSubnet& subnet) {
    if (!lease.hwaddr.empty()) lease.client_id.clear();
    return owner_of(lease, 1, subnet);
}

class WindowsLeases {
  public:
    WindowsLeases(LeaseList& list, std::optional<Duration> utc_offset)
        : list_(list), utc_offset_(utc_offset) {}

    void take(const WindowsRecord& record);
    /// Adds the leases, once all times of the file have shown the order of its dates.
    void finish();

  private:
    struct Waiting {
        Lease lease;
        const PlannedSubnet* subnet = nullptr;
        std::size_t line = 0;
        bool expired = false;
        std::string end_text = {};  ///< for messages
    };

    bool identify(const WindowsRecord& record, Waiting& one);
    void add_without_end(Waiting& one);
    std::string doubt_about(const Waiting& one, const WindowsTime& time, DateOrder order) const;
    void note_readings(DateOrder order);

    LeaseList& list_;
    std::optional<Duration> utc_offset_;
    std::vector<Waiting> waiting_;
    std::vector<WindowsTime> times_;  ///< one for each of `waiting_`
    std::size_t with_options_ = 0;
};

/// False: the lease is left out. Holding its address instead would block the corrected import.
bool WindowsLeases::identify(const WindowsRecord& record, Waiting& one) {
    const Result<void> client = read_windows_client(record, one.lease);
    if (client) one.lease.owner = windows_owner(one.lease, *one.subnet);
    if (!one.lease.owner.empty()) return true;
    const std::string why = client ? "Windows knows this client only by its identifier, so its "
                                     "subnet needs match-client-id: true"
                                   : client.error().message;
    list_.complain(one.line, why + "; " + one.lease.address.text() + " is left out");
    return false;
}

void WindowsLeases::add_without_end(Waiting& one) {
    one.lease.expires_at = list_.written() + seconds(one.subnet->lifetime_max);
    list_.add(std::move(one.lease), *one.subnet);
}

void WindowsLeases::take(const WindowsRecord& record) {
    if (std::ranges::all_of(record.fields, [](const auto& field) { return field.second.empty(); }))
        return;
    const std::string state = lower_case(record["addressstate"]);
    if (state == "offered" || lower_case(record["addresstype"]) == "iata") return;
    const auto address = Ip::from_text(record["ipaddress"].substr(0, 64));
    if (!address) return list_.complain(record.line, "IPAddress: " + address.error().message);
    Waiting one{{}, list_.subnet_of(*address, record.line), record.line, state == "expired"};
    if (one.subnet == nullptr) return;
    Lease& lease = one.lease;
    lease.kind = one.subnet->kind;
    lease.address = *address;
    lease.subnet_id = one.subnet->id;
    if (state == "declined" || record["hostname"] == "BAD_ADDRESS") {
        lease.state = LeaseState::Declined;
    } else {
        const std::string name(record["hostname"]);
        if (!name.ends_with("...") && !name.ends_with("…"))
            lease.hostname = client_hostname(name, false, {}).value_or("");
        if (!identify(record, one)) return;
    }
    const bool reserved = state.find("reserv") != state.npos;
    if (reserved && !lease.client_id.empty()) list_.reserve(lease, *one.subnet);
    if (!record["optionvalues"].empty()) ++with_options_;
    if (reserved && state.starts_with("inactive")) return;
    const std::string_view end = record["leaseexpirytime"];
    if (const auto time = read_windows_time(end); time && !reserved) {
        one.end_text = end;
        waiting_.push_back(std::move(one));
        times_.push_back(*time);
    } else if (end.empty() && state == "active" && record.fields.contains("leaseexpirytime")) {
        lease.expires_at = DatabaseTime::never();  // a scope with unlimited leases
        list_.add(std::move(lease), *one.subnet);
    } else if (!one.expired) {
        if (!reserved && state != "declined")
            list_.complain(record.line, "expected a date and time as LeaseExpiryTime, got '" +
                                            std::string(end.substr(0, 40)) + "'" + kGetsLifetime);
        add_without_end(one);
    }
}

/// Why this cannot be the lease's end, or empty.
std::string WindowsLeases::doubt_about(const Waiting& one, const WindowsTime& time,
                                       DateOrder order) const {
    const auto end = time.in(order);
    if (!end) return "has day, month and year in another order than the other lines";
    if (one.expired) return "";
    if (*end > list_.written() + kAheadMax) return "is centuries after the file was written";
    if (time.has_short_year && *end > list_.written() + kShortYearAheadMax)
        return "is decades after the file was written";
    if (one.lease.state != LeaseState::Declined && *end < list_.written() - kEndedMax)
        return "is long before the file was written, but the lease is not marked as expired";
    return "";
}

void WindowsLeases::note_readings(DateOrder order) {
    const auto is_ambiguous = [&](const WindowsTime& time) {
        const auto chosen = time.in(order);
        return chosen && std::ranges::any_of(time.readings, [&](const auto& other) {
                   return other && other != chosen;
               });
    };
    if (std::ranges::any_of(times_, is_ambiguous)) {
        constexpr std::array kFirst = {"month", "day", "year"};
        list_.note(std::string("Dates are read with the ") +
                   kFirst[static_cast<std::size_t>(order)] +
                   " first. If that is wrong, import the XML of Export-DhcpServer, or give the "
                   "file the time of its export (touch -d).");
    }
    const auto guessed = std::ranges::find_if(times_, &WindowsTime::is_guessed);
    if (guessed == times_.end()) return;
    const Waiting& first = waiting_[static_cast<std::size_t>(guessed - times_.begin())];
    list_.note("Times such as '" + printable(first.end_text) +
               "' have a word that the import does not know. So that no lease ends early, it is "
               "read as PM. For exact ends, import the XML of Export-DhcpServer.");
}

void WindowsLeases::finish() {
    const DateOrder order = order_of_dates(times_, list_.written());
    bool padded = false;
    for (std::size_t i = 0; i < waiting_.size(); ++i) {
        Waiting& one = waiting_[i];
        const auto end = times_[i].in(order);
        if (const std::string doubt = doubt_about(one, times_[i], order); !doubt.empty()) {
            list_.complain(one.line,
                           "LeaseExpiryTime '" + one.end_text + "' " + doubt + kGetsLifetime);
            add_without_end(one);
            continue;
        }
        const bool pads = times_[i].is_local && !utc_offset_;
        padded = padded || pads;
        one.lease.expires_at = times_[i].is_local ? *end - utc_offset_.value_or(kLatestZone) : *end;
        if (one.expired) one.lease.expires_at = std::min(one.lease.expires_at, list_.written());
        list_.add(std::move(one.lease), *one.subnet, pads ? kSpanOfZones : Duration{});
    }
    note_readings(order);
    if (padded)
        list_.note(
            "The file's times name no time zone. So that no lease ends early, they are "
            "taken as 12 hours behind UTC. For exact ends, add an option such as "
            "--from-utc-offset=+01:00.");
    if (with_options_ > 0)
        list_.note_left_out("The options of " + counted(with_options_, "reservation") +
                            " are not imported: add them to the column option_data.");
}

}  // namespace

void name_windows_client(Bytes id, Lease& lease) {
    if (id.size() == 7 && id[0] == 1) id.erase(id.begin());
    if (id.size() == 6) {
        lease.hwaddr = id;
        id.insert(id.begin(), 1);
    } else if (begins_duid(id, 4)) {
        id.insert(id.begin(), 0xff);  // RFC 4361 §6.1: IAID and DUID
    } else if (id[0] != 0 && !(id[0] == 0xff && begins_duid(id, 5))) {
        id.insert(id.begin(), 0);  // a text, as switches send
    }
    lease.client_id = std::move(id);
}

Result<void> read_windows_leases(std::string_view text, std::optional<Duration> utc_offset,
                                 LeaseList& list) {
    WindowsLeases leases(list, utc_offset);
    return read_windows_records(text, [&](const WindowsRecord& record) { leases.take(record); })
        .transform([&] { leases.finish(); });
}

}  // namespace leasehold
