#include "admin/import/lists/dnsmasq_leases.h"

#include <charconv>

#include "admin/import/lists/text_file.h"
#include "base/text.h"
#include "codec/duid.h"
#include "domain/hostname.h"

namespace leasehold {
namespace {

using DnsmasqWords = std::vector<std::string_view>;

/// Ten years. A smaller number is the time that a lease has left, not a date.
constexpr std::uint32_t kTimeLeftMax = 10 * 365 * 86400;

DnsmasqWords dnsmasq_words(std::string_view line) {
    DnsmasqWords words;
    // One word more than a lease has is enough to refuse the line.
    for (line = trimmed(line); !line.empty() && words.size() < 6; line = trimmed(line)) {
        words.push_back(line.substr(0, line.find_first_of(" \t")));
        line.remove_prefix(words.back().size());
    }
    return words;
}

template <class Number>
Result<Number> dnsmasq_number(std::string_view word, const std::string& expected, int base = 10) {
    Number number = 0;
    const auto [end, code] = std::from_chars(word.data(), word.data() + word.size(), number, base);
    if (code == std::errc() && end == word.data() + word.size()) return number;
    return fail("expected " + expected + ", got '" + std::string(word.substr(0, 40)) + "'");
}

Result<Bytes> dnsmasq_octets(std::string_view word, const std::string& what, std::size_t most) {
    if (word.empty() || word == "*") return Bytes();
    const auto octets = from_hex(word);
    if (octets && octets->size() <= most) return *octets;
    return fail("expected " + what + " of at most " + std::to_string(most) +
                " octets in hexadecimal, got '" + std::string(word.substr(0, 40)) + "'");
}

/// Returns the type of the hardware address.
Result<std::uint8_t> read_dnsmasq_client4(const DnsmasqWords& words, Lease& lease) {
    std::string_view hardware = words[1];
    Result<std::uint8_t> type = std::uint8_t{1};
    if (const std::size_t dash = hardware.find('-'); dash != hardware.npos) {
        type = dnsmasq_number<std::uint8_t>(hardware.substr(0, dash), "a type of hardware", 16);
        hardware.remove_prefix(dash + 1);
    }
    const auto hwaddr = dnsmasq_octets(hardware, "a hardware address", 20);
    if (!hwaddr) return std::unexpected(hwaddr.error());
    const auto id = dnsmasq_octets(words[4], "a client identifier", 255);
    if (!id) return std::unexpected(id.error());
    lease.hwaddr = *hwaddr;
    lease.client_id = *id;
    return type;
}

Result<std::uint8_t> read_dnsmasq_client6(const DnsmasqWords& words, Lease& lease) {
    // A negative IAID stands for the same 32 bits.
    const auto iaid = dnsmasq_number<std::int64_t>(words[1], "an IAID");
    if (!iaid) return std::unexpected(iaid.error());
    const auto duid = dnsmasq_octets(words[4], "a DUID", kDuidSizeMax);
    if (!duid) return std::unexpected(duid.error());
    lease.kind = LeaseKind::Na;
    lease.iaid = static_cast<std::uint32_t>(*iaid);
    lease.client_id = *duid;
    return std::uint8_t{1};
}

Result<void> read_dnsmasq_lease(const DnsmasqWords& words, std::size_t line, LeaseList& list) {
    if (words.size() != 5)
        return fail("expected five words: end, hardware address or IAID, address, name, client");
    const auto end = dnsmasq_number<std::uint32_t>(words[0], "the lease's end in seconds");
    if (!end) return std::unexpected(end.error());
    const auto address = Ip::from_text(words[2].substr(0, 64));
    if (!address) return std::unexpected(address.error());
    Lease lease;
    lease.address = *address;
    const auto type =
        (address->is_v4() ? read_dnsmasq_client4 : read_dnsmasq_client6)(words, lease);
    if (!type) return std::unexpected(type.error());
    lease.expires_at = (*end <= kTimeLeftMax ? list.written() : DatabaseTime{}) + seconds(*end);
    if (*end == 0) lease.expires_at = DatabaseTime::never();
    if (words[3] != "*")
        lease.hostname = client_hostname(std::string(words[3]), false, {}).value_or("");
    const PlannedSubnet* subnet = list.subnet_of(*address, line);
    if (subnet == nullptr) return {};
    lease.subnet_id = subnet->id;
    lease.owner = owner_of(lease, *type, *subnet);
    if (lease.owner.empty()) return fail("the lease of " + address->text() + " names no client");
    list.add(std::move(lease), *subnet);
    return {};
}

}  // namespace

void read_dnsmasq_leases(std::string_view text, LeaseList& list) {
    std::size_t number = 0, temporary = 0;
    for (const std::string_view line : text_lines(text)) {
        ++number;
        const DnsmasqWords words = dnsmasq_words(line);
        if (words.empty() || words[0].starts_with('#')) continue;
        if (words[0] == "vendorclass" || words[0] == "agent-info") continue;
        Result<void> read;
        if (words[0] == "duid" && words.size() == 2) {
            read =
                dnsmasq_octets(words[1], "a DUID", kDuidSizeMax).transform([&](const Bytes& duid) {
                    list.set_server_duid(duid);
                });
        } else if (words.size() == 5 && words[1].starts_with('T')) {
            ++temporary;
        } else {
            read = read_dnsmasq_lease(words, number, list);
        }
        if (!read) list.complain(number, read.error().message);
    }
    if (temporary > 0)
        list.note("Left out " + counted(temporary, "temporary lease") +
                  " (IA_TA), which Leasehold does not give.");
}

}  // namespace leasehold
