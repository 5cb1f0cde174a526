// reservation-add-next: reserves the lowest free address. A hosts database settles a race by its
// unique key, and the configuration by the number of the revision.

#include <algorithm>

#include "base/text.h"
#include "config/document/value.h"
#include "control/devices/subnet_addresses.h"
#include "control/edits/reservation_edits.h"
#include "control/edits/runner.h"
#include "control/host_arguments.h"
#include "control/host_json.h"
#include "control/stores/host_review.h"
#include "control/stores/host_search.h"
#include "control/subnet_rights.h"

namespace leasehold {

namespace {

/// A command tries this many free addresses, in case other callers are first.
constexpr std::size_t kFreeCandidates = 256;
constexpr std::size_t kAddressesSearchedMax = 131'072;

/// It is copied to the store thread, which may outlast the command.
struct AddressWish {
    std::shared_ptr<const Config> config;
    const Subnet* subnet;
    Caller caller;
    std::vector<IpRange> ranges = {};
};

Result<AddressWish> wish_in(const CommandContext& context) {
    Arguments arguments(context.arguments);
    const Json& reservation = reservation_in(arguments, true);
    const std::string range = arguments.text("range", "");
    if (const auto& wrong = arguments.wrong()) return fail(wrong->text);
    Arguments fields(reservation);
    const std::uint32_t id = fields.number("subnet-id");
    if (fields.has("ip-address") || fields.has("ip-addresses"))
        fields.complain("the reservation has an address: leave it out, or use reservation-add");
    if (const auto& wrong = fields.wrong()) return fail(wrong->text);
    const Subnet* subnet = context.config.subnet(id);
    if (subnet == nullptr) return fail(no_subnet(id, context.config.family));
    AddressWish wish{context.served.of(context.config.family), subnet, context.caller};
    if (!range.empty()) {
        const auto read = pool_range(range);
        if (!read) return fail("'range': " + read.error().message);
        if (!subnet->prefix.contains(read->first) || !subnet->prefix.contains(read->last))
            return fail("'range' must lie in " + subnet->text());
        wish.ranges = {*read};
    } else if (subnet->pools.empty() || subnet->reservation_modes.out_of_pool) {
        return fail(subnet->text() +
                    " has no pool for reservations: give a 'range' that no other host uses");
    } else {
        for (const Pool& pool : subnet->pools) wish.ranges.push_back(pool.range);
    }
    return wish;
}

Result<std::vector<Ip>> free_addresses(const StoreAccess& access, const AddressWish& wish) {
    const Subnet& subnet = *wish.subnet;
    const auto addresses = SubnetAddresses::read(access, *wish.config, subnet);
    if (!addresses) return std::unexpected(addresses.error());
    const auto fits = [&](const AddressUse& use) {
        return use.is_reservable &&
               !(subnet.reservation_modes.out_of_pool && use.state == AddressUse::State::Free) &&
               may_take(wish.caller, *wish.config, subnet, use.address);
    };
    std::vector<Ip> found;
    std::size_t searched = 0;
    for (IpRange rest : wish.ranges) {
        while (found.size() < kFreeCandidates && searched < kAddressesSearchedMax) {
            const auto uses = addresses->uses(rest, kAddressesAtOnce);
            if (!uses) return std::unexpected(uses.error());
            searched += uses->size();
            for (const AddressUse& use : *uses) {
                if (found.size() < kFreeCandidates && fits(use)) found.push_back(use.address);
            }
            if (uses->back().address == rest.last) break;
            rest.first = uses->back().address.plus(1);
        }
    }
    if (!found.empty() || searched < kAddressesSearchedMax) return found;
    return fail("none of the first " + std::to_string(kAddressesSearchedMax) +
                " addresses is free: give a later 'range'");
}

Json reservation_at(const Ip& address, const CommandContext& context) {
    Json reservation = context.arguments.at("reservation");
    if (address.is_v4()) {
        reservation["ip-address"] = address.text();
    } else {
        reservation["ip-addresses"] = Json::array({address.text()});
    }
    return reservation;
}

CommandAnswer none_left(const std::vector<Ip>& tried) {
    return {CommandResult::Conflict,
            tried.size() == kFreeCandidates
                ? "others have just reserved the next free addresses: try again"
                : "no address is free: pool-map shows why. Give another 'range'",
            nullptr};
}

CommandAnswer add_next_to_table(const CommandContext& context) {
    const Family family = context.config.family;
    const HostCommand command = host_command(context, context.config);
    Arguments arguments(context.arguments);
    check_target(command, arguments);
    const bool is_dry = arguments.flag("dry-run", false);
    if (const auto& wrong = arguments.wrong()) return *wrong;
    const auto candidates = wish_in(context).and_then(
        [&](const AddressWish& wish) { return free_addresses(context.store(), wish); });
    if (!candidates) return failed(candidates.error().message);
    for (const Ip& address : *candidates) {
        const auto wanted = wanted_host(reservation_at(address, context), context.served, family);
        if (!wanted) return failed(wanted.error().message);
        const Reservation& host = wanted->host;
        const auto own = find_hosts(command, {host.subnet_id, host.identifier}, {});
        if (!own || !own->empty())
            return failed(own ? duplicate_host(host.identifier.text()) : own.error().message);
        Json json{{"ip-address", address.text()}};
        if (is_dry) {
            json["changes"].push_back(host_change_json(family, nullptr, &wanted->rows));
            return {CommandResult::Done, "The dry run found no error.", std::move(json)};
        }
        // The row is unique even without ip-reservations-unique, or two callers could both win.
        const auto added = command.table->add(family, wanted->rows, /*is_shared=*/false);
        if (added) return {CommandResult::Done, "Host added.", std::move(json)};
        const auto winner = command.table->find(family, {host.subnet_id, std::nullopt, address});
        if (!winner || winner->empty()) return failed(added.error().message);
        // The write may have been committed although its connection was lost.
        if (winner->front() == wanted->rows)
            return {CommandResult::Done, "Host added.", std::move(json)};
    }
    return none_left(*candidates);
}

CommandAnswer add_next_to_configuration(const CommandContext& context) {
    const auto wish = wish_in(context);
    if (!wish) return failed(wish.error().message);
    const auto found =
        std::make_shared<Result<std::vector<Ip>>>(fail("this frontend has too little memory"));
    const auto search = [found, own = *wish](const StoreAccess& access) {
        (void)has_memory_for([&] { *found = free_addresses(access, own); });
    };
    if (!context.frontend().wait_for_store(search, seconds(10)))
        return failed("the leases could not be read in time, so nothing was reserved: try again");
    if (!*found) return failed(found->error().message);

    const Config& config = context.config;
    const CommandRow& add = *reservation_edit_row("reservation-add", context.arguments, config);
    return run_change(context, config.follows_database, [&](Workspace& workspace) {
        const auto address = std::ranges::find_if(**found, [&](const Ip& one) {
            return workspace
                .labelled(config.family, ObjectKind::Reservation,
                          address_label(wish->subnet->id, one))
                .empty();
        });
        if (address == (*found)->end()) return none_left(**found);
        Json arguments = context.arguments;
        arguments["reservation"] = reservation_at(*address, context);
        CommandAnswer answer =
            add.edit({add.name, arguments, config, workspace, config.follows_database});
        if (answer.result == CommandResult::Done) answer.arguments["ip-address"] = address->text();
        return answer;
    });
}

constexpr CommandRow kNextInConfiguration{
    "reservation-add-next",
    "adds a `reservation` with the next free address of its subnet",
    add_next_to_configuration,
    CommandFamily::ByArguments,
    Role::Operator,
    RunsOn::ConfigThread,
    takes("base-revision comment dry-run operation-target protect-leases range reservation")};
constexpr CommandRow kNextReservation[] = {
    with_hosts_database<kNextInConfiguration>(reviewed<add_next_to_table>)};

}  // namespace

std::span<const CommandRow> next_reservation_rows() { return kNextReservation; }

}  // namespace leasehold
