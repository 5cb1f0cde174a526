#include "dns/wire/encoding.h"

// clang-format off
#include <stdbool.h>  // NOLINT(modernize-deprecated-headers): else ldns makes bool a macro
#include <ldns/ldns.h>
// clang-format on

#include <cstdlib>
#include <memory>

#include "base/check.h"
#include "codec/domain_name.h"

namespace leasehold {
namespace {

struct LdnsFree {
    void operator()(ldns_pkt* packet) const { ldns_pkt_free(packet); }
    void operator()(ldns_rdf* field) const { ldns_rdf_deep_free(field); }
    // NOLINTNEXTLINE(cppcoreguidelines-no-malloc): ldns has allocated it
    void operator()(void* memory) const { std::free(memory); }
};
template <class T>
using LdnsOwned = std::unique_ptr<T, LdnsFree>;

template <class T>
T* allocated(T* made) {
    check(made != nullptr, "ldns has memory");
    return made;
}

ldns_rdf* new_field(ldns_rdf_type type, ByteView data) {
    return allocated(ldns_rdf_new_frm_data(type, data.size(), data.data()));
}

/// False: the record's name is not a domain name.
bool push_record(ldns_pkt& packet, ldns_pkt_section section, const DnsRr& record) {
    Writer name;
    if (!write_domain_name(record.name, name)) return false;
    ldns_rr* rr = allocated(ldns_rr_new());
    ldns_rr_set_owner(rr, new_field(LDNS_RDF_TYPE_DNAME, name.view()));
    ldns_rr_set_type(rr, static_cast<ldns_rr_type>(record.type));
    ldns_rr_set_class(rr, static_cast<ldns_rr_class>(record.rr_class));
    ldns_rr_set_ttl(rr, record.ttl);
    ldns_rr_set_question(rr, section == LDNS_SECTION_QUESTION);
    const bool has_data =
        record.data.empty() || ldns_rr_push_rdf(rr, new_field(LDNS_RDF_TYPE_UNKNOWN, record.data));
    check(has_data && ldns_pkt_push_rr(&packet, section, rr), "ldns has memory");
    return true;
}

Result<Bytes> encode_request(DnsOpcode opcode, std::uint16_t id, const DnsRr& question,
                             std::span<const DnsRr> prerequisites, std::span<const DnsRr> changes,
                             std::span<const DnsRr> additional = {}) {
    const LdnsOwned<ldns_pkt> packet(allocated(ldns_pkt_new()));
    ldns_pkt_set_id(packet.get(), id);
    ldns_pkt_set_opcode(packet.get(), static_cast<ldns_pkt_opcode>(opcode));
    for (const auto& [section, records] :
         {std::pair(LDNS_SECTION_QUESTION, std::span<const DnsRr>(&question, 1)),
          std::pair(LDNS_SECTION_ANSWER, prerequisites), std::pair(LDNS_SECTION_AUTHORITY, changes),
          std::pair(LDNS_SECTION_ADDITIONAL, additional)}) {
        for (const DnsRr& record : records) {
            if (push_record(*packet, section, record)) continue;
            return fail("'" + record.name + "' is not a domain name: correct it");
        }
    }
    std::uint8_t* octets = nullptr;
    std::size_t size = 0;
    check(ldns_pkt2wire(&octets, packet.get(), &size) == LDNS_STATUS_OK, "ldns has memory");
    const LdnsOwned<std::uint8_t> owned(octets);
    return Bytes(octets, octets + size);
}

/// The name at `offset`, expanded and in lower case. nullptr: it is malformed.
LdnsOwned<ldns_rdf> expand_name(ByteView wire, std::size_t& offset) {
    ldns_rdf* name = nullptr;
    if (ldns_wire2dname(&name, wire.data(), wire.size(), &offset) != LDNS_STATUS_OK) return nullptr;
    LdnsOwned<ldns_rdf> owned(name);
    if (name == nullptr || offset > wire.size()) return nullptr;
    ldns_dname2canonical(name);
    return owned;
}

ByteView octets_of(const ldns_rdf& field) { return {ldns_rdf_data(&field), ldns_rdf_size(&field)}; }

/// A name that no lease can have gets the escapes of a zone file, such as \032.
std::string name_text(const ldns_rdf& name) {
    std::size_t offset = 0;
    if (auto plain = read_domain_name(octets_of(name), offset)) return std::move(*plain);
    std::string text = LdnsOwned<char>(allocated(ldns_rdf2str(&name))).get();
    if (text.ends_with('.')) text.pop_back();
    return text;
}

/// Leaves the data opaque, except for a PTR's. ldns_wire2rr() would reject a whole transfer for one
/// odd record of a type that does not concern us.
std::optional<DnsRr> read_dns_record(ByteView wire, std::size_t& offset, bool is_question) {
    const auto name = expand_name(wire, offset);
    if (name == nullptr) return std::nullopt;
    Reader in(wire.subspan(offset));
    DnsRr record{name_text(*name), DnsType{in.u16()}, DnsClass{in.u16()}};
    if (!is_question) {
        record.ttl = in.u32();
        record.data = to_bytes(in.bytes(in.u16()));
    }
    if (!in.ok()) return std::nullopt;
    offset = wire.size() - in.remaining();
    if (record.type != DnsType::Ptr || record.data.empty()) return record;
    std::size_t in_data = offset - record.data.size();
    const auto target = expand_name(wire, in_data);
    if (target == nullptr || in_data != offset) return std::nullopt;
    record.data = to_bytes(octets_of(*target));
    return record;
}

}  // namespace

Result<Bytes> encode_dns_update(const DnsUpdate& update, std::uint16_t id) {
    return encode_request(DnsOpcode::Update, id, {update.zone, kDnsSoa}, update.prerequisites,
                          update.changes);
}

Result<Bytes> encode_dns_query(const std::string& name, DnsType type, std::uint16_t id) {
    return encode_request(DnsOpcode::Query, id, {name, type}, {}, {});
}

Result<Bytes> encode_dns_query_with(const DnsRr& record, std::uint16_t id) {
    return encode_request(DnsOpcode::Query, id, {record.name, record.type, record.rr_class}, {}, {},
                          {&record, 1});
}

std::optional<DnsMessage> decode_dns_message(ByteView wire) {
    Reader header(wire);
    DnsMessage message{header.u16()};
    const unsigned flags = header.u16();
    message.is_answer = (flags & 0x8000U) != 0;
    message.opcode = static_cast<DnsOpcode>((flags >> 11U) & 0xfU);
    message.authoritative = (flags & 0x400U) != 0;
    message.truncated = (flags & 0x200U) != 0;
    message.code = static_cast<DnsCode>(flags & 0xfU);
    const std::size_t questions = header.u16(), answers = header.u16(), authorities = header.u16();
    const std::size_t records = answers + authorities + header.u16();
    if (!header.ok()) return std::nullopt;
    std::size_t offset = kDnsHeaderSize;
    for (std::size_t i = 0; i < questions; ++i) {
        auto question = read_dns_record(wire, offset, /*is_question=*/true);
        if (!question) return std::nullopt;
        message.questions.push_back(std::move(*question));
    }
    for (std::size_t i = 0; i < records; ++i) {
        const std::size_t start = offset;
        auto record = read_dns_record(wire, offset, /*is_question=*/false);
        if (!record) return message.truncated ? std::optional(message) : std::nullopt;
        if (record->type == kDnsTsig) {
            // RFC 8945 §5.2: it must be the last record of the additional section.
            if (i + 1 != records || i < answers + authorities) return std::nullopt;
            message.tsig = std::move(record);
            message.tsig_offset = start;
        } else if (i < answers) {
            message.answers.push_back(std::move(*record));
        }
    }
    return message;
}

std::string dns_code_name(DnsCode code) {
    const int number = static_cast<int>(code);
    const ldns_lookup_table* known = ldns_lookup_by_id(ldns_rcodes, number);
    return known != nullptr ? known->name : "the code " + std::to_string(number);
}

}  // namespace leasehold
