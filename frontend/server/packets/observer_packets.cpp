#include "server/packets/observer_packets.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/check.h"
#include "base/hash.h"
#include "base/text.h"
#include "cluster/member.h"
#include "codec/option_defs.h"
#include "codec/option_defs6.h"
#include "codec/option_layout.h"
#include "domain/clients/hosts.h"
#include "domain/clients/network.h"
#include "domain/rehearsal/refusal_texts.h"
#include "domain/v6/request6.h"
#include "server/observer/journal.h"
#include "server/observer/log_ids.h"
#include "server/packets/event_texts.h"
#include "server/packets/message_counters.h"
#include "server/packets/packet_text.h"
#include "server/queues/peek.h"
#include "server/runtime/clock.h"

namespace leasehold {

namespace {

// Log lines that are not events.
constexpr LineKind kReservedElsewhere{LogTopic::Allocation, LogSeverity::Warn,
                                      "ALLOC_ENGINE_V4_DISCOVER_ADDRESS_CONFLICT"};
constexpr LineKind kProcessRefused{LogTopic::BadPackets, LogSeverity::Warn,
                                   "DHCP4_PACKET_PROCESS_REFUSED"};
constexpr LineKind kOptionsLeftOut{LogTopic::Packets, LogSeverity::Warn,
                                   "LEASEHOLD_OPTIONS_LEFT_OUT"};
constexpr LineKind kSendFailed{LogTopic::Packets, LogSeverity::Error, "DHCP4_PACKET_SEND_FAIL"};
constexpr LineKind kMalformed{LogTopic::BadPackets, LogSeverity::Debug, "DHCP4_PACKET_DROP_0001"};
constexpr LineKind kSent{LogTopic::Packets, LogSeverity::Debug, "DHCP4_PACKET_SEND"};
constexpr LineKind kConflict{LogTopic::Allocation, LogSeverity::Debug,
                             "ALLOC_ENGINE_V4_CLAIM_CONFLICT"};
constexpr LineKind kPingSkipped{LogTopic::Leases, LogSeverity::Debug, "PING_CHECK_SKIPPED"};
constexpr LineKind kCopied{LogTopic::Packets, LogSeverity::Debug, "DHCP4_PACKET_DROP_0011"};
constexpr LineKind kQueueFull{LogTopic::Packets, LogSeverity::Debug, "DHCP4_PACKET_QUEUE_FULL"};
constexpr LineKind kNotServed{LogTopic::Packets, LogSeverity::Debug, "DHCP4_PACKET_DROP_0008"};

std::uint64_t microseconds(Duration length) {
    return static_cast<std::uint64_t>(std::max<std::int64_t>(length.us, 0));
}

/// Operators search the log for an address's holder, so these lines are suppressed only when one
/// client repeats them.
bool is_lease_record(EventKind kind) {
    switch (kind) {
        case EventKind::Allocated:
        case EventKind::Renewed:
        case EventKind::Reused:
        case EventKind::RenewedInOutage:
        case EventKind::Released:
        case EventKind::Declined:
        case EventKind::FoundInUse:
        case EventKind::Registered:
            return true;
        default:
            return false;
    }
}

bool asks_for_lease(const Request& request) {
    if (const Packet6* packet = request.message().v6()) {
        return packet->type == MessageType6::Solicit || packet->type == MessageType6::Request;
    }
    const MessageType4 type = static_cast<const Request4&>(request).type;
    return type == MessageType4::Discover || type == MessageType4::Request;
}

/// The client gets no lease. A NAK is not among these, because the client starts again at once.
bool is_refusal(EventKind kind) {
    constexpr EventKind kRefusals[] = {EventKind::NoSubnet,   EventKind::PoolExhausted,
                                       EventKind::LeaseLimit, EventKind::ClassLimit,
                                       EventKind::RateLimit,  EventKind::DroppedByHook,
                                       EventKind::Dropped};
    return std::ranges::count(kRefusals, kind) > 0;
}

/// The hardware address, by which people know a device, or else the identifier that it has sent.
HostIdentifier best_known_identifier(const Request& request) {
    const bool is_v4 = family_of(request) == Family::V4;
    for (const IdentifierType type :
         {IdentifierType::HwAddress, is_v4 ? IdentifierType::ClientId : IdentifierType::Duid}) {
        const auto value = is_v4 ? identifier_of(static_cast<const Request4&>(request), type)
                                 : identifier_of(static_cast<const Request6&>(request), type);
        if (value && value->size() <= ClientTraces::kIdentifierMax) return {type, *value};
    }
    return {};
}

std::string sent_hostname(const Request& request) {
    const Packet4* packet = request.message().v4();
    const Bytes* name = packet == nullptr ? nullptr : packet->options.find(option4::kHostName);
    return name == nullptr ? "" : lower_case(to_string(*name));
}

/// The label without the transaction id, which changes with every exchange.
std::string_view client_in(std::string_view label) {
    return label.substr(0, label.rfind(", tid="));
}

std::string subnet_of(const Request& request) {
    return request.subnet == nullptr ? "none" : request.subnet->prefix.text();
}

/// In a PoolExhausted event, only the detail tells an address from a prefix.
LeaseKind lease_kind_in(const Request& request, const Event& event) {
    if (family_of(request) == Family::V4) return LeaseKind::V4;
    const bool is_prefix =
        event.prefix_length > 0 || event.detail.find("prefix") != std::string::npos;
    return is_prefix ? LeaseKind::Pd : LeaseKind::Na;
}

/// Whether a pool of the kind that the client was refused admits it.
bool has_open_pool_for(const Request& request, const Event& event) {
    return std::ranges::any_of(open_subnets(request, lease_kind_in(request, event)),
                               [](const OpenSubnet& open) { return !open.pools.empty(); });
}

std::string expand_text(std::string_view text, const Request& request, const Event& event) {
    std::string line;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] != '%') {
            line += text[i];
            continue;
        }
        switch (text[++i]) {
            case 'a':
                line += event.address.text();
                if (event.prefix_length > 0) line += "/" + std::to_string(event.prefix_length);
                break;
            case 's':
                line += subnet_of(request);
                break;
            case 'w':
                line += !event.detail.empty()    ? event.detail
                        : has_open_pool(request) ? "no address is free"
                                                 : "no pool is open to the client";
                break;
            case 'u':
                line += why_no_subnet(request);
                break;
            case 'c':
                line += remark_on_closed_pools(request, lease_kind_in(request, event));
                break;
            case 'n':
                if (family_of(request) == Family::V4) line += " and hears DHCPNAK";
                break;
            case 'l':
                if (event.lifetime > 0) {
                    line += " for " + std::to_string(event.lifetime) + " seconds";
                }
                break;
            default:
                if (!event.detail.empty()) line += ": " + event.detail;
        }
    }
    return line;
}

}  // namespace

