#include "events/kea/legal_entries.h"

#include <algorithm>
#include <utility>

#include "base/escape.h"
#include "codec/ia.h"
#include "codec/option_defs6.h"
#include "domain/expression/text_parts.h"
#include "events/kea/exchange_events.h"

namespace leasehold {
namespace {

/// Sub-option 6 of option 82 (RFC 3993).
constexpr std::uint16_t kSubscriberId4 = 6;
/// In the order of MacSource.
constexpr std::string_view kMacSourceNames[] = {"Client Address Relay Option",
                                                "DUID",
                                                "IPv6 Link Local",
                                                "Remote ID",
                                                "DOCSIS CMTS",
                                                "DOCSIS MODEM"};

std::string escaped(std::string_view text) {
    std::string out;
    while (!text.empty()) text.remove_prefix(append_escaped(text, out));
    return out;
}

std::string duration_text(std::uint32_t total) {
    if (total == kInfiniteLifetime) return "infinite duration";
    const std::uint32_t days = total / 86'400;
    return (days == 0 ? "" : std::to_string(days) + " days ") + std::to_string(total / 3600 % 24) +
           " hrs " + std::to_string(total / 60 % 60) + " mins " + std::to_string(total % 60) +
           " secs";
}

/// "6a:6f:65 (joe)", or only the digits if a byte is not printable.
std::string identifier_text(ByteView id) {
    const bool readable =
        std::ranges::all_of(id, [](auto byte) { return byte >= ' ' && byte <= '~'; });
    return to_hex(id, ':') + (readable ? " (" + to_string(id) + ")" : "");
}

/// The user-context, spaced as Kea prints JSON: { "a": [ 1, 2 ] }.
std::string context_text(const Lease& lease) {
    if (lease.user_context.empty()) return "";
    std::string out = ", context: ";
    bool in_string = false, after_backslash = false;
    for (const char sign : lease.user_context) {
        if (in_string) {
            out += sign;
            in_string = sign != '"' || after_backslash;
            after_backslash = sign == '\\' && !after_backslash;
        } else if (std::string_view(" \t\r\n").find(sign) == std::string_view::npos) {
            if (sign == '}' || sign == ']') out += ' ';
            out += sign;
            if (sign == '{' || sign == '[' || sign == ',' || sign == ':') out += ' ';
            in_string = sign == '"';
        }
    }
    return escaped(out);
}

std::string leased_text(const Lease& lease) {
    return lease.kind == LeaseKind::Pd ? Prefix{lease.address, lease.prefix_length}.text()
                                       : lease.address.text();
}

std::string command_entry(const LeaseEvent& event, const std::string& command) {
    const Lease& lease = event.lease;
    if (event.kind == LeaseEventKind::Released) {
        return "Administrator deleted the lease for address: " + lease.address.text();
    }
    std::string text = command.ends_with("-add")
                           ? "Administrator added a lease of "
                           : "Administrator updated information on the lease of ";
    text += (lease.kind == LeaseKind::Pd ? "prefix: " : "address: ") + leased_text(lease);
    if (lease.kind == LeaseKind::V4) {
        text += " to a device with hardware address: " + to_hex(lease.hwaddr, ':');
        if (!lease.client_id.empty()) text += ", client-id: " + identifier_text(lease.client_id);
    } else {
        text += " to a device with DUID: " + to_hex(lease.client_id, ':');
        if (!lease.hwaddr.empty()) text += ", hardware address: " + to_hex(lease.hwaddr, ':');
    }
    return text + " for " + duration_text(lease.valid_lifetime) + context_text(lease);
}

/// A custom format is evaluated once for each lease, and sees only that lease's association.
Packet6 with_only(const Lease& lease, Packet6 packet) {
    std::vector<Ia> ias = read_ias(packet.options);
    packet.options.erase(option6::kIaNa);
    packet.options.erase(option6::kIaPd);
    const Ia::Kind kind = lease.kind == LeaseKind::Pd ? Ia::Kind::Pd : Ia::Kind::Na;
    for (Ia& ia : ias) {
        std::erase_if(ia.addresses, [&](const IaAddress& each) {
            return each.address != lease.address || each.length != lease.prefix_length;
        });
        if (ia.kind != kind || ia.iaid != lease.iaid || ia.addresses.empty()) continue;
        ia.t1 = ia.t2 = 0;  // as in Kea
        write_ia(ia, packet.options);
    }
    return packet;
}

/// The entries about the leases of one client's message.
class ClientEntries {
  public:
    ClientEntries(const EventCause& cause, const LegalLogSettings& settings, const Config& config)
        : cause_(cause),
          settings_(settings),
          config_(config),
          query_(DecodedMessage::of(config.family, cause.query)),
          reply_(DecodedMessage::of(config.family, cause.reply)) {}

    /// Empty: the event gets no entry.
    std::vector<std::string> lines(const LeaseEvent& event) const {
        // If a ping finds an address in use, no device has released it.
        if (event.kind == LeaseEventKind::Declined && !query_.is_decline()) return {};
        if (auto custom = custom_lines(event.lease)) return std::move(*custom);
        return {standard_line(event)};
    }

  private:
    /// Nothing: no format applies, or one fails. A client must not escape the log by sending an
    /// option that makes a format fail.
    std::optional<std::vector<std::string>> custom_lines(const Lease& lease) const {
        const bool by_query = settings_.request_format && !query_.empty();
        const bool by_reply = settings_.response_format && !reply_.empty();
        if (!by_query && !by_reply) return std::nullopt;
        std::vector<std::string> lines(1);
        if (by_query && !append(*settings_.request_format, query_, lease, lines))
            return std::nullopt;
        if (by_reply && !append(*settings_.response_format, reply_, lease, lines))
            return std::nullopt;
        if (lines.back().empty()) lines.pop_back();
        return lines;
    }

