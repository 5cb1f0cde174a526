#include "admin/import/subnet_plan.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <tuple>

#include "config/document/text.h"
#include "config/document/tree.h"
#include "config/document/value.h"
#include "domain/clients/client_of_lease.h"
#include "domain/subnet_ids.h"

namespace leasehold {

namespace {

/// The settings that a subnet inherits from its shared network and the global level.
struct Inherited {
    /// valid-lifetime and its limits, each of which is inherited by itself.
    std::optional<std::uint32_t> lifetime, lifetime_min, lifetime_max;
    bool match_client_id = true;

    std::uint32_t longest_lifetime() const {
        constexpr std::uint32_t kUsual = 7200;
        const std::uint32_t standard = lifetime.value_or(lifetime_max.value_or(kUsual));
        return std::max({standard, lifetime_min.value_or(0), lifetime_max.value_or(0)});
    }
};

std::optional<std::uint32_t> number_in(const ConfigNode& map, std::string_view key) {
    const ConfigNode* node = map.find(key);
    if (node == nullptr) return std::nullopt;
    std::uint32_t value = 0;
    const char* end = node->text.data() + node->text.size();
    const auto [stop, error] = std::from_chars(node->text.data(), end, value);
    if (error != std::errc() || stop != end) return std::nullopt;
    return value;
}

std::string text_in(const ConfigNode& map, std::string_view key) {
    const ConfigNode* node = map.find(key);
    return node == nullptr ? "" : node->text;
}

std::uint32_t lifetime_of_class(const ConfigNode& map) {
    return std::max({number_in(map, "valid-lifetime").value_or(0),
                     number_in(map, "min-valid-lifetime").value_or(0),
                     number_in(map, "max-valid-lifetime").value_or(0)});
}

Inherited inherit(const ConfigNode& map, const Inherited& outer) {
    Inherited inner = outer;
    if (const auto own = number_in(map, "valid-lifetime")) inner.lifetime = own;
    if (const auto own = number_in(map, "min-valid-lifetime")) inner.lifetime_min = own;
    if (const auto own = number_in(map, "max-valid-lifetime")) inner.lifetime_max = own;
    const ConfigNode* matches = map.find("match-client-id");
    inner.match_client_id = matches == nullptr
                                ? outer.match_client_id
                                : boolean_of(*matches).value_or(outer.match_client_id);
    return inner;
}

class PlanReader {
  public:
    PlanReader(ConfigProblems& problems, LeaseKind kind) : problems_(problems), kind_(kind) {}

    void read(const ConfigNode& whole) {
        Inherited global = inherit(whole, {});
        read_reserved(whole);
        for (const ConfigNode& one : whole.items("client-classes"))
            class_lifetime_ = std::max(class_lifetime_, lifetime_of_class(one));
        const std::string_view key = kind_ == LeaseKind::V4 ? "subnet4" : "subnet6";
        for (const ConfigNode& network : whole.items("shared-networks")) {
            const Inherited shared = inherit(network, global);
            const std::size_t first = subnets_.size();
            for (const ConfigNode& one : network.items(key)) read_subnet(one, shared);
            join(std::span(subnets_).subspan(first));
        }
        for (const ConfigNode& one : whole.items(key)) read_subnet(one, global);
        std::ranges::stable_sort(subnets_, {}, &PlannedSubnet::id);
    }

    std::vector<PlannedSubnet> take() { return std::move(subnets_); }
    const std::vector<Prefix>& reserved() const { return reserved_; }

  private:
    /// Collects reserved addresses and prefixes. Tools only report them, so it skips invalid ones.
    void read_reserved(const ConfigNode& node) {
        const auto add_address = [&](const std::string& text) {
            const auto ip = Ip::from_text(text);
            if (ip) reserved_.push_back({*ip, static_cast<std::uint8_t>(8 * ip->bytes().size())});
        };
        for (const ConfigNode& host : node.items("reservations")) {
            add_address(text_in(host, "ip-address"));
            for (const ConfigNode& one : host.items("ip-addresses")) add_address(one.text);
            for (const ConfigNode& one : host.items("prefixes")) {
                if (const auto prefix = network_of(one.text)) reserved_.push_back(*prefix);
            }
        }
    }

