#include "dns/wire/transfer.h"

namespace leasehold {
namespace {

/// Bounds the memory. Servers sign every message, or at least every hundredth.
constexpr std::size_t kUnverifiedMax = 200'000;

bool is_lease_record(const DnsRr& record) {
    return record.rr_class == DnsClass::In &&
           ((record.type == DnsType::A && record.data.size() == 4) ||
            (record.type == DnsType::Aaaa && record.data.size() == 16) ||
            record.type == DnsType::Ptr || record.type == DnsType::Dhcid);
}

}  // namespace

Result<bool> ZoneTransfer::read(ByteView wire, WallTime now) {
    DnsAnswer answer = transaction_.check(wire, now);
    if (!answer.error.empty()) return fail(answer.error);
    if (answer.message.code != DnsCode::NoError) {
        return fail("the server answers " + dns_code_name(answer.message.code) +
                    ": make sure that it has the zone, and allows transfers to this frontend or "
                    "its key");
    }
    const auto malformed = [] { return fail("the transfer is malformed: see the server's log"); };
    for (DnsRr& record : answer.message.answers) {
        if (soa_count_ == 2) return malformed();
        if (record.type == kDnsSoa) ++soa_count_;
        if (soa_count_ == 0) return malformed();
        if (is_lease_record(record)) unverified_.push_back(std::move(record));
    }
    if (soa_count_ == 0 || answer.message.truncated) return malformed();
    if (answer.kind == DnsAnswer::Kind::Deferred) {
        if (soa_count_ < 2 && unverified_.size() <= kUnverifiedMax) return false;
        return fail("the transfer is not signed throughout: let the server sign every message");
    }
    for (DnsRr& record : std::exchange(unverified_, {})) {
        if (!take_(std::move(record))) return fail("the transfer was ended early");
    }
    return soa_count_ == 2;
}

}  // namespace leasehold
