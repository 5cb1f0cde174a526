#include "server/dns/lookup.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "dns/wire/transfer.h"
#include "server/dns/exchange.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

/// A query gives up after seven times this.
constexpr Duration kLookupTimeout = milliseconds(500);
/// For one message of a transfer, and for all of them.
constexpr Duration kTransferPauseMax = seconds(10), kTransferMax = seconds(600);

Result<void> transfer_zone(const std::string& zone, const DnsServer& server, const GssKeys* keys,
                           const std::function<bool(DnsRr)>& take) {
    const Waker waker;
    const auto turn = server.gss && keys != nullptr ? keys->queue_for(*server.gss, waker) : nullptr;
    const MonotonicTime latest_start = monotonic_now() + kTransferPauseMax;
    while (turn && !turn->has_come() && monotonic_now() < latest_start) {
        pollfd awaited{waker.descriptor(), POLLIN, 0};
        poll_until({&awaited, 1}, latest_start);
    }
    const auto signer = signer_for(server, keys);
    if (!signer) return std::unexpected(signer.error());
    auto transaction =
        DnsTransaction::begin(encode_dns_query(zone, kDnsAxfr, new_dns_id()), *signer, wall_now());
    if (!transaction) return std::unexpected(transaction.error());
    auto stream = DnsStream::open(server, transaction->request());
    if (!stream) return std::unexpected(stream.error());
    ZoneTransfer transfer(std::move(*transaction), take);
    const MonotonicTime end = monotonic_now() + kTransferMax;
    MonotonicTime deadline = monotonic_now() + kTransferPauseMax;
    while (monotonic_now() < deadline) {
        pollfd awaited = stream->awaited();
        poll_until({&awaited, 1}, deadline);
        const auto message = stream->advance();
        if (!message) return std::unexpected(message.error());
        if (!*message) continue;
        const auto is_last = transfer.read(**message, wall_now());
        if (!is_last) return std::unexpected(is_last.error());
        if (*is_last) return {};
        deadline = std::min(end, monotonic_now() + kTransferPauseMax);
    }
    return fail(deadline == end ? "the transfer takes more than 10 minutes: check the network"
                                : "no answer over TCP within 10 s: make sure that the server runs, "
                                  "and that no firewall is in the way");
}

Result<std::vector<DnsRr>> query_records(const std::string& name, DnsType type,
                                         const DnsServer& server) {
    // Windows is not known to sign its answers to queries, so they do without GSS-TSIG. A forged
    // answer can only hide a fault, or make the keeper send a record again.
    DnsExchange::Outcome outcome =
        DnsExchange(encode_dns_query(name, type, new_dns_id()), server, hmac_signer(server.key),
                    kLookupTimeout, monotonic_now())
            .wait();
    if (outcome.kind != DnsReply::Kind::Answered) return fail(outcome.error);
    DnsMessage& answer = outcome.answer;
    if (answer.code != DnsCode::NoError && answer.code != DnsCode::NxDomain) {
        return fail("the server answers " + dns_code_name(answer.code) +
                    ": make sure that it has the zone, and allows queries from this frontend");
    }
    // A referral or a cached answer does not show which records the zone has.
    if (!answer.authoritative) {
        return fail("the server is not authoritative for the name: configure the zone that has it");
    }
    const std::string owner = lower_case(name);
    std::erase_if(answer.answers, [&](const DnsRr& record) {
        return record.name != owner || (type != DnsType::Any && record.type != type);
    });
    return std::move(answer.answers);
}

class SocketDnsLookup final : public DnsLookup {
  public:
    explicit SocketDnsLookup(std::function<const GssKeys*()> keys) : keys_(std::move(keys)) {}

    Result<void> transfer(const std::string& zone, const DnsServer& server,
                          const std::function<bool(DnsRr)>& take) override {
        return transfer_zone(zone, server, keys_(), take).transform_error([&](const Error& error) {
            return Error{"cannot transfer " + zone + " from " + server.text() + ": " +
                         error.message};
        });
    }

    Result<std::vector<DnsRr>> query(const std::string& name, DnsType type,
                                     const DnsServer& server) override {
        return query_records(name, type, server).transform_error([&](const Error& error) {
            return Error{"cannot look up " + name + " at " + server.text() + ": " + error.message};
        });
    }

  private:
    const std::function<const GssKeys*()> keys_;
};

}  // namespace

std::unique_ptr<DnsLookup> make_dns_lookup(std::function<const GssKeys*()> keys) {
    return std::make_unique<SocketDnsLookup>(std::move(keys));
}

}  // namespace leasehold
