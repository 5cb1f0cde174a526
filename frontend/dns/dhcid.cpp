#include "dns/dhcid.h"

#include <openssl/evp.h>
#include <openssl/md5.h>
#include <openssl/sha.h>

#include <array>

#include "base/hash.h"
#include "codec/domain_name.h"

namespace leasehold {
namespace {

// RFC 4701 §3.3.
constexpr std::uint16_t kFromHardware = 0, kFromClientId = 1, kFromDuid = 2;
constexpr std::uint8_t kSha256 = 1, kEthernet = 1;

/// Writes the client's identifier, and returns its type.
std::uint16_t write_identity(const Lease& lease, Writer& out) {
    if (lease.kind != LeaseKind::V4) {
        out.bytes(lease.client_id);
        return kFromDuid;
    }
    // With match-client-id off, Kea's leases have no client id. Ours keep it, but their owner key
    // is the hardware address. Only that key has the hardware type.
    const ByteView owner = lease.owner, client_id = lease.client_id;
    const bool by_hardware =
        owner.size() > kOwnerKeyHeader &&
        owner[kOwnerKeyHeader - 1] == static_cast<std::uint8_t>(ClientId::Kind::HardwareAddress);
    if (by_hardware || client_id.empty()) {
        out.u8(by_hardware ? owner[kOwnerKeyHeader] : kEthernet);
        out.bytes(lease.hwaddr);
        return kFromHardware;
    }
    // RFC 4361 §6.1: the type 255 and an IAID come before a DUID.
    constexpr std::size_t kBeforeDuid = 5;
    const bool has_duid = client_id.size() > kBeforeDuid && client_id.front() == 255;
    out.bytes(client_id.subspan(has_duid ? kBeforeDuid : 0));
    return has_duid ? kFromDuid : kFromClientId;
}

Bytes dhcid_over(std::uint16_t type, ByteView input) {
    std::array<std::uint8_t, SHA256_DIGEST_LENGTH> digest{};
    SHA256(input.data(), input.size(), digest.data());
    Writer rdata;
    rdata.u16(type);
    rdata.u8(kSha256);
    rdata.bytes(digest);
    return rdata.take();
}

bool has_reserved_key(const DnsRecord& record, ReservedProof proof) {
    return record.id.key == record_key(record.name, dhcid_of_reserved(record.name, proof));
}

}  // namespace

Bytes dhcid_of(const Lease& lease) {
    Writer input;
    const std::uint16_t type = write_identity(lease, input);
    return write_domain_name(lease.hostname, input) ? dhcid_over(type, input.view()) : Bytes();
}

Bytes dhcid_of_reserved(std::string_view name, ReservedProof proof) {
    Writer input;
    // An invalid name is never sent, but its row must still count as a reservation's.
    if (!write_domain_name(name, input)) input.bytes(as_bytes(name));
    // A client's input ends with the name, and so with a zero.
    input.bytes(as_bytes(proof == ReservedProof::Dhcid ? "reserved" : "marked"));
    return dhcid_over(kFromDuid, input.view());
}

bool is_reserved(const DnsRecord& record) {
    return has_reserved_key(record, ReservedProof::Dhcid) || is_marked(record);
}

bool is_marked(const DnsRecord& record) {
    return record.mode == ConflictMode::NoCheckWithoutDhcid &&
           has_reserved_key(record, ReservedProof::Marker);
}

std::optional<DhcpdGuard> interim_guard_of(const Lease& lease) {
    Writer input;
    std::string type;
    if (lease.kind != LeaseKind::V4) {
        type = "02";
        for (const unsigned shift : {0U, 8U, 16U, 24U}) {
            input.u8(static_cast<std::uint8_t>(lease.iaid >> shift));
        }
        input.bytes(lease.client_id);
    } else if (lease.client_id.empty()) {
        type = "00";
        write_identity(lease, input);
    } else {
        type = "31";
        input.bytes(lease.client_id);
    }
    std::array<std::uint8_t, MD5_DIGEST_LENGTH> digest{};
    const ByteView data = input.view();
    if (EVP_Digest(data.data(), data.size(), digest.data(), nullptr, EVP_md5(), nullptr) != 1) {
        return std::nullopt;
    }
    return DhcpdGuard{DhcpdGuard::Kind::Txt, to_bytes(as_bytes(type + to_hex(digest)))};
}

std::uint64_t record_key(std::string_view name, ByteView dhcid) {
    Writer both;
    both.bytes(dhcid);
    both.bytes(as_bytes(name));
    return hash64(both.view(), HashSeed::Name) >> 1U;
}

}  // namespace leasehold
