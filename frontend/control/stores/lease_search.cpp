// Commands that read leases: lease4-get, lease4-get-all, lease4-get-page, lease4-get-by-…,
// lease4-write, and their DHCPv6 counterparts.
#include "control/stores/lease_search.h"

#include <algorithm>
#include <array>
#include <set>

#include "codec/option_value.h"
#include "config/document/section.h"
#include "control/edits/labels.h"
#include "control/host_json.h"
#include "control/subnet_rights.h"
#include "domain/lease_marks.h"
#include "store/kea_csv_line.h"

namespace leasehold {
namespace {

/// The number of rows in one read from the database.
constexpr std::size_t kPageMax = 1000;

constexpr std::string_view kStates[] = {"default", "declined", "expired-reclaimed", "released",
                                        "registered"};

/// A search key, and the name of its argument in each family.
struct KeyRow {
    LeaseKey::By by;
    const char *v4, *v6;
};
constexpr KeyRow kKeys[] = {
    {LeaseKey::By::HwAddress, "hw-address", "hw-address"},
    {LeaseKey::By::ClientId, "client-id", "duid"},
    {LeaseKey::By::Hostname, "hostname", "hostname"},
};

LeaseKey key_in(Arguments& arguments, const std::string& argument, LeaseKey::By by) {
    const LeaseKey key{by, by == LeaseKey::By::Hostname
                               ? to_bytes(as_bytes(hostname_of(arguments.text(argument))))
                               : arguments.bytes(argument)};
    if (key.value.empty()) arguments.complain("'" + argument + "' parameter is empty");
    return key;
}

/// Complains if the family does not have this type of identifier.
LeaseKey identifier_in(Arguments& arguments, Family family) {
    const std::string type = arguments.text("identifier-type");
    const bool v4 = family == Family::V4;
    if (type == (v4 ? "client-id" : "duid")) {
        return key_in(arguments, "identifier", LeaseKey::By::ClientId);
    }
    if (!v4 || type != "hw-address") {
        arguments.complain("Incorrect identifier type: " + type + ", expected " +
                           (v4 ? "hw-address or client-id" : "duid"));
    }
    return key_in(arguments, "identifier", LeaseKey::By::HwAddress);
}

struct LeaseListing {
    LeaseWalk walk;
    std::function<bool(const Lease&)> wanted = {};  ///< a condition that the store cannot apply
    std::string about = {};                         ///< appended to the answer's text
    bool is_page = false;                           ///< the answer has a "count"
};

class LeaseList final : public LongList {
  public:
    LeaseList(Family family, LeaseListing listing) : family_(family), listing_(std::move(listing)) {
        listing_.walk.kinds = kinds_of(family);
    }

    std::string_view name() const override { return "leases"; }

    std::optional<CommandAnswer> read(const Stores& stores, const Take& take) override {
        Cursor& from = listing_.walk.from;
        bool pauses = false;
        const auto walked = for_each_lease(*stores.leases, listing_.walk, [&](const Lease& lease) {
            if (listing_.wanted && !listing_.wanted(lease)) return true;
            from.after = lease.address;
            pauses = !take(lease_to_json(lease));
            return ++count_ < from.limit && !pauses;
        });
        if (!walked) return failed(walked.error().message);
        if (pauses && count_ < from.limit) return std::nullopt;
        return CommandAnswer{count_ == 0 ? CommandResult::Empty : CommandResult::Done,
                             std::to_string(count_) + numbered(" IPv", family_) +
                                 " lease(s) found" + listing_.about + ".",
                             listing_.is_page ? Json{{"count", count_}} : Json()};
    }

