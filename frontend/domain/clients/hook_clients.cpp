#include "domain/clients/hook_clients.h"

#include <algorithm>
#include <utility>

#include "domain/clients/classify.h"
#include "domain/clients/network.h"
#include "domain/clients/subnet_ends.h"
#include "domain/hooks/radius_settings.h"
#include "domain/hooks/verdict.h"

namespace leasehold {
namespace {

/// True if the client is in the class only by a test about other classes, such as
/// "not member('KNOWN')". A verdict may change the result of that test.
bool may_leave_by_verdict(const Request& request, const std::string& name) {
    if (request.host != nullptr && std::ranges::count(request.host->classes, name) > 0) {
        return false;
    }
    const ClientClass* found = request.config->client_class(name);
    return found != nullptr && found->test && !found->test->classes().empty();
}

std::string misplacement_of(const Request& request, const Prefix& reserved, bool is_address) {
    const std::string text = is_address ? reserved.address.text() : reserved.text();
    const auto overlaps = [&](const Pool& pool) {
        return pool.range.first <= reserved.last() && reserved.first() <= pool.range.last;
    };
    if (!is_address && is_undelegable(reserved.address)) {
        return describe_undelegable(reserved) + ", so the client does not get it: reserve another";
    }
    bool is_on_link = false;
    for (const std::uint32_t id : ids_of_network(*request.subnet, *request.config)) {
        const Subnet& subnet = *request.config->subnet(id);
        is_on_link = is_on_link || subnet.prefix.contains(reserved.address);
        if (is_address && is_unusable_end(subnet.prefix, reserved.address)) {
            return describe_unusable(reserved.address, subnet.prefix) +
                   ", so the client does not get it: reserve another";
        }
        if (std::ranges::any_of(is_address ? subnet.pools : subnet.pd_pools, overlaps)) {
            return text + " is in a pool of subnet " + subnet.text() +
                   ", so another client may get it first: reserve outside the pools";
        }
    }
    if (is_on_link || !is_address) return "";
    return text + " is not in the client's subnet " + request.subnet->text() +
           ", so the client does not get it";
}

}  // namespace

bool has_yet_to_ask(const Request& request, Authority authority) {
    const Config& config = *request.config;
    const bool is_configured =
        authority == Authority::Hook ? config.hook != nullptr : config.radius != nullptr;
    const Verdict* verdict = request.verdict.get();
    return is_configured && (verdict == nullptr || (!verdict->drop && !verdict->is_of(authority)));
}

const FailureRules& failure_rules_of(const Config& config, Authority authority) {
    return authority == Authority::Hook ? config.hook->failures : config.radius->access.failures;
}

bool is_up_to(Authority authority, const Request& request, const Subnet* link,
              const std::optional<Event>& silence) {
    const Config& config = *request.config;
    const bool is_responsible = authority == Authority::Hook
                                    ? admits(config.hook->classes, request.classes)
                                    : link != nullptr && config.radius->decides_in(link->id);
    if (!is_responsible) return false;
    if (!silence) return true;
    if (silence->kind != EventKind::Dropped) return silence->kind != EventKind::Malformed;
    const std::string name = is_in(request.classes, "DROP") ? "DROP" : "REJECT";
    return is_in(request.classes, name) && may_leave_by_verdict(request, name);
}

bool lacks_verdict(const Request& request) {
    const Verdict* verdict = request.verdict.get();
    return verdict != nullptr && !verdict->failure.empty() && !verdict->is_stale;
}

bool is_dropped_by_hook(const Request& request) {
    return request.verdict != nullptr && request.verdict->drop;
}

Event drop_by_hook(const Request& request, const Ip& address) {
    const std::string& reason = request.verdict->reason;
    return {EventKind::DroppedByHook, address, reason.empty() ? "packet-hook says so" : reason};
}

bool has_hook_reservation(const Request& request) {
    return request.verdict != nullptr && request.verdict->host.has_value();
}

std::shared_ptr<const Reservation> hook_reservation(const Request& request,
                                                    HostIdentifier identifier) {
    auto host = std::make_shared<Reservation>(request.verdict->host.value());
    host->identifier = std::move(identifier);
    return host;
}

std::string misplaced_hook_reservation(const Request& request) {
    constexpr std::uint8_t kLength4 = 32, kLength6 = 128;
    if (!has_hook_reservation(request) || request.host == nullptr || request.subnet == nullptr) {
        return "";
    }
    const Reservation& host = *request.host;
    if (host.address) return misplacement_of(request, {*host.address, kLength4}, true);
    for (const Prefix& prefix : host.prefixes) {
        std::string text = misplacement_of(request, prefix, prefix.length == kLength6);
        if (!text.empty()) return text;
    }
    return "";
}

}  // namespace leasehold
