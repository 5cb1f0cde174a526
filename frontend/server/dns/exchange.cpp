#include "server/dns/exchange.h"

#include <sys/socket.h>

#include <array>
#include <utility>

#include "server/runtime/clock.h"

namespace leasehold {
namespace {

/// RFC 1035 §4.2.1.
constexpr std::size_t kDnsDatagramMax = 512;
/// The waits last one, two and four times the timeout.
constexpr unsigned kDnsWaits = 3;
/// A flood of datagrams must not keep the thread in one call.
constexpr unsigned kDnsReadsMax = 64;

}  // namespace

DnsExchange::DnsExchange(Result<Bytes> request, DnsServer server, Result<SharedSigner> signer,
                         Duration timeout, MonotonicTime now)
    : server_(std::move(server)), timeout_(timeout), due_(now + timeout) {
    if (!signer) {
        outcome_ = Outcome{DnsReply::Kind::BadKey, {}, signer.error().message};
        return;
    }
    auto begun = DnsTransaction::begin(std::move(request), *std::move(signer), wall_now());
    if (!begun) {
        outcome_ = Outcome{DnsReply::Kind::BadKey, {}, begun.error().message};
        return;
    }
    transaction_ = std::move(*begun);
    if (transaction_->request().size() > kDnsDatagramMax) {
        open_stream();
    } else if (auto connected = connect_to_dns(server_, SOCK_DGRAM)) {
        datagrams_ = std::move(*connected);
        send_datagram();
    } else {
        give_up(connected.error().message);
    }
}

void DnsExchange::add_awaited(std::vector<pollfd>& descriptors) const {
    if (datagrams_) descriptors.push_back({datagrams_->number(), POLLIN, 0});
    if (stream_) descriptors.push_back(stream_->awaited());
}

const std::optional<DnsExchange::Outcome>& DnsExchange::advance(MonotonicTime now) {
    read_datagrams();
    read_stream();
    if (outcome_ || now < due_) return outcome_;
    if (waits_ == kDnsWaits) {
        give_up(
            !other_fault_.empty()
                ? other_fault_
                : std::string("no answer over ") + (stream_ ? "TCP" : "UDP") + " within " +
                      std::to_string(7 * timeout_.us / 1000) +
                      " ms: make sure that the server runs, and that no firewall is in the way");
        return outcome_;
    }
    // Counted from now, so that this copy has its time even if the thread was held up.
    due_ = now + Duration{timeout_.us << waits_++};
    if (datagrams_) {
        transaction_->prepare_copy(wall_now());
        send_datagram();
    }
    return outcome_;
}

DnsExchange::Outcome DnsExchange::wait() {
    while (!outcome_) {
        std::vector<pollfd> awaited;
        add_awaited(awaited);
        poll_until(awaited, due_);
        advance(monotonic_now());
    }
    return *outcome_;
}

void DnsExchange::send_datagram() {
    const ByteView request = transaction_->request();
    if (send(datagrams_->number(), request.data(), request.size(), 0) < 0 && !must_try_later()) {
        give_up(dns_socket_error("UDP").error().message);
    }
}

void DnsExchange::read_datagrams() {
    std::array<std::uint8_t, 4096> buffer{};  // some servers exceed kDnsDatagramMax
    for (unsigned i = 0; i < kDnsReadsMax && datagrams_ && !outcome_; ++i) {
        const ssize_t size = recv(datagrams_->number(), buffer.data(), buffer.size(), 0);
        if (size < 0 && must_try_later()) return;
        if (size < 0) return give_up(dns_socket_error("UDP").error().message);
        const ByteView wire(buffer.data(), static_cast<std::size_t>(size));
        // The check works on a copy, because the answer over TCP starts a new chain of signatures.
        DnsAnswer answer = DnsTransaction(*transaction_).check(wire, wall_now());
        if (!answer.message.truncated) {
            judge(std::move(answer), wire);
            continue;
        }
        // An unverified truncation may be forged, so the real answer can still come over UDP.
        if (answer.kind == DnsAnswer::Kind::Valid && !tried_stream_) datagrams_.reset();
        if (tried_stream_) continue;
        transaction_->prepare_copy(wall_now());
        open_stream();
    }
}

void DnsExchange::open_stream() {
    tried_stream_ = true;
    auto opened = DnsStream::open(server_, transaction_->request());
    if (!opened) return stream_failed(opened.error().message);
    stream_ = std::move(*opened);
}

void DnsExchange::read_stream() {
    if (!stream_ || outcome_) return;
    const auto message = stream_->advance();
    if (!message) return stream_failed(message.error().message);
    if (!*message) return;
    judge(transaction_->check(**message, wall_now()), **message);
    if (!outcome_) stream_failed(other_fault_);
}

void DnsExchange::stream_failed(const std::string& error) {
    stream_.reset();
    other_fault_ = error;
    if (!datagrams_) give_up(other_fault_);
}

void DnsExchange::judge(DnsAnswer answer, ByteView wire) {
    if (answer.kind == DnsAnswer::Kind::Valid) {
        outcome_ = Outcome{DnsReply::Kind::Answered, std::move(answer.message), "", to_bytes(wire),
                           answer.is_echo};
    } else if (answer.kind == DnsAnswer::Kind::Rejected) {
        outcome_ =
            Outcome{DnsReply::Kind::BadKey, std::move(answer.message), std::move(answer.error)};
    } else if (answer.kind == DnsAnswer::Kind::Stray) {
        ++ignored_;
        other_fault_ = std::move(answer.error);
    } else {
        ++ignored_;
        signature_fault_ = std::move(answer.error);
        unverified_ = std::move(answer.message);
    }
}

void DnsExchange::give_up(const std::string& error) {
    outcome_ = signature_fault_.empty()
                   ? Outcome{DnsReply::Kind::Unreachable, {}, error}
                   : Outcome{DnsReply::Kind::BadKey, unverified_, signature_fault_};
}

}  // namespace leasehold
