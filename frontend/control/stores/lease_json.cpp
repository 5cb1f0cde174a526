#include "control/stores/lease_json.h"

#include <algorithm>
#include <limits>

#include "codec/context/shortened_lifetime.h"
#include "config/document/secrets.h"
#include "config/document/section.h"
#include "control/kept_secrets.h"
#include "domain/clients/client_of_lease.h"
#include "domain/clients/subnet_ends.h"

namespace leasehold {
namespace {

constexpr std::uint64_t kExpireMax = std::numeric_limits<std::int64_t>::max();

/// Reports a conflict and returns nullptr if the lease fits no subnet.
const Subnet* subnet_for(Arguments& arguments, const Config& config, const Lease& lease) {
    const std::uint32_t id = arguments.number("subnet-id", 0);
    const std::string address = lease.address.text(), family = numbered("IPv", config.family);
    const bool is_prefix = lease.kind == LeaseKind::Pd;
    if (id == 0 && is_prefix) arguments.complain("a delegated prefix needs its 'subnet-id'");
    const Subnet* subnet = id == 0 ? config.subnet_of(lease.address) : config.subnet(id);
    if (subnet == nullptr) {
        arguments.complain(id == 0 ? "subnet-id not specified and failed to find a subnet for "
                                     "address " +
                                         address
                                   : "Invalid subnet-id: No " + family + " subnet with subnet-id=" +
                                         std::to_string(id) + " currently configured.",
                           CommandResult::Conflict);
    } else if (!is_prefix && !subnet->prefix.contains(lease.address)) {
        arguments.complain("The address " + address + " does not belong to subnet " +
                               subnet->prefix.text() + ", subnet-id=" + std::to_string(id),
                           CommandResult::Conflict);
    } else if (!is_prefix && is_unusable_end(subnet->prefix, lease.address)) {
        arguments.complain(describe_unusable(lease.address, subnet->prefix) +
                           ", which no client can use");
    } else if (is_prefix && is_undelegable(lease.address)) {
        arguments.complain(describe_undelegable({lease.address, lease.prefix_length}) +
                           ", which no client can use");
    }
    return subnet;
}

void read_place(Arguments& arguments, const Config& config, Lease& lease) {
    lease.kind = kind_in(arguments, config.family);
    lease.address = arguments.address("ip-address", config.family);
    if (lease.kind == LeaseKind::Na) {
        lease.prefix_length = 128;
        if (!arguments.has("type") && arguments.number("prefix-len", 128) != 128) {
            arguments.complain("'prefix-len' needs 'type': write \"type\": \"IA_PD\" for a prefix");
        }
    }
    if (lease.kind != LeaseKind::Pd) return;
    const std::string length = std::to_string(arguments.number("prefix-len"));
    const auto prefix = Prefix::from_text(lease.address.text() + "/" + length);
    if (prefix) {
        lease.prefix_length = prefix->length;
    } else {
        arguments.complain("'prefix-len' parameter: " + prefix.error().message);
    }
}

void read_client(Arguments& arguments, Lease& lease) {
    if (lease.kind == LeaseKind::V4) {
        lease.hwaddr = arguments.bytes("hw-address");
        if (arguments.has("client-id")) {
            lease.client_id = client_key(arguments, "client-id", Family::V4).value;
        }
        return;
    }
    lease.client_id = client_key(arguments, "duid", Family::V6).value;
    lease.iaid = arguments.number("iaid");
    lease.hwaddr = arguments.bytes("hw-address", "");
}

void read_state(Arguments& arguments, WantedLease& wanted) {
    Lease& lease = wanted.lease;
    const std::uint32_t state = arguments.number("state", 0);
    if (state > static_cast<std::uint32_t>(LeaseState::Released)) {
        return arguments.complain("Invalid state value: " + std::to_string(state) +
                                  ", supported values are: 0 (default), 1 (declined), 2 "
                                  "(expired-reclaimed) and 3 (released)");
    }
    const bool declined = state == static_cast<std::uint32_t>(LeaseState::Declined);
    if (declined) lease.state = LeaseState::Declined;
    if (state != 0 && !declined) wanted.ended_as = static_cast<LeaseState>(state);
    if (declined && lease.kind == LeaseKind::Pd) {
        arguments.complain("Invalid declined state for PD prefix.");
    }
}

void read_context(Arguments& arguments, Lease& lease) {
    Json context = arguments.map("user-context");
    if (arguments.has("comment")) context["comment"] = arguments.text("comment");
    if (!context.empty()) lease.user_context = to_text(context);
}

void read_name(Arguments& arguments, Lease& lease) {
    lease.hostname = hostname_of(arguments.text("hostname", ""));
    lease.fqdn_forward = arguments.flag("fqdn-fwd", false);
    lease.fqdn_reverse = arguments.flag("fqdn-rev", false);
    if (lease.hostname.empty() && (lease.fqdn_forward || lease.fqdn_reverse)) {
        arguments.complain(
            "No hostname specified and either forward or reverse fqdn was set to true.");
    }
}

}  // namespace

LeaseKey client_key(Arguments& arguments, const std::string& argument, Family family) {
    const Bytes client = arguments.bytes(argument);
    // RFC 2132 §9.14; RFC 9915 §11.1
    const std::size_t least = family == Family::V4 ? 2 : 3, most = family == Family::V4 ? 255 : 130;
    if (client.size() < least || client.size() > most) {
        arguments.complain("'" + argument + "' parameter has " + std::to_string(client.size()) +
                           " octets, expected " + std::to_string(least) + " to " +
                           std::to_string(most));
    }
    return {LeaseKey::By::ClientId, client};
}

Json lease_to_json(const Lease& lease) {
    Json json = lease_fields(lease);
    if (!lease.user_context.empty()) {
        Json context = stored_json(lease.user_context);
        // A command that is sent the lease finds this note again by itself.
        const bool had_note = context.is_object() && context.erase(kPromisedEndKey) > 0;
        if (context.is_object() && !(had_note && context.empty()))
            json["user-context"] = std::move(context);
    }
    return json;
}

LeaseKind kind_in(Arguments& arguments, Family family) {
    if (family == Family::V4) return LeaseKind::V4;
    const std::string type = arguments.text("type", "IA_NA");
    if (type == "IA_PD" || type == "2") return LeaseKind::Pd;
    if (type != "IA_NA" && type != "0") {
        arguments.complain("Incorrect lease type: " + type +
                           ", the only supported values are: IA_NA and IA_PD");
    }
    return LeaseKind::Na;
}

WantedLease wanted_lease(Arguments& arguments, const Config& config) {
    WantedLease wanted;
    Lease& lease = wanted.lease;
    read_place(arguments, config, lease);
    wanted.subnet = subnet_for(arguments, config, lease);
    read_client(arguments, lease);
    read_state(arguments, wanted);
    read_name(arguments, lease);
    read_context(arguments, lease);
    wanted.expire =
        static_cast<std::int64_t>(std::min(arguments.long_number("expire"), kExpireMax));
    wanted.create = arguments.flag("force-create", false);
    if (arguments.wrong()) return wanted;
    const Subnet& subnet = *wanted.subnet;
    lease.subnet_id = subnet.id;
    const Pool* pool = subnet.pool_of(lease.address, lease.kind);
    lease.pool_id = arguments.number("pool-id", pool == nullptr ? 0 : pool->pool_id);
    lease.valid_lifetime = arguments.number("valid-lft", subnet.lifetimes.standard);
    if (lease.kind != LeaseKind::V4) {
        lease.preferred_lifetime =
            std::min(lease.valid_lifetime, arguments.number("preferred-lft", lease.valid_lifetime));
    }
    name_owner(wanted, config);
    if (lease.state != LeaseState::Declined && wanted.client.empty()) {
        arguments.complain("the lease names no client");
    }
    return wanted;
}

void name_owner(WantedLease& wanted, const Config& config) {
    Lease& lease = wanted.lease;
    if (lease.state == LeaseState::Declined) return;
    wanted.client = client_of_lease(lease, wanted.subnet->match_client_id);
    const SharedNetwork* network = config.network_of(*wanted.subnet);
    lease.owner =
        owner_key(lease.kind, network == nullptr ? lease.subnet_id : network->owner_subnet_id(),
                  lease.iaid, wanted.client);
}

Result<void> expiry_to_lifetime(WantedLease& wanted, DatabaseTime now) {
    Lease& lease = wanted.lease;
    const std::int64_t left = wanted.expire - now.us / 1'000'000;
    const bool has_passed = wanted.expire != 0 && left <= 0;
    if (has_passed && wanted.expire < lease.valid_lifetime) {
        return fail("'expire' is less than the lifetime: expected seconds since 1970");
    }
    if (has_passed || wanted.ended_as || lease.valid_lifetime == 0) {
        lease.valid_lifetime = lease.preferred_lifetime = 0;
        return {};
    }
    if (wanted.expire == 0) return {};
    // An infinite lease that was read and sent back has its start plus the infinite lifetime here.
    if (lease.valid_lifetime == kInfiniteLifetime && left > kInfiniteLifetime / 2) return {};
    if (left >= kInfiniteLifetime) return fail("'expire' is too late: expected seconds since 1970");
    lease.valid_lifetime = static_cast<std::uint32_t>(left);
    lease.preferred_lifetime = std::min(lease.preferred_lifetime, lease.valid_lifetime);
    return {};
}

Result<void> keep_secrets(Lease& lease, const Lease* replaced) {
    if (lease.user_context.find(kHiddenSecret) == std::string::npos) return {};
    const auto context_of = [](const Lease& one) {
        return Json{{"user-context", stored_json(one.user_context)}};
    };
    return with_stored_secrets(context_of(lease), replaced ? context_of(*replaced) : Json())
        .transform([&](const Json& whole) { lease.user_context = to_text(whole["user-context"]); });
}

}  // namespace leasehold
