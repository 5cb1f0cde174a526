#pragma once
// The interface through which the responder reports to logs and counters. Every worker calls it, so
// implementations are thread-safe.

#include <span>
#include <string>

#include "base/result.h"
#include "domain/hooks/hook_settings.h"
#include "server/runtime/datagram.h"

namespace leasehold {

/// The kinds of database call that are timed.
enum class DatabaseCall : std::uint8_t { Read, Write, ReadReservations };

class Observer {
  public:
    virtual ~Observer() = default;
    /// Called once for a datagram, even if it leaves its batch and returns.
    virtual void received(const Datagram& datagram) = 0;
    /// The datagram is not a valid DHCP message; `error` says why.
    virtual void malformed(const Datagram& datagram, const Error& error) = 0;
    virtual void decided(const Request& request, const Event& event) = 0;
    /// Every grant of the exchange is decided, and its writes are durable.
    virtual void ended(const Request&, const Datagram&, std::span<const Grant>, const Writes&) {}
    /// `waited` is the time since the request arrived.
    virtual void sent(const Request& request, const Reply4& reply, Duration waited) = 0;
    virtual void sent(const Request& request, const Reply6& reply, Duration waited) = 0;
    /// The database rejected the request's writes permanently, so the request is dropped.
    virtual void refused(const Request& request, const std::string& why) = 0;
    /// A database failed, and this many exchanges were dropped.
    virtual void store_failed(Family family, const Error& error, std::size_t exchanges) = 0;
    virtual void asked(DatabaseCall call, Duration took, bool answered) = 0;
    /// Another writer changed the address first.
    virtual void conflict(const Request& request) = 0;
    virtual void batch(std::size_t size) = 0;
    /// The address is offered without a ping, which could not be sent, or would slow a storm.
    virtual void ping_skipped(const Request& request, const Ip& address) = 0;

    // Intermediate steps, for tracing a client.
    /// The request's subnet, classes and reservation are known.
    virtual void understood(const Request&) {}
    /// The message leaves its batch to wait for a verdict. The text is Consultation::question.
    virtual void asking(Authority, const Request&, const std::string&) {}
    /// The request has a verdict.
    virtual void advised(const Request&) {}
    /// Each grant has its facts, and the decision comes next.
    virtual void looked_up(const Request&, std::span<const Grant>) {}
    /// The reply waits for a ping to this address.
    virtual void pinging(const Request&, const Ip&) {}
    /// The writes are durable.
    virtual void committed(const Request&, const Writes&) {}
    /// Called for each exchange that store_failed() counts.
    virtual void unserved(const Request&, const Error&) {}
};

}  // namespace leasehold
