#include "control/devices/subnet_addresses.h"

#include <algorithm>

#include "config/readers.h"
#include "control/host_json.h"
#include "domain/clients/hosts.h"
#include "domain/clients/lease_identifiers.h"
#include "domain/clients/restore_hold.h"
#include "domain/lease_marks.h"
#include "store/hosts/stored_hosts.h"

namespace leasehold {

Result<SubnetAddresses> SubnetAddresses::read(const StoreAccess& access, const Config& config,
                                              const Subnet& subnet) {
    SubnetAddresses read(access.leases, subnet);
    read.note_special_addresses(config);
    for (const Reservation& host : config.reservations.all()) {
        for (const Ip& address : addresses_of(host)) {
            if (subnet.prefix.contains(address))
                read.reserved_.emplace(
                    address, ReservedDevice{host.identifier, host.subnet_id, {}, host.hostname});
        }
    }
    if (!config.asks_hosts_databases) return read;
    const auto configured = read.reserved_;
    const auto add = [&](const Ip& address, const ReservedDevice& device) {
        const auto [first, end] = configured.equal_range(address);
        const auto is_same = [&](const auto& one) {
            return one.second.identifier == device.identifier;
        };
        if (first != end && std::none_of(first, end, is_same)) read.disputed_.insert(address);
        read.reserved_.emplace(address, device);
    };
    const auto take = [&](const HostRows& rows) {
        ReservedDevice device = reserved_device(host_to_json(rows, config.family));
        for (const Prefix& one : std::exchange(device.addresses, {})) {
            if (subnet.prefix.contains(one.address)) add(one.address, device);
        }
    };
    for (HostTable* table : access.topic.host_tables()) {
        auto done = for_each_stored_host(*table, config.family, subnet.id, take);
        if (done && subnet.reservation_modes.global)
            done = for_each_stored_host(*table, config.family, kGlobalReservations, take);
        if (!done) return std::unexpected(done.error());
    }
    return read;
}

void SubnetAddresses::note_special_addresses(const Config& config) {
    const auto add_routers = [&](const OptionSet& options) {
        for (const Ip& router : routers_in(options, config.family))
            special_[router] = "the router's address";
    };
    add_routers(config.options);
    add_routers(subnet_.options);
    for (const Pool& pool : subnet_.pools) add_routers(pool.options);
    if (const SharedNetwork* network = config.network_of(subnet_)) add_routers(network->options);
    const IpRange all{subnet_.prefix.first(), subnet_.prefix.last()};
    if (all.size() <= 2) return;  // a point-to-point link uses both (RFC 3021 §2.1)
    special_[all.first] =
        all.first.is_v4() ? "the network's address" : "the routers' anycast address";
    if (all.last.is_v4()) special_[all.last] = "the broadcast address";
}

AddressUse SubnetAddresses::use_of(const Ip& address, const Facts& facts) const {
    using enum AddressUse::State;
    AddressUse use{address};
    const auto as = [&](AddressUse::State state, std::string reason = "") {
        use.state = state;
        use.reason = std::move(reason);
        return use;
    };
    const auto [first, end] = reserved_.equal_range(address);
    if (first != end) use.reservation = &first->second;
    if (disputed_.contains(address))
        return as(Conflict,
                  "the configuration and a hosts database reserve it for different clients");
    std::string role(special_.contains(address) ? special_.at(address) : "");
    if (role.empty() && subnet_.used.contains(address)) role = describe(subnet_.used.at(address));
    const Lease* row = facts.at(address);
    const bool is_taken =
        row != nullptr && row->expires_at > facts.now && !has_ended(*row, facts.now);
    if (is_taken && is_restore_hold(*row))
        return first == end ? as(Excluded, "held by after-restore") : as(Reserved);
    if (is_taken && !is_open_offer(*row)) {
        use.lease = *row;
        if (row->state == LeaseState::Declined)
            return first == end ? as(Declined)
                                : as(Conflict, "reserved, but a client has found it in use");
        if (first == end)
            return role.empty() ? as(Leased) : as(Conflict, "leased, but it is " + role);
        const bool is_own = std::any_of(
            first, end, [&](const auto& one) { return may_identify(one.second.identifier, *row); });
        return is_own ? as(Reserved)
                      : as(Conflict, "reserved for one client, but leased to another");
    }
    if (first != end) return as(Reserved);
    if (!role.empty()) return as(Excluded, role);
    if (subnet_.reserved.contains(address)) return as(Excluded, "left out by the configuration");
    use.is_reservable = !is_taken;
    return subnet_.pool_of(address) == nullptr ? as(Excluded, "in no pool") : use;
}

Result<std::vector<AddressUse>> SubnetAddresses::uses(const IpRange& range,
                                                      std::size_t limit) const {
    Question question;
    for (std::uint64_t i = 0; i < std::min<std::uint64_t>(range.size(), limit); ++i)
        question.candidates.push_back(range.first.plus(i));
    return leases_.look_up({&question, 1}).transform([&](const std::vector<Facts>& facts) {
        std::vector<AddressUse> all;
        all.reserve(question.candidates.size());
        for (const Ip& address : question.candidates) all.push_back(use_of(address, facts.front()));
        return all;
    });
}

}  // namespace leasehold
