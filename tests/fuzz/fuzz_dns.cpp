// The input is an answer to an update, a series of length-prefixed messages of a transfer, and a
// client's name. Nothing passes for signed, and every name that the keeper accepts can be sent.

#include "base/check.h"
#include "dns/dhcid.h"
#include "dns/steps.h"
#include "dns/wire/name_change.h"
#include "dns/wire/transfer.h"

namespace leasehold {
namespace {

constexpr WallTime kNow{seconds(1'800'000'000).us};
constexpr std::uint16_t kId = 7;

void as_answer(ByteView input, const std::optional<TsigKey>& key) {
    const DnsAnswer answer =
        DnsTransaction::begin(encode_dns_update({"org"}, kId), hmac_signer(key), kNow)
            ->check(input, kNow);
    const bool is_valid = answer.kind == DnsAnswer::Kind::Valid;
    check(is_valid == answer.error.empty(), "every fault is explained");
    check(!is_valid || (!key && answer.message.id == kId), "only a fitting answer is valid");
}

void as_transfer(ByteView input, const std::optional<TsigKey>& key) {
    ZoneTransfer transfer(
        *DnsTransaction::begin(encode_dns_query("org", kDnsAxfr, kId), hmac_signer(key), kNow),
        [&](const DnsRr& record) {
            check(!key, "no record passes without a signature");
            check(!record.name.empty(), "a record has a name");
            return true;
        });
    for (Reader in(input); in.remaining() > 0;) {
        if (transfer.read(in.bytes(in.u16()), kNow).value_or(true)) return;
    }
}

void as_name(const std::string& name) {
    Lease lease;
    lease.hostname = name;
    lease.hwaddr = {2, 0, 0, 0, 0, 1};
    DnsRecord record{.id = {Ip::v4(1)}, .name = name, .dhcid = dhcid_of(lease)};
    if (!name_fault(name).empty()) return;
    check(record.dhcid.size() == 35, "an acceptable name has a DHCID");
    record.mode = static_cast<ConflictMode>(name.size() % std::size(kConflictModeNames));
    for (std::uint8_t step = 0; UpdateStep{step} <= UpdateStep::RemovePointer; ++step) {
        const DnsUpdate update = update_for(UpdateStep{step}, record, {}, "org", name);
        const auto wire = encode_dns_update(update, kId);
        check(wire.has_value(), "an acceptable name can be encoded");
        const auto decoded = decode_dns_message(*wire);
        check(decoded && decoded->answers.size() == update.prerequisites.size(),
              "an update can be decoded");
    }
    const Bytes request =
        encode_name_change({true, true, true, name, record.id.address, record.dhcid}, kNow);
    check(Reader(request).u16() == request.size() - 2, "a request starts with its length");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(  // NOLINT(readability-identifier-naming)
    const std::uint8_t* data, std::size_t size) {
    const ByteView input(data, size);
    const TsigKey key{"key", TsigAlgorithm::Sha256, 0, {1, 2, 3}};
    for (const auto& each : {std::optional(key), std::optional<TsigKey>()}) {
        as_answer(input, each);
        as_transfer(input, each);
    }
    as_name(to_string(input));
    return 0;
}

}  // namespace leasehold