  private:
    Family family_;
    LeaseListing listing_;
    std::size_t count_ = 0;
};

CommandAnswer list_leases(const CommandContext& context, LeaseListing listing) {
    if (context.caller.is_limited()) {
        // The list outlasts the context.
        listing.wanted = [caller = context.caller, served = context.served,
                          wanted = std::move(listing.wanted)](const Lease& lease) {
            return may_see(caller, served, lease) && (!wanted || wanted(lease));
        };
    }
    return {CommandResult::Done, "", nullptr,
            std::make_shared<LeaseList>(context.config.family, std::move(listing))};
}

CommandAnswer get(const CommandContext& context) {
    Arguments arguments(context.arguments);
    const auto lease = find_lease(arguments, context);
    if (arguments.wrong()) return *arguments.wrong();
    if (!lease) return {CommandResult::Empty, "Lease not found" + why_not_found(context), nullptr};
    return {CommandResult::Done, numbered("IPv", context.config.family) + " lease found.",
            lease_to_json(*lease)};
}

CommandAnswer get_all(const CommandContext& context) {
    // Many programs send an empty map, or an empty list, with a command that needs nothing.
    if (context.arguments.empty()) return list_leases(context, {});
    Arguments arguments(context.arguments);
    if (!arguments.has("subnets")) arguments.complain("'subnets' parameter not specified");
    const Json& subnets = arguments.list("subnets");
    const auto is_id = [](const Json& id) {
        return id.is_number_unsigned() && id <= std::uint32_t{0xffffffff};
    };
    if (!std::ranges::all_of(subnets, is_id)) {
        arguments.complain("listed subnet identifiers must be numbers");
    }
    if (arguments.wrong()) return *arguments.wrong();
    LeaseWalk walk;
    if (subnets.size() == 1) walk.filter.subnet_id = subnets[0].get<std::uint32_t>();
    const auto is_wanted = [ids = subnets.get<std::set<std::uint64_t>>()](const Lease& lease) {
        return ids.contains(lease.subnet_id);
    };
    return list_leases(context, {walk, is_wanted});
}

CommandAnswer get_page(const CommandContext& context) {
    Arguments arguments(context.arguments);
    LeaseWalk walk;
    if (arguments.text("from") != "start") {
        walk.from.after = arguments.address("from", context.config.family);
    }
    walk.from.limit = arguments.number("limit");
    if (walk.from.limit == 0) arguments.complain("'limit' parameter must not be 0.");
    if (arguments.wrong()) return *arguments.wrong();
    return list_leases(context, {.walk = walk, .is_page = true});
}

template <LeaseKey::By by>
CommandAnswer get_by(const CommandContext& context) {
    const KeyRow& row = *std::ranges::find(kKeys, by, &KeyRow::by);
    Arguments arguments(context.arguments);
    LeaseWalk walk;
    const Family family = context.config.family;
    const bool v4 = family == Family::V4;
    const std::string argument = v4 ? row.v4 : row.v6;
    // Stork searches for declined addresses with this identifier.
    const std::string_view nobody = v4 ? "" : kDuidOfNobody;
    if (by == (v4 ? LeaseKey::By::HwAddress : LeaseKey::By::ClientId) &&
        arguments.text(argument) == nobody) {
        walk.filter.state = LeaseState::Declined;
    } else {
        walk.filter.key = key_in(arguments, argument, by);
        if (by == LeaseKey::By::ClientId)
            client_key(arguments, argument, family);  // checks its length
    }
    if (arguments.wrong()) return *arguments.wrong();
    return list_leases(context, {walk});
}

CommandAnswer get_by_state(const CommandContext& context) {
    Arguments arguments(context.arguments);
    std::size_t state = 0;
    if (arguments.has("state") && context.arguments["state"].is_number()) {
        state = arguments.number("state");
    } else if (const std::string name = arguments.text("state"); name != "assigned") {
        state = static_cast<std::size_t>(std::ranges::find(kStates, name) - std::begin(kStates));
    }
    if (state >= std::size(kStates)) {
        arguments.complain(
            "'state' parameter is none of 0 (assigned), 1 (declined), 2 "
            "(expired-reclaimed), 3 (released), 4 (registered)");
    }
    const std::uint32_t subnet = arguments.number("subnet-id", 0);
    if (arguments.wrong()) return *arguments.wrong();
    LeaseWalk walk;
    walk.filter.state = static_cast<LeaseState>(state);
    std::string about =
        " with state " + std::string(kStates[state]) + " (" + std::to_string(state) + ")";
    if (subnet != 0) {
        walk.filter.subnet_id = subnet;
        about += " in subnet " + std::to_string(subnet);
    }
    return list_leases(context, {.walk = walk, .about = about});
}

/// Writes the columns of Kea 3: those of lease-dump, and the pool.
CommandAnswer write_lease_file(const CommandContext& context) {
    const Family family = context.config.family;
    Arguments arguments(context.arguments);
    const std::string name = arguments.text("filename");
    if (arguments.wrong()) return *arguments.wrong();
    LeaseWalk walk{kinds_of(family)};
    const auto next_lines = [&]() -> Result<std::string> {
        std::string lines;
        std::size_t count = 0;
        const auto walked = for_each_lease(context.store().leases, walk, [&](const Lease& lease) {
            walk.from.after = lease.address;
            lines += kea_csv_line(lease) + ',' + std::to_string(lease.pool_id) + '\n';
            return ++count < kPageMax;
        });
        if (!walked) return std::unexpected(walked.error());
        return lines;
    };
    const std::string header(kea_csv_header(family == Family::V4 ? KeaFamily::V4 : KeaFamily::V6));
    const auto path = context.store().topic.write_leases(
        {name, header + ",pool_id", next_lines, context.is_dry_run()});
    if (!path) return failed(path.error().message);
    if (context.is_dry_run()) return dry_run_answer("write the leases to '" + *path + "'");
    return {CommandResult::Done, numbered("IPv", family) + " lease database into '" + *path + "'.",
            nullptr};
}

/// A device may have several leases, such as one from a PXE boot. Prefer the one in use.
std::pair<bool, DatabaseTime> rank_of(const Lease& lease) {
    return {lease.state == LeaseState::Assigned, lease.expires_at};
}

constexpr auto kGets = "shows a lease, by `ip-address`, or by `subnet-id` and an identifier";
constexpr auto kGetsAll = "lists all leases, or those of `subnets`";
constexpr auto kGetsPage = "lists up to `limit` leases after the address `from`, or from the start";
constexpr auto kGetsByDevice = "lists the leases of a hardware address";
constexpr auto kGetsByName = "lists the leases with a host name";
constexpr auto kGetsByState = "lists the leases in a state";
constexpr auto kWritesFile = "writes all leases to `filename`, as a lease file of Kea";

constexpr CommandRow kLeaseSearches[] = {
    // tidy: table
    {"lease4-get", kGets, get, CommandFamily::V4, Role::ReadOnly, RunsOn::StoreThread, kLease4Key},
    {"lease6-get", kGets, get, CommandFamily::V6, Role::ReadOnly, RunsOn::StoreThread, kLease6Key},
    {"lease4-get-all", kGetsAll, get_all, CommandFamily::V4, Role::ReadOnly, RunsOn::StoreThread,
     takes("subnets")},
    {"lease6-get-all", kGetsAll, get_all, CommandFamily::V6, Role::ReadOnly, RunsOn::StoreThread,
     takes("subnets")},
    {"lease4-get-page", kGetsPage, get_page, CommandFamily::V4, Role::ReadOnly, RunsOn::StoreThread,
     takes("from limit")},
    {"lease6-get-page", kGetsPage, get_page, CommandFamily::V6, Role::ReadOnly, RunsOn::StoreThread,
     takes("from limit")},
    {"lease4-get-by-hw-address", kGetsByDevice, get_by<LeaseKey::By::HwAddress>, CommandFamily::V4,
     Role::ReadOnly, RunsOn::StoreThread, takes("hw-address", kLeaseFields.known)},
    {"lease6-get-by-hw-address", kGetsByDevice, get_by<LeaseKey::By::HwAddress>, CommandFamily::V6,
     Role::ReadOnly, RunsOn::StoreThread, takes("hw-address", kLeaseFields.known)},
    {"lease4-get-by-client-id", "lists the leases of a client identifier",
     get_by<LeaseKey::By::ClientId>, CommandFamily::V4, Role::ReadOnly, RunsOn::StoreThread,
     takes("client-id", kLeaseFields.known)},
    {"lease6-get-by-duid", "lists the leases of a DUID", get_by<LeaseKey::By::ClientId>,
     CommandFamily::V6, Role::ReadOnly, RunsOn::StoreThread, takes("duid", kLeaseFields.known)},
    {"lease4-get-by-hostname", kGetsByName, get_by<LeaseKey::By::Hostname>, CommandFamily::V4,
     Role::ReadOnly, RunsOn::StoreThread, takes("hostname", kLeaseFields.known)},
    {"lease6-get-by-hostname", kGetsByName, get_by<LeaseKey::By::Hostname>, CommandFamily::V6,
     Role::ReadOnly, RunsOn::StoreThread, takes("hostname", kLeaseFields.known)},
    {"lease4-get-by-state", kGetsByState, get_by_state, CommandFamily::V4, Role::ReadOnly,
     RunsOn::StoreThread, takes("state subnet-id", kLeaseFields.known)},
    {"lease6-get-by-state", kGetsByState, get_by_state, CommandFamily::V6, Role::ReadOnly,
     RunsOn::StoreThread, takes("state subnet-id", kLeaseFields.known)},
    {"lease4-write", kWritesFile, write_lease_file, CommandFamily::V4, Role::Admin,
     RunsOn::StoreThread, takes("dry-run filename")},
    {"lease6-write", kWritesFile, write_lease_file, CommandFamily::V6, Role::Admin,
     RunsOn::StoreThread, takes("dry-run filename")},
};

}  // namespace

bool is_lease(const Lease& row) {
    return (!row.owner.empty() || row.state == LeaseState::Declined) && !is_open_offer(row);
}

Result<void> for_each_lease(LeaseStore& leases, const LeaseWalk& walk,
                            const std::function<bool(const Lease&)>& next) {
    LeaseFilter filter = walk.filter;
    filter.kind = walk.kinds.front();
    filter.with_prefixes = walk.kinds.size() > 1;
    // Read full pages even for a small limit, because many rows may not be leases.
    for (Cursor cursor{walk.from.after, kPageMax};;) {
        const auto page = leases.list(filter, cursor);
        if (!page) return std::unexpected(page.error());
        for (const Lease& row : page->rows) {
            if (is_lease(row) && !next(row)) return {};
        }
        if (page->last) return {};
        cursor.after = page->rows.back().address;
    }
}

std::optional<Lease> find_lease(Arguments& arguments, const CommandContext& context) {
    const Family family = context.config.family;
    const LeaseKind kind = kind_in(arguments, family);
    LeaseWalk walk{{&kind, 1}};
    if (arguments.has("ip-address")) {
        // Addresses are unique across types, so a prefix is found even without "type".
        if (!arguments.has("type")) walk.kinds = kinds_of(family);
        const Ip address = arguments.address("ip-address", family);
        walk.filter.range = IpRange{address, address};
    } else {
        walk.filter.subnet_id = arguments.number("subnet-id");
        walk.filter.key = identifier_in(arguments, family);
    }
    const std::uint32_t iaid = arguments.number("iaid", 0);
    if (arguments.wrong()) return std::nullopt;
    std::optional<Lease> found;
    const auto read = for_each_lease(context.store().leases, walk, [&](const Lease& lease) {
        if (!walk.filter.range && lease.iaid != iaid) return true;
        if (!may_see(context.caller, context.served, lease)) return true;
        if (!found || rank_of(lease) > rank_of(*found)) found = lease;
        return true;
    });
    if (!read) arguments.complain(read.error().message);
    return found;
}

bool contradicts(const Json& arguments, const Lease& lease) {
    const Json subnet_id = arguments.value("subnet-id", Json(0));
    if (subnet_id != 0 && subnet_id != lease.subnet_id) return true;
    const Json shown = lease_to_json(lease);
    const auto differs = [&](const std::string& argument, const std::string& field) {
        const std::string sent = text_at(arguments, argument);
        return !sent.empty() && option_from_hex(sent) != option_from_hex(text_at(shown, field));
    };
    const std::string type = text_at(arguments, "identifier-type");
    if (!type.empty() && differs("identifier", type)) return true;
    // The sender of a whole lease may know an identifier that the row does not keep.
    return std::ranges::any_of(std::array{"client-id", "duid", "hw-address"}, [&](const char* key) {
        return lease.state != LeaseState::Declined && !text_at(shown, key).empty() &&
               differs(key, key);
    });
}

std::string why_not_found(const CommandContext& context) {
    if (context.arguments.contains("ip-address")) return ".";
    const auto subnet_id = context.arguments.value("subnet-id", 0U);
    if (context.config.subnet(subnet_id) != nullptr || context.caller.is_limited()) return ".";
    return ": " + no_subnet(subnet_id, context.config.family) + ".";
}

std::span<const CommandRow> lease_search_rows() { return kLeaseSearches; }

}  // namespace leasehold