    bool append(const Expression& format, const DecodedMessage& message, const Lease& lease,
                std::vector<std::string>& lines) const {
        ClassSet classes;
        for (const std::string& name : cause_.classes) classes.add(name);
        const Packet6 narrowed = message.v6 ? with_only(lease, *message.v6) : Packet6();
        const AnyPacket packet = message.v4 ? AnyPacket(*message.v4) : AnyPacket(narrowed);
        // A reply travels the other way.
        Arrival arrival = cause_.arrival;
        if (&message == &reply_) {
            arrival.destination = std::exchange(arrival.source, arrival.interface_address);
        }
        const auto parts =
            evaluate_parts(format, {packet, arrival, classes, &config_.option_schema});
        if (!parts) return false;
        for (const TextPart& part : *parts) {
            for (const char sign : part.is_literal ? part.text : escaped(part.text)) {
                if (sign == '\n') {
                    lines.emplace_back();
                } else {
                    lines.back() += sign;
                }
            }
        }
        return true;
    }

    std::string standard_line(const LeaseEvent& event) const {
        const Lease& lease = event.lease;
        const bool gives =
            event.kind == LeaseEventKind::Assigned || event.kind == LeaseEventKind::Renewed;
        return (lease.kind == LeaseKind::Pd ? "Prefix: " : "Address: ") + leased_text(lease) +
               (gives ? " has been assigned for " + duration_text(lease.valid_lifetime) + " to"
                      : " has been released from") +
               " a device with " + (lease.kind == LeaseKind::V4 ? device4(lease) : device6(lease)) +
               context_text(lease);
    }

    std::string device4(Lease lease) const {
        // The row of a declined offer has never had a client.
        if (lease.hwaddr.empty() && query_.v4) lease.hwaddr = to_bytes(query_.v4->hwaddr());
        std::string text = hardware(lease);
        if (!lease.client_id.empty()) text += ", client-id: " + identifier_text(lease.client_id);
        if (!query_.v4 || query_.v4->giaddr.is_unspecified()) return text;
        return text + " connected via relay at address: " + query_.v4->giaddr.text() +
               relay_ids(", identified by ", {{"circuit-id", option4::kCircuitId},
                                              {"remote-id", option4::kRemoteId},
                                              {"subscriber-id", kSubscriberId4}});
    }

    std::string device6(const Lease& lease) const {
        std::string text = "DUID: " + to_hex(lease.client_id, ':');
        if (!lease.hwaddr.empty()) text += " and " + hardware(lease);
        if (!query_.v6 || query_.v6->relays.empty()) return text;
        const Relay6& relay = query_.v6->relays.front();
        return text + " connected via relay at address: " + relay.peer.text() +
               " for client on link address: " + relay.link.text() +
               ", hop count: " + std::to_string(relay.hops) +
               relay_ids(", identified by ", {{"remote-id", option6::kRemoteId},
                                              {"subscriber-id", option6::kSubscriberId}}) +
               relay_ids(", connected at location ", {{"interface-id", option6::kInterfaceId}});
    }

    std::string hardware(const Lease& lease) const {
        const auto [type, source] = hardware_origin(lease, query_, cause_.arrival, config_);
        std::string text =
            "hardware address: hwtype=" + std::to_string(type) + " " + to_hex(lease.hwaddr, ':');
        if (lease.kind == LeaseKind::V4) return text;
        text += " (from ";
        text += source ? kMacSourceNames[static_cast<std::size_t>(*source)] : "UNKNOWN";
        return text + ")";
    }

    using NamedCodes = std::initializer_list<std::pair<const char*, std::uint16_t>>;

    /// Empty if the relays sent none of these options.
    std::string relay_ids(const char* introduction, NamedCodes options) const {
        std::string text;
        for (const auto& [name, code] : options) {
            const auto id = query_.relay_option(code);
            if (!id || id->empty()) continue;
            text += text.empty() ? introduction : " and ";
            text += std::string(name) + ": " + identifier_text(*id);
        }
        return text;
    }

    const EventCause& cause_;
    const LegalLogSettings& settings_;
    const Config& config_;
    const DecodedMessage query_, reply_;
};

}  // namespace

std::vector<LegalEntry> legal_entries(std::span<const LeaseEvent> exchange,
                                      const LegalLogSettings& settings, const Config& config) {
    if (!exchange.empty() && exchange.front().kind == LeaseEventKind::Test) {
        return {{exchange.front().at, "", {"Administrator tested this log. No lease has changed"}}};
    }
    const EventCause* cause = cause_of_exchange(exchange);
    if (cause == nullptr) return {};
    const ClientEntries of_client(*cause, settings, config);
    std::vector<const LeaseEvent*> logged;
    for (const LeaseEvent& event : exchange) {
        if (is_expiry(event) || settings.unlogged_subnets.contains(event.lease.subnet_id)) continue;
        if (event.kind == LeaseEventKind::Released && is_given_again(event, exchange)) continue;
        logged.push_back(&event);
    }
    // As in Kea: the leases that were given come first, and addresses before prefixes.
    std::ranges::stable_sort(logged, {}, [](const LeaseEvent* event) {
        return std::pair(event->kind == LeaseEventKind::Released, event->lease.kind);
    });
    std::vector<LegalEntry> entries;
    for (const LeaseEvent* event : logged) {
        auto lines = cause->command.empty() ? of_client.lines(*event)
                                            : std::vector{command_entry(*event, cause->command)};
        if (!lines.empty())
            entries.push_back({event->at, leased_text(event->lease), std::move(lines)});
    }
    return entries;
}

}  // namespace leasehold