    /// Gives the subnets of a shared network its lowest id, under which frontends key its clients.
    static void join(std::span<PlannedSubnet> network) {
        if (network.empty()) return;
        const std::uint32_t lowest = std::ranges::min_element(network, {}, &PlannedSubnet::id)->id;
        for (PlannedSubnet& subnet : network) subnet.network_id = lowest;
    }

    void read_subnet(const ConfigNode& node, const Inherited& outer) {
        PlannedSubnet subnet;
        subnet.kind = kind_;
        const auto prefix = network_of(text_in(node, "subnet"));
        if (!prefix || prefix->address.is_v4() != (kind_ == LeaseKind::V4)) {
            problems_.error(node.origin, "subnet", "expected 'subnet', the prefix of the subnet");
            return;
        }
        subnet.prefix = *prefix;
        const auto id = number_in(node, "id");
        if (!id && node.find("id") != nullptr) {
            problems_.error(node.origin, subnet.prefix.text(),
                            "expected a number as 'id': leases name their subnet by it");
        }
        subnet.id = ids_.of(id.value_or(0));
        const Inherited own = inherit(node, outer);
        subnet.match_client_id = own.match_client_id;
        subnet.lifetime_max = std::max(own.longest_lifetime(), class_lifetime_);
        read_pools(node, subnet);
        read_reserved(node);
        subnets_.push_back(std::move(subnet));
    }

    void read_pools(const ConfigNode& node, PlannedSubnet& subnet) {
        for (const ConfigNode& pool : node.items("pools")) {
            const auto range = pool_range(text_in(pool, "pool"));
            if (!range) {
                problems_.error(pool.origin, subnet.prefix.text(),
                                "pool: " + range.error().message);
            } else if (!subnet.prefix.contains(range->first) ||
                       !subnet.prefix.contains(range->last)) {
                problems_.error(pool.origin, subnet.prefix.text(),
                                "expected 'pool' in this subnet");
            } else {
                subnet.pools.push_back(*range);
            }
        }
        for (const ConfigNode& pool : node.items("pd-pools")) {
            const auto prefix =
                Prefix::from_text(text_in(pool, "prefix") + "/" +
                                  std::to_string(number_in(pool, "prefix-len").value_or(0)));
            if (prefix && !prefix->address.is_v4()) {
                const auto length = std::clamp<std::uint32_t>(
                    number_in(pool, "delegated-len").value_or(0), prefix->length, 128);
                subnet.delegated.push_back({*prefix, static_cast<std::uint8_t>(length)});
            } else {
                problems_.error(pool.origin, subnet.prefix.text(),
                                "expected 'prefix' and 'prefix-len' of the delegated prefixes");
            }
        }
    }

