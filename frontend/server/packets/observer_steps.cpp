// Logs the intermediate steps of a message: for traced clients, or for all at DEBUG.

#include "domain/clients/hosts.h"
#include "domain/lease_marks.h"
#include "domain/v6/request6.h"
#include "server/packets/observer_packets.h"
#include "server/packets/packet_text.h"
#include "server/runtime/clock.h"
#include "store/lease_table/write_id.h"

namespace leasehold {

namespace {

constexpr LineKind kReceived{LogTopic::Packets, LogSeverity::Debug, "DHCP4_PACKET_RECEIVED"};
constexpr LineKind kSelected{LogTopic::Packets, LogSeverity::Debug, "DHCP4_SUBNET_SELECTED"};
constexpr LineKind kFound{LogTopic::Allocation, LogSeverity::Debug, "LEASEHOLD_LEASES_FOUND"};
constexpr LineKind kPinging{LogTopic::Leases, LogSeverity::Debug,
                            "PING_CHECK_MGR_START_PING_CHECK"};
constexpr LineKind kCommitted{LogTopic::Database, LogSeverity::Debug, "LEASEHOLD_LEASES_COMMITTED"};
constexpr LineKind kUnserved{LogTopic::Database, LogSeverity::Debug, "DHCP4_DB_EXCHANGES_UNSERVED"};

template <class All, class TextOf>
std::string joined(const All& all, TextOf text_of) {
    std::string text;
    for (const auto& one : all) text += (text.empty() ? "" : ", ") + text_of(one);
    return text.empty() ? "none" : text;
}

std::string type_and_content(const Request& request) {
    const AnyPacket message = request.message();
    const OptionSchema& schema = request.config->option_schema;
    const std::string route = " " + route_of(request.arrival);
    if (const Packet6* packet = message.v6()) {
        return std::string(name_of(packet->type)) + route + content_of(*packet, schema);
    }
    const auto type = static_cast<const Request4&>(request).type;
    return std::string(name_of(type)) + route + content_of(*message.v4(), schema);
}

std::string reservation_of(const Request& request) {
    const auto identifier_text = [](const HostIdentifier& one) { return one.text(); };
    if (request.host == nullptr) {
        return "no reservation by " + joined(request.identifiers, identifier_text);
    }
    const Reservation& host = *request.host;
    return "the reservation of " + host.identifier.text() + " has " +
           joined(addresses_of(host), [](const Ip& one) { return one.text(); });
}

std::string selection_of(const Request& request) {
    std::string text = "subnet " + request.subnet->prefix.text() + " (id " +
                       std::to_string(request.subnet->id) + ") for what comes by " +
                       came_by(request);
    if (!request.classes.empty()) {
        text += "; classes " + joined(request.classes, [](const std::string& one) { return one; });
    }
    if (!request.identifiers.empty() || request.host != nullptr)
        text += "; " + reservation_of(request);
    return text;
}

std::string state_of(const Lease& row, DatabaseTime now) {
    const std::string left = std::to_string((row.expires_at - now).us / seconds(1).us);
    if (has_ended(row, now) || row.expires_at <= now) return " (ended)";
    if (row.state == LeaseState::Declined) return " (declined, for " + left + " seconds)";
    if (is_held_after_move(row, now))
        return " (held for a client that was moved, for " + left + " seconds)";
    if (is_open_offer(row) || is_fixed_offer(row)) return " (offered, for " + left + " seconds)";
    if (is_infinite(row)) return " (leased for ever)";
    return " (leased for " + left + " seconds)";
}

/// Describes the client's leases and the candidate addresses.
std::string text_of(const Grant& grant) {
    const Facts& facts = grant.facts;
    const auto own = [&](const Lease& row) {
        return row.address.text() + state_of(row, facts.now);
    };
    const auto candidate = [&](const Ip& address) {
        const Lease* row = facts.at(address);
        return address.text() + (row == nullptr ? " (free)" : state_of(*row, facts.now));
    };
    return "leases of the client: " + joined(facts.mine, own) +
           "; candidates: " + joined(grant.question.candidates, candidate);
}

std::string text_of(const Claim& claim) {
    const Lease& lease = claim.lease;
    return lease.address.text() + "/" + std::to_string(lease.prefix_length) + " for " +
           std::to_string(lease.valid_lifetime) + " seconds" +
           (writes_offer(claim) ? " (an offer)" : "");
}

}  // namespace

std::optional<HostIdentifier> PacketObserver::traced(const Request& request) const {
    if (traces_ == nullptr || !traces_->any()) return std::nullopt;
    const bool is_v4 = request.message().v4() != nullptr;
    const auto names = [&](const HostIdentifier& client) {
        return client.value ==
               (is_v4 ? identifier_of(static_cast<const Request4&>(request), client.type)
                      : identifier_of(static_cast<const Request6&>(request), client.type));
    };
    return traces_->find(names, monotonic_now());
}

void PacketObserver::understood(const Request& request) {
    if (const auto begin = line_start(request, kReceived, kDebugDetail); !begin.empty()) {
        write(request, kReceived, begin + type_and_content(request));
    }
    if (request.subnet == nullptr) return;  // decided() reports this
    if (const auto begin = line_start(request, kSelected, kDebugDetail); !begin.empty()) {
        write(request, kSelected, begin + selection_of(request));
    }
}

void PacketObserver::looked_up(const Request& request, std::span<const Grant> grants) {
    for (const Grant& grant : grants) {
        const std::string begin = line_start(request, kFound, kDebugDetail);
        if (!begin.empty()) write(request, kFound, begin + text_of(grant));
    }
}

void PacketObserver::pinging(const Request& request, const Ip& address) {
    const std::string begin = line_start(request, kPinging, kDebugDetail);
    if (begin.empty()) return;
    write(request, kPinging, begin + "the offer of " + address.text() + " waits for a ping to it");
}

void PacketObserver::committed(const Request& request, const Writes& writes) {
    const std::string begin = line_start(request, kCommitted, kDebugDetail);
    if (begin.empty()) return;
    const auto ended = [](const Change& change) { return change.address.text(); };
    const auto claimed = [](const Claim& claim) { return text_of(claim); };
    write(request, kCommitted,
          begin + "leases written: " + joined(writes.claims, claimed) +
              "; ended: " + joined(writes.changes, ended));
}

void PacketObserver::unserved(const Request& request, const Error& error) {
    const std::string begin = line_start(request, kUnserved, kDebugDetail);
    if (begin.empty()) return;
    write(request, kUnserved,
          begin + "the client hears nothing, since the database failed: " + error.message);
}

}  // namespace leasehold