void PacketObserver::received(const Datagram& datagram) {
    const Family family = datagram.family();
    count(family, Counter::Received);
    counters_.add(received_counter(family, peek(family, datagram.wire).type));
    if (!log_.wants(LogTopic::Packets, LogSeverity::Debug, kDebugBasic)) return;
    log_.write(LogTopic::Packets, LogSeverity::Debug, log_id(family, "DHCP4_BUFFER_RECEIVED"),
               std::to_string(datagram.wire.size()) + " bytes " + route_of(datagram.arrival),
               kDebugBasic);
}

void PacketObserver::malformed(const Datagram& datagram, const Error& error) {
    const Family family = datagram.family();
    count(family, Counter::ParseFailed);
    log_dropped(datagram, kMalformed, "no message that can be answered, ", ": " + error.message);
}

void PacketObserver::count(Family family, Counter counter, std::uint64_t times) {
    counters_.add(counter_of(family, counter), times);
}

void PacketObserver::count(const Request& request, const Event& event) {
    const std::optional<Counter> counter = text_of(event.kind).counter;
    const Family family = family_of(request);
    const auto add = [&](Counter each) {
        if (request.subnet == nullptr) return count(family, each);
        counters_.add_in_subnet(request.subnet->id, counter_of(family, each));
    };
    if (counter == Counter::AllocationFailed) {
        // Kea counts each failure three times: by place, by cause, and by whether the client has
        // classes. In Kea every client has one, ALL.
        add(request.network != nullptr ? Counter::AllocationFailedInNetwork
                                       : Counter::AllocationFailedInSubnet);
        add(has_open_pool_for(request, event) ? Counter::AllocationFailed
                                              : Counter::AllocationFailedWithoutPools);
        add(Counter::AllocationFailedWithClasses);
    } else if (counter == Counter::LeasesReused) {
        add(event.prefix_length > 0 ? Counter::PrefixesReused : Counter::LeasesReused);
    } else if (counter) {
        count(family, *counter);
    }
    if (event.reserved_elsewhere) add(Counter::ReservationConflicts);
    if (event.not_kept) {
        counters_.add_from(came_by(request), Counter::OffersNotKept);
    }
}