    ConfigProblems& problems_;
    LeaseKind kind_;
    std::uint32_t class_lifetime_ = 0;
    SubnetIds ids_;
    std::vector<PlannedSubnet> subnets_;
    std::vector<Prefix> reserved_;
};

std::unexpected<Error> first_of(ConfigProblems& problems) {
    return fail("the configuration " + problems.take_errors().at(0).text());
}

}  // namespace

SubnetPlan::SubnetPlan(std::vector<PlannedSubnet> subnets, std::vector<Prefix> reserved)
    : subnets_(std::move(subnets)), reserved_(std::move(reserved)) {
    for (std::size_t i = 0; i < subnets_.size(); ++i) {
        const PlannedSubnet& subnet = subnets_[i];
        by_id_.emplace(std::pair(subnet.kind == LeaseKind::V4, subnet.id), i);
        networks_.push_back({subnet.prefix, i});
        for (const auto& pool : subnet.delegated) delegated_.push_back({pool.prefix, i});
    }
    nest(networks_);
    nest(delegated_);
}

void SubnetPlan::nest(Networks& networks) {
    // If a prefix occurs twice, the first subnet wins. It sorts last, because narrowest() searches
    // backwards.
    std::ranges::sort(networks, [](const Network& one, const Network& other) {
        return std::tuple(one.prefix.address, one.prefix.length, other.subnet) <
               std::tuple(other.prefix.address, other.prefix.length, one.subnet);
    });
    for (std::size_t i = 1; i < networks.size(); ++i) {
        std::size_t outer = i - 1;
        while (outer != kNone && !networks[outer].prefix.contains(networks[i].prefix.address))
            outer = networks[outer].outer;
        networks[i].outer = outer;
    }
}

const PlannedSubnet* SubnetPlan::narrowest(const Networks& networks, const Ip& address) const {
    const auto behind = std::ranges::upper_bound(
        networks, address, {}, [](const Network& network) { return network.prefix.address; });
    if (behind == networks.begin()) return nullptr;
    auto at = static_cast<std::size_t>(behind - networks.begin()) - 1;
    while (at != kNone && !networks[at].prefix.contains(address)) at = networks[at].outer;
    if (at == kNone) return nullptr;
    // If several subnets have this prefix, prefer the one whose pool has the address.
    for (std::size_t same = at; same != kNone && networks[same].prefix == networks[at].prefix;
         same = networks[same].outer) {
        const PlannedSubnet& subnet = subnets_[networks[same].subnet];
        const auto has_it = [&](const IpRange& pool) { return pool.contains(address); };
        if (std::ranges::any_of(subnet.pools, has_it)) return &subnet;
    }
    return &subnets_[networks[at].subnet];
}

const PlannedSubnet* SubnetPlan::by_id(LeaseKind kind, std::uint32_t id) const {
    const auto found = by_id_.find({kind == LeaseKind::V4, id});
    return found == by_id_.end() ? nullptr : &subnets_[found->second];
}

const PlannedSubnet* SubnetPlan::of(LeaseKind kind, const Ip& address) const {
    return narrowest(kind == LeaseKind::Pd ? delegated_ : networks_, address);
}

Result<ConfigTree> parse_plan_tree(std::string_view text, const std::string& file,
                                   const ReadFile& read_file) {
    ConfigProblems problems(file);
    const auto source = read_source(text, file, read_file, problems);
    if (!source) return first_of(problems);
    auto root = read_tree(*source, problems);
    if (!root || !problems.ok()) return first_of(problems);
    if (!root->has("Dhcp4") && !root->has("Dhcp6")) {
        return fail("the configuration " + file + " has neither 'Dhcp4' nor 'Dhcp6'");
    }
    return ConfigTree{std::move(*root), problems.origins()};
}

Result<SubnetPlan> subnet_plan_of(const ConfigTree& tree) {
    ConfigProblems problems(tree.origins);
    const ConfigNode* v4 = tree.root.find("Dhcp4");
    const ConfigNode* v6 = tree.root.find("Dhcp6");
    std::vector<PlannedSubnet> subnets;
    std::vector<Prefix> reserved;
    const auto read = [&](const ConfigNode* part, LeaseKind kind) {
        if (part == nullptr) return;
        PlanReader reader(problems, kind);
        reader.read(*part);
        for (PlannedSubnet& subnet : reader.take()) subnets.push_back(std::move(subnet));
        reserved.insert(reserved.end(), reader.reserved().begin(), reader.reserved().end());
    };
    read(v4, LeaseKind::V4);
    read(v6, LeaseKind::Na);
    if (!problems.ok()) return first_of(problems);
    return SubnetPlan(std::move(subnets), std::move(reserved));
}

Result<SubnetPlan> parse_subnet_plan(std::string_view text, const std::string& file,
                                     const ReadFile& read_file) {
    return parse_plan_tree(text, file, read_file).and_then(subnet_plan_of);
}

Bytes owner_of(const Lease& lease, std::uint8_t hardware_type, const PlannedSubnet& subnet) {
    const ClientId client = client_of_lease(lease, subnet.match_client_id, hardware_type);
    if (client.empty()) return {};
    return owner_key(lease.kind, subnet.network_id.value_or(lease.subnet_id), lease.iaid, client);
}

Bytes owner_of(const Lease& lease, const SubnetPlan& plan) {
    constexpr std::uint8_t kEthernet = 1;
    static const PlannedSubnet kUnknown;
    if (lease.state == LeaseState::Declined) return {};
    const PlannedSubnet* subnet = plan.by_id(lease.kind, lease.subnet_id);
    return owner_of(lease, kEthernet, subnet == nullptr ? kUnknown : *subnet);
}

}  // namespace leasehold
