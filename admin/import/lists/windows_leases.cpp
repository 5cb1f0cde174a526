#include "admin/import/lists/windows_leases.h"

#include <algorithm>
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

bool begins_duid(const Bytes& id, std::size_t at) {
    return id.size() > at + 2 && id[at] == 0 && id[at + 1] >= 1 && id[at + 1] <= 4;
}

/// Windows shows a client identifier without its first octet, the type (RFC 2132 §9.14). So six
/// octets are a hardware address, whether or not the client also sent it as its identifier.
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
        return windows_octets(record["clientid"], "ClientId", 254).map([&](const Bytes& id) {
            name_windows_client(id, lease);
        });
    }
    const std::string_view iaid = record["iaid"];
    if (std::from_chars(iaid.data(), iaid.data() + iaid.size(), lease.iaid).ec != std::errc())
        return fail("expected a number as Iaid, got '" + std::string(iaid.substr(0, 40)) + "'");
    return windows_octets(record["clientduid"], "ClientDuid", kDuidSizeMax)
        .map([&](const Bytes& duid) { lease.client_id = duid; });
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
    /// Adds the leases, once all times of the file have shown the order of day and month.
    void finish();

  private:
    struct Waiting {
        Lease lease;
        const PlannedSubnet* subnet = nullptr;
        std::size_t line = 0;
        bool expired = false;
    };

    bool identify(const WindowsRecord& record, Waiting& one);
    void add_without_end(Waiting& one);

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
        waiting_.push_back(std::move(one));
        times_.push_back(*time);
    } else if (end.empty() && state == "active" && record.fields.contains("leaseexpirytime")) {
        lease.expires_at = DatabaseTime::never();  // a scope with unlimited leases
        list_.add(std::move(lease), *one.subnet);
    } else if (!one.expired) {
        if (!reserved && state != "declined")
            list_.complain(record.line, "expected a date and time as LeaseExpiryTime, got '" +
                                            std::string(end.substr(0, 40)) +
                                            "'; the lease gets its subnet's lifetime");
        add_without_end(one);
    }
}

void WindowsLeases::finish() {
    const bool day_first = day_comes_first(times_, list_.written());
    bool padded = false;
    for (std::size_t i = 0; i < waiting_.size(); ++i) {
        Waiting& one = waiting_[i];
        const auto& end = day_first ? times_[i].day_first : times_[i].month_first;
        if (!end) {
            list_.complain(one.line,
                           "day and month are in another order than in the other lines; "
                           "the lease gets its subnet's lifetime");
            add_without_end(one);
            continue;
        }
        const bool pads = times_[i].is_local && !utc_offset_;
        padded = padded || pads;
        one.lease.expires_at = times_[i].is_local ? *end - utc_offset_.value_or(kLatestZone) : *end;
        if (one.expired) one.lease.expires_at = std::min(one.lease.expires_at, list_.written());
        list_.add(std::move(one.lease), *one.subnet, pads ? kSpanOfZones : Duration{});
    }
    const auto is_ambiguous = [](const WindowsTime& time) {
        return time.month_first && time.day_first && time.month_first != time.day_first;
    };
    if (std::ranges::any_of(times_, is_ambiguous)) {
        list_.note(std::string("Dates are read with the ") + (day_first ? "day" : "month") +
                   " first. If that is wrong, import the XML of Export-DhcpServer, or give the "
                   "file the time of its export (touch -d).");
    }
    if (padded)
        list_.note(
            "The file's times name no time zone. So that no lease ends early, they are "
            "taken as 12 hours behind UTC. For exact ends, add an option such as "
            "--from-utc-offset=+01:00.");
    if (with_options_ > 0)
        list_.note("The options of " + counted(with_options_, "reservation") +
                   " are not imported: add them to the column option_data.");
}

}  // namespace

Result<void> read_windows_leases(std::string_view text, std::optional<Duration> utc_offset,
                                 LeaseList& list) {
    WindowsLeases leases(list, utc_offset);
    return read_windows_records(text, [&](const WindowsRecord& record) { leases.take(record); })
        .map([&] { leases.finish(); });
}

}  // namespace leasehold