void PacketObserver::decided(const Request& request, const Event& event) {
    const EventText& row = text_of(event.kind);
    const Family family = family_of(request);
    count(request, event);
    if (event.kind == EventKind::PoolExhausted) {
        full_pools_.note_refusal(request, lease_kind_in(request, event), monotonic_now());
    } else if (event.kind == EventKind::Allocated) {
        full_pools_.note_new_lease(request, lease_kind_in(request, event));
    }
    if (request.options_ignored > 0) {
        count(family, Counter::OptionsIgnored, request.options_ignored);
    }
    if (event.reserved_elsewhere && admits(kReservedElsewhere)) {
        log_.write(kReservedElsewhere.topic, kReservedElsewhere.severity, kReservedElsewhere.id,
                   label_of(request) + ": " + event.reserved_elsewhere->text() +
                       " is reserved for the client, but another holds it: it is offered " +
                       event.address.text(),
                   kDebugBasic);
    }
    const LineKind kind{row.topic, row.severity, id_of(row, event, family)};
    share_refusal(request, event, kind);
    const std::string begin = line_start(request, kind, kDebugBasic, is_lease_record(event.kind));
    if (!begin.empty()) write(request, kind, begin + expand_text(row.text, request, event));
}

void PacketObserver::share_refusal(const Request& request, const Event& event,
                                   const LineKind& kind) const {
    const bool refuses = is_refusal(event.kind) && asks_for_lease(request);
    if (!refuses && event.kind != EventKind::Allocated) return;
    const std::uint64_t hash = hash64(request.client.value, HashSeed::Known);
    const MonotonicTime now = monotonic_now();
    Journal& journal = log_.journal();
    if (refuses ? !journal.admits_refusal(hash, now) : !journal.ends_refusal(hash, now)) return;
    journal.add({.topic = LineTopic::Refusal,
                 .severity = refuses ? LogSeverity::Warn : LogSeverity::Info,
                 .id = std::string(log_id(family_of(request), kind.id).text()),
                 .client = best_known_identifier(request).text(),
                 .hostname = sent_hostname(request),
                 .text = expand_text(text_of(event.kind).text, request, event)},
                now);
}

void PacketObserver::share_trace(const HostIdentifier& client, const LineKind& kind,
                                 std::string_view text) const {
    log_.journal().add({.topic = LineTopic::Trace,
                        .severity = kind.severity,
                        .id = std::string(kind.id.text()),
                        .client = client.text(),
                        .text = std::string(text)},
                       monotonic_now());
}

std::string PacketObserver::line_start(const Request& request, const LineKind& kind,
                                       unsigned debug_level, bool per_client) {
    const auto trace = traced(request);
    if (!trace && !log_.wants(kind.topic, kind.severity, debug_level)) return "";
    const std::string label = label_of(request);
    const std::string client = trace ? trace->text() : std::string(client_in(label));
    const LineKind family_kind{kind.topic, kind.severity, log_id(family_of(request), kind.id)};
    return admits(family_kind, trace || per_client ? client : "") ? label + ": " : "";
}

