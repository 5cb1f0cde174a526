#include "store/kea_csv_line.h"

#include <algorithm>

#include "base/bytes.h"

namespace leasehold {
namespace {

constexpr std::string_view kHeader4 =
    "address,hwaddr,client_id,valid_lifetime,expire,subnet_id,fqdn_fwd,fqdn_rev,hostname,state,"
    "user_context";
constexpr std::string_view kHeader6 =
    "address,duid,valid_lifetime,expire,subnet_id,pref_lifetime,lease_type,iaid,prefix_len,"
    "fqdn_fwd,fqdn_rev,hostname,hwaddr,state,user_context,hwtype,hwaddr_source";
/// Kea's DUID of a declined lease, which belongs to nobody; older ones write a single zero.
constexpr std::string_view kNoDuid = "00:00:00";

/// Escapes in Kea's notation: separators and control characters anywhere, blanks and quotes at the
/// ends, where readers strip them, and a first character that makes a spreadsheet run the value as
/// a formula. Many spreadsheets split at semicolons, so a formula could also begin behind one.
std::string escaped(std::string_view text) {
    constexpr std::string_view kFormulaStarts = "=+-@";
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        const auto octet = static_cast<std::uint8_t>(c);
        const bool taken_away = (c == ' ' || c == '"') && (i == 0 || i + 1 == text.size());
        const bool starts_formula = i == 0 && kFormulaStarts.find(c) != kFormulaStarts.npos;
        const bool separates = kKeaCsvSeparators.find(c) != kKeaCsvSeparators.npos;
        if (separates || c == '&' || octet < 0x20 || octet == 0x7f || taken_away ||
            starts_formula) {
            out += kKeaCsvEscape;
            out += to_hex(ByteView(&octet, 1));
        } else {
            out += c;
        }
    }
    return out;
}

/// A release ends an infinite lease, but leaves its lifetime in the row.
bool is_ended_early(const Lease& lease) {
    return lease.state == LeaseState::Released && lease.valid_lifetime == kInfiniteLifetime &&
           !is_infinite(lease);
}

std::string seconds_text(const Lease& lease) {
    // Kea does not look at it, but a lease that it reads again must look the same.
    if ((lease.valid_lifetime == kInfiniteLifetime && !is_ended_early(lease)) || is_infinite(lease))
        return std::to_string(kInfiniteLifetime);
    return std::to_string(lease.expires_at.us / 1'000'000);
}

std::string lifetime_text(const Lease& lease) {
    if (is_infinite(lease)) return std::to_string(kInfiniteLifetime);
    // 0 would delete the lease.
    return std::to_string(is_ended_early(lease) ? 1U : std::max(lease.valid_lifetime, 1U));
}

}  // namespace

std::string_view kea_csv_header(KeaFamily family) {
    return family == KeaFamily::V4 ? kHeader4 : kHeader6;
}

std::string kea_csv_line(const Lease& lease) {
    const auto flag = [](bool value) { return value ? ",1" : ",0"; };
    const std::string names = flag(lease.fqdn_forward) + std::string(flag(lease.fqdn_reverse)) +
                              ',' + escaped(lease.hostname);
    const std::string state =
        std::to_string(static_cast<unsigned>(lease.state)) + ',' + escaped(lease.user_context);
    const std::string hwaddr = to_hex(lease.hwaddr, ':');
    const std::string time =
        lifetime_text(lease) + ',' + seconds_text(lease) + ',' + std::to_string(lease.subnet_id);
    if (lease.kind == LeaseKind::V4)
        return lease.address.text() + ',' + hwaddr + ',' + to_hex(lease.client_id, ':') + ',' +
               time + names + ',' + state;
    const std::string duid =
        lease.client_id.empty() ? std::string(kNoDuid) : to_hex(lease.client_id, ':');
    return lease.address.text() + ',' + duid + ',' + time + ',' +
           std::to_string(lease.preferred_lifetime) +
           (lease.kind == LeaseKind::Pd ? ",2," : ",0,") + std::to_string(lease.iaid) + ',' +
           std::to_string(lease.prefix_length) + names + ',' + hwaddr + ',' + state +
           (hwaddr.empty() ? ",," : ",1,0");
}

}  // namespace leasehold
