#include "events/kea/script_calls.h"

#include <algorithm>
#include <utility>

#include "codec/option_defs.h"
#include "domain/lease_marks.h"
#include "domain/ownerless_lease.h"
#include "events/kea/script_variables.h"

namespace leasehold {
namespace {

/// The lease in this state, with `at` as its client's last transaction time.
Lease restated(Lease lease, LeaseState state, DatabaseTime at) {
    lease.state = state;
    lease.changed_at = at;
    lease.expires_at = end_of(at, lease.valid_lifetime);
    return lease;
}

Lease without_lifetimes(Lease lease) {
    lease.valid_lifetime = lease.preferred_lifetime = 0;
    return lease;
}

/// A declined lease names no client, and lasts for the probation.
Lease as_declined(Lease lease, DatabaseTime at, std::uint32_t probation_s) {
    remove_client(lease);
    lease.valid_lifetime = probation_s;
    lease.preferred_lifetime = 0;
    return restated(std::move(lease), LeaseState::Declined, at);
}

/// Collects the calls of one exchange.
class CallList {
  public:
    CallList(const EventCause& cause, const Config& config, unsigned interface_index)
        : config_(config),
          query_(DecodedMessage::of(config.family, cause.query)),
          variables_(config, query_, cause.arrival),
          interface_index_(interface_index),
          digit_(config.family == Family::V4 ? "4" : "6") {}

    void add_event(const LeaseEvent& event, std::span<const LeaseEvent> exchange) {
        if (is_expiry(event)) return add_expiry(event);
        // A made-up lease must not create routes, so the test is a commit of nothing.
        if (event.kind == LeaseEventKind::Test) return add_commit();
        if (query_.empty()) return;
        if (event.kind == LeaseEventKind::Declined) {
            add_decline(event);
        } else if (event.kind != LeaseEventKind::Released) {
            add_grant(event);
        } else if (!is_given_again(event, exchange)) {
            add_end(event);
        }
    }

    void add_renewal(const Lease& lease) {
        const bool rebinds = query_.is(MessageType6::Rebind);
        if (!query_.v4 && !rebinds && !query_.is(MessageType6::Renew)) return;
        variables_.renewal(lease);
        add_about(rebinds ? "rebind" : "renew", lease);
    }

    void add_commit() {
        // Kea lists addresses before prefixes, whatever the client's order. Scripts rely on that.
        std::ranges::stable_sort(given_, {}, &Lease::kind);
        std::ranges::stable_sort(deleted_, {}, &Lease::kind);
        variables_.query(interface_index_).leases("LEASES" + digit_, given_);
        variables_.leases("DELETED_LEASES" + digit_, deleted_);
        add("leases" + digit_ + "_committed");
    }

    std::vector<ScriptCall> finish() {
        if (!given_.empty() || !deleted_.empty()) add_commit();
        return std::move(calls_);
    }

  private:
    void add(std::string hook_point) {
        calls_.push_back({std::move(hook_point), variables_.take()});
    }

    /// A hook point such as lease4_release, which gets the query and one lease.
    void add_about(const std::string& verb, const Lease& lease) {
        variables_.query(interface_index_).lease("LEASE" + digit_, lease);
        add("lease" + digit_ + "_" + verb);
    }

    void add_registration(const Lease& lease, const Lease* old) {
        variables_.query(interface_index_).text("ADDRESS6", lease.address.text());
        if (old != nullptr) variables_.lease("OLD_LEASE6", *old);
        variables_.lease("NEW_LEASE6", lease);
        add("addr6_register");
    }

    void add_grant(const LeaseEvent& event) {
        const bool renews = event.kind == LeaseEventKind::Renewed;
        if (query_.is(MessageType6::AddrRegInform)) {
            add_registration(event.lease, renews ? &event.lease : nullptr);
        } else if (renews) {
            add_renewal(event.lease);
        }
        given_.push_back(event.lease);
    }

    void add_end(const LeaseEvent& event) {
        Lease ended = restated(event.lease, LeaseState::Assigned, event.at);
        if (query_.is(MessageType6::AddrRegInform)) {
            ended.state = LeaseState::Registered;
            add_registration(restated(without_lifetimes(ended), ended.state, event.at), &ended);
        } else if (query_.is_release() || query_.is_decline()) {
            // A DECLINE only releases its lease if the client has reached max-declines-per-hour.
            add_about(query_.is_release() ? "release" : "decline", ended);
            // Where Kea deletes the lease, it leaves the values as they were.
            if (config_.hold_reclaimed_s > 0 && ended.valid_lifetime != kInfiniteLifetime) {
                ended = restated(without_lifetimes(ended), LeaseState::Released, event.at);
            }
        }
        deleted_.push_back(std::move(ended));
    }