void PacketObserver::write(const Request& request, const LineKind& kind,
                           const std::string& line) const {
    const LogId id = log_id(family_of(request), kind.id);
    log_.write_anyway(kind.topic, kind.severity, id, line);
    if (const auto trace = traced(request)) {
        const std::size_t label_size = std::min(label_of(request).size() + 2, line.size());
        share_trace(*trace, {kind.topic, kind.severity, id}, line.substr(label_size));
    }
}

void PacketObserver::log_dropped(const Datagram& datagram, const LineKind& kind,
                                 std::string_view text, const std::string& why) {
    std::optional<HostIdentifier> trace;
    if (traces_ != nullptr && traces_->any()) {
        // The datagram is not decoded, so search its bytes for the client's identifier.
        const auto names = [&](const HostIdentifier& client) {
            const Bytes& wire = datagram.wire;
            return std::search(wire.begin(), wire.end(), client.value.begin(),
                               client.value.end()) != wire.end();
        };
        trace = traces_->find(names, monotonic_now());
    }
    if (!trace && !log_.wants(kind.topic, kind.severity, kDebugBasic)) return;
    const LineKind family_kind{kind.topic, kind.severity, log_id(datagram.family(), kind.id)};
    if (!admits(family_kind, trace ? trace->text() : "")) return;
    const std::string line = std::string(text) + route_of(datagram.arrival) + why;
    log_.write_anyway(family_kind.topic, family_kind.severity, family_kind.id,
                      (trace ? trace->text() + ": " : "") + line);
    if (trace) share_trace(*trace, family_kind, line);
}

bool PacketObserver::admits(const LineKind& kind, std::string_view client) {
    return log_.wants(kind.topic, LogSeverity::Debug) ||
           repeated_.admit(kind, client, monotonic_now());
}

void PacketObserver::tick(MonotonicTime now) {
    for (const auto& [kind, client, count] : repeated_.take(now)) {
        log_.write_anyway(kind.topic, kind.severity, kind.id,
                          client + (client.empty() ? "" : ": ") + std::to_string(count) +
                              " more of these lines within a second are left out");
    }
}

template <class Reply>
void PacketObserver::report_sent(const Request& request, const Reply& reply, std::uint8_t type,
                                 std::string_view name, Duration waited) {
    const Family family = family_of(request);
    count(family, Counter::Sent);
    if (const auto counter = sent_counter(family, type)) {
        counters_.measure(*counter, microseconds(waited));
    }
    const std::string begin = line_start(request, kSent);
    if (begin.empty()) return;
    write(request, kSent,
          begin + std::string(name) + " from " + reply.source.text() + " to " +
              Endpoint{reply.destination, reply.destination_port}.text() + " on interface " +
              reply.interface + content_of(reply.packet, request.config->option_schema));
}

void PacketObserver::sent(const Request& request, const Reply4& reply, Duration waited) {
    const std::uint8_t type =
        reply.packet.options.u8(option4::kMessageType).value_or(std::uint8_t{0});
    const auto left_out = options_left_out(reply.packet, reply.size_max);
    if (!left_out.empty() && admits(kOptionsLeftOut)) {
        std::string codes;
        for (const std::uint16_t code : left_out) codes += " " + std::to_string(code);
        log_.warn(kOptionsLeftOut.topic, kOptionsLeftOut.id,
                  label_of(request) + ": the client takes messages of " +
                      std::to_string(reply.size_max) +
                      " bytes at most (option 57), which have no room for these options:" + codes);
    }
    report_sent(request, reply, type, name_of(static_cast<MessageType4>(type)), waited);
}

void PacketObserver::sent(const Request& request, const Reply6& reply, Duration waited) {
    const MessageType6 type = reply.packet.type;
    report_sent(request, reply, static_cast<std::uint8_t>(type), name_of(type), waited);
}

