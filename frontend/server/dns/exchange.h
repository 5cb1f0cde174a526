#pragma once
// Gets the answer to one DNS request: over UDP with two retransmissions, or over TCP if the request
// is large or the answer is truncated. One thread uses it.

#include <optional>
#include <string>
#include <vector>

#include "dns/sender.h"
#include "dns/wire/transaction.h"
#include "server/dns/transport.h"

namespace leasehold {

class DnsExchange {
  public:
    struct Outcome {
        DnsReply::Kind kind = DnsReply::Kind::Answered;
        DnsMessage answer = {};
        std::string error = {};
        Bytes wire = {};       ///< the octets of a valid answer
        bool is_echo = false;  ///< see DnsAnswer
    };

    /// Signs and sends the request. If that fails, the first advance() reports it.
    DnsExchange(Result<Bytes> request, DnsServer server, Result<SharedSigner> signer,
                Duration timeout, MonotonicTime now);
    /// The `timeout` with which an exchange gives up after `total`.
    static Duration first_wait_of(Duration total) { return {(total.us + 6) / 7}; }

    /// advance() has work when one of these descriptors is ready, or at due().
    void add_awaited(std::vector<pollfd>& descriptors) const;
    MonotonicTime due() const { return outcome_ ? MonotonicTime{} : due_; }
    /// Reads the answers that have arrived, and only then looks at the time. Returns the outcome
    /// once there is one.
    const std::optional<Outcome>& advance(MonotonicTime now);
    /// Calls advance() until there is an outcome. Only this function blocks.
    Outcome wait();
    /// The answers so far that were malformed, for another request, or not signed correctly.
    unsigned ignored() const { return ignored_; }

  private:
    void send_datagram();
    void read_datagrams();
    void open_stream();
    void read_stream();
    void stream_failed(const std::string& error);
    /// Ends the exchange if the answer is conclusive, and otherwise remembers its fault.
    void judge(DnsAnswer answer, ByteView wire);
    void give_up(const std::string& error);

    DnsServer server_;
    Duration timeout_;
    MonotonicTime due_;
    unsigned waits_ = 1, ignored_ = 0;
    std::optional<DnsTransaction> transaction_;
    std::optional<Descriptor> datagrams_;
    std::optional<DnsStream> stream_;
    bool tried_stream_ = false;
    std::string signature_fault_, other_fault_;  ///< explain a timeout
    DnsMessage unverified_;                      ///< the answer that had the signature fault
    std::optional<Outcome> outcome_;
};

}  // namespace leasehold