    void add_decline(const LeaseEvent& event) {
        // Kea calls no script if a ping finds the address in use.
        if (!query_.is_decline()) return;
        add_about("decline", restated(event.lease, LeaseState::Assigned, event.at));
        given_.push_back(as_declined(event.lease, event.at, config_.decline_probation_s));
    }

    /// Kea calls the script before it reclaims the lease, so the state is still the old one.
    void add_expiry(const LeaseEvent& event) {
        const bool recovers = event.kind == LeaseEventKind::Recovered;
        const std::uint32_t probation_s = config_.decline_probation_s;
        Lease lease = event.lease;
        lease.state = LeaseState::Assigned;
        if (recovers) {
            const DatabaseTime end = std::min(lease.expires_at, event.at);
            lease = as_declined(std::move(lease), end - seconds(probation_s), probation_s);
        }
        variables_.lease("LEASE" + digit_, lease);
        variables_.boolean("REMOVE_LEASE", config_.hold_reclaimed_s == 0);
        add("lease" + digit_ + "_expire");
        if (!recovers) return;
        variables_.lease("LEASE" + digit_, lease);
        add("lease" + digit_ + "_recover");
    }

    const Config& config_;
    const DecodedMessage query_;
    ScriptVariables variables_;
    const unsigned interface_index_;
    const std::string digit_;
    std::vector<Lease> given_, deleted_;
    std::vector<ScriptCall> calls_;
};

/// True for the messages that Kea follows with leases4_committed or leases6_committed.
bool asks_for_commit(const AnyPacket& message) {
    if (const Packet4* packet = message.v4()) {
        const auto type = packet->options.u8(option4::kMessageType);
        if (!type) return packet->ciaddr.is_unspecified();  // BOOTP
        const auto known = static_cast<MessageType4>(*type);
        return known == MessageType4::Request || known == MessageType4::Release ||
               known == MessageType4::Decline;
    }
    const MessageType6 type = message.v6()->type;
    return type == MessageType6::Request || type == MessageType6::Renew ||
           type == MessageType6::Rebind || type == MessageType6::Release ||
           type == MessageType6::Decline;
}

/// Kea drops such messages before any of its hook points for leases.
bool is_dropped_early(const Grant& grant) {
    const EventKind kind = grant.event.kind;
    return kind == EventKind::NotForUs || kind == EventKind::Dropped ||
           kind == EventKind::DroppedByHook || kind == EventKind::RateLimit ||
           kind == EventKind::Malformed || kind == EventKind::NoSubnet;
}

/// The live lease that the grant confirms without writing it, or nullptr.
const Lease* unchanged_lease(const Grant& grant) {
    const bool offers = grant.event.kind == EventKind::Offered && grant.event.address.is_v4();
    if (!offers && grant.event.kind != EventKind::Reused) return nullptr;
    const Facts& facts = grant.facts;
    const auto own = std::ranges::find(facts.mine, grant.event.address, &Lease::address);
    if (own == facts.mine.end()) return nullptr;
    const bool is_leased =
        own->state == LeaseState::Assigned && facts.now < own->expires_at && !is_open_offer(*own);
    return is_leased ? &*own : nullptr;
}

}  // namespace

std::vector<ScriptCall> script_calls(std::span<const LeaseEvent> exchange, const Config& config,
                                     unsigned interface_index) {
    const EventCause none;
    const EventCause* cause = cause_of_exchange(exchange);
    CallList calls(cause == nullptr ? none : *cause, config, interface_index);
    for (const LeaseEvent& event : exchange) calls.add_event(event, exchange);
    return calls.finish();
}

std::optional<UnwrittenExchange> unwritten_part(const Request& request, ByteView wire,
                                                std::span<const Grant> grants,
                                                const Writes& writes) {
    UnwrittenExchange part;
    for (const Grant& grant : grants) {
        if (const Lease* lease = unchanged_lease(grant)) part.unchanged.push_back(*lease);
    }
    part.commits_nothing = writes.empty() && asks_for_commit(request.message()) &&
                           std::ranges::none_of(grants, is_dropped_early);
    if (part.unchanged.empty() && !part.commits_nothing) return std::nullopt;
    part.cause = {.query = to_bytes(wire), .arrival = request.arrival};
    return part;
}

std::vector<ScriptCall> script_calls(const UnwrittenExchange& exchange, const Config& config,
                                     unsigned interface_index) {
    CallList calls(exchange.cause, config, interface_index);
    for (const Lease& lease : exchange.unchanged) calls.add_renewal(lease);
    if (exchange.commits_nothing) calls.add_commit();
    return calls.finish();
}

}  // namespace leasehold