void PacketObserver::refused(const Request& request, const std::string& why) {
    const Family family = family_of(request);
    count(family, Counter::Refused);
    count(family, Counter::ProcessingFailed);
    const std::string begin = line_start(request, kProcessRefused);
    if (begin.empty()) return;
    write(
        request, kProcessRefused,
        begin + "the database does not take what this message would write, it is dropped: " + why);
}

void PacketObserver::send_failed(Family family, const Error& error) {
    count(family, Counter::SendFailed);
    if (!admits(kSendFailed)) return;
    log_.error(kSendFailed.topic, log_id(family, kSendFailed.id), error.message);
}

void PacketObserver::store_failed(Family family, const Error& error, std::size_t exchanges) {
    counters_.add(Counter::Unserved, exchanges);
    count(family, Counter::ProcessingFailed, exchanges);
    log_.write(LogTopic::Database, LogSeverity::Debug, "DHCP4_DB_EXCHANGES_UNSERVED",
               std::to_string(exchanges) + " exchanges stay without answer: " + error.message,
               kDebugBasic);
}

void PacketObserver::asked(DatabaseCall call, Duration took, bool answered) {
    static constexpr std::pair<Counter, Counter> kCounted[] = {
        {Counter::DatabaseReads, Counter::DatabaseReadsFailed},
        {Counter::DatabaseWrites, Counter::DatabaseWritesFailed},
        {Counter::ReservationReads, Counter::ReservationReadsFailed}};
    const auto& [all, failed] = kCounted[static_cast<std::size_t>(call)];
    counters_.measure(all, microseconds(took));
    if (!answered) counters_.add(failed);
}

void PacketObserver::conflict(const Request& request) {
    counters_.add(Counter::Conflicts);
    const std::string begin = line_start(request, kConflict, kDebugDetail);
    if (begin.empty()) return;
    write(request, kConflict, begin + "another client was first, asking again");
}

void PacketObserver::batch(std::size_t size) {
    counters_.measure(Counter::Batches, size);
    counters_.raise(Counter::BatchLargest, size);
}

void PacketObserver::ping_skipped(const Request& request, const Ip& address) {
    counters_.add(Counter::PingsSkipped);
    const std::string begin = line_start(request, kPingSkipped);
    if (begin.empty()) return;
    write(request, kPingSkipped, begin + address.text() + " is offered without a ping");
}

void PacketObserver::copied(const Datagram& datagram) {
    const Family family = datagram.family();
    count(family, Counter::Received);
    count(family, Counter::Duplicate);
    log_dropped(datagram, kCopied, "a copy of a message that is being answered, ");
}

void PacketObserver::queue_full(const Queued& dropped) {
    const Arrival& arrival = dropped.datagram.arrival;
    const Family family = dropped.datagram.family();
    const std::string place =
        family == Family::V4 ? came_by(Ip::v4(dropped.peek.relay), arrival)
                             : came_by(dropped.peek.relay == 0 ? Ip() : arrival.source, arrival);
    if (dropped.datagram.first_seen) count(family, Counter::Received);
    counters_.add_from(place, counter_of(family, Counter::QueueFull));
    log_dropped(dropped.datagram, kQueueFull, "dropped, more comes in than can be answered, ");
    const std::lock_guard lock(queue_full_mutex_);
    if (const auto count = queue_full_.happened(monotonic_now())) {
        log_.warn(LogTopic::Packets, log_id(family, "DHCP4_PACKET_QUEUE_FULL"),
                  "more comes in than can be answered: " + std::to_string(*count) +
                      " messages were dropped, the last one came by " + place);
    }
}

void PacketObserver::service_stopped(const Datagram& datagram) {
    const Family family = datagram.family();
    if (datagram.first_seen) count(family, Counter::Received);
    counters_.add(Counter::Unserved);
    log_dropped(
        datagram, kNotServed,
        "dropped, the service is disabled (dhcp-disable) or waits for the database (on-fail), ");
}

}  // namespace leasehold
