#include "admin/convert/dhcpd/read_dhcpd.h"

#include <algorithm>
#include <deque>

#include "admin/convert/dhcpd/classes.h"
#include "admin/convert/dhcpd/hosts.h"
#include "base/text.h"
#include "domain/overlap.h"

namespace leasehold::convert {
namespace {

constexpr std::string_view kBlocks = "group shared-network subnet subnet6 pool pool6";
constexpr std::string_view kOtherDeclarations =
    "host range range6 prefix6 class subclass key zone failover";

/// The statements that affect the whole file, wherever they are written.
struct Survey {
    std::vector<const Statement*> definitions, site_spaces, classes, dns;
    std::size_t subnets4 = 0, subnets6 = 0;
    Origin update_style = 0;  ///< 0: it is `none`
    bool has_zones = false, has_dynamic_bootp = false;
    bool tests_if_declared = false, refuses_unknown = false;

    void add(const Statements& block, bool is_pool) {
        for (const Statement& statement : block) {
            const std::string& keyword = statement.keyword();
            const auto has = [&](std::string_view word) {
                return std::ranges::any_of(statement.words,
                                           [&](const IscToken& token) { return token.is(word); });
            };
            if (OptionTable::is_definition(statement)) definitions.push_back(&statement);
            if (keyword == "site-option-space") site_spaces.push_back(&statement);
            if (keyword == "class" || keyword == "subclass") classes.push_back(&statement);
            if ((keyword == "key" || keyword == "zone") && !statement.block.empty())
                dns.push_back(&statement);
            if (keyword == "subnet") ++subnets4;
            if (keyword == "subnet6") ++subnets6;
            if (keyword == "ddns-update-style")
                update_style = has("interim") || has("standard") ? statement.origin : 0;
            if (keyword == "zone") has_zones = true;
            if (keyword == "range" && has("dynamic-bootp")) has_dynamic_bootp = true;
            if (is_pool && keyword == "allow" && has("dynamic")) has_dynamic_bootp = true;
            const bool names_unknown =
                has("unknown-clients") || has("unknown") || has("boot-unknown-clients");
            if (names_unknown && !is_pool && keyword != "allow") refuses_unknown = true;
            if ((names_unknown && is_pool) || has("known") || has("known-clients"))
                tests_if_declared = true;
            add(statement.block, keyword.starts_with("pool"));
        }
    }
};

/// Finds the subnets that are declared again later. dhcpd uses only the last declaration, unless
/// clients reach an earlier one through its shared network.
class ReplacedSubnets {
  public:
    void add(const Statements& block, bool is_shared = false) {
        for (const Statement& statement : block) {
            add(statement.block, is_shared || statement.keyword() == "shared-network");
            if (!is_one_of(statement.keyword(), "subnet subnet6")) continue;
            const Statement*& last = last_[lower_case(
                join(statement.words, " ", [](const IscToken& token) { return token.text; }))];
            if (last != nullptr) replaced_.insert(last);
            last = is_shared ? nullptr : &statement;
        }
    }
    bool contains(const Statement& subnet) const { return replaced_.contains(&subnet); }

  private:
    std::map<std::string, const Statement*> last_;
    std::set<const Statement*> replaced_;
};

class DhcpdReader {
  public:
    DhcpdReader(const Survey& survey, Site& site, Sources& sources)
        : survey_(survey), site_(site), sources_(sources), context_{sources, site} {}

    void read(const Statements& file) {
        set_defaults();
        read_definitions();
        replaced_.add(file);
        DhcpdScope& global = open(file, nullptr);
        overlay(site_.global, global.settings);
        classes_ = read_classes(survey_.classes, global, context_);
        read_declarations(file, {&global, &global});
        for (const auto& [declaration, outer] : hosts_) {
            if (sources_.ok()) read_host(*declaration, *outer, subnets_, context_);
        }
        place_ranges();
        check_common_name(site_.global);
        check_common_name(site_.overrides);
        for (const auto& [name, network] : site_.networks) check_common_name(network.settings);
        if (survey_.tests_if_declared) declare_hosts_everywhere();
        read_dns_zones(survey_.dns, context_);
        if (survey_.update_style != 0 && !survey_.has_zones) {
            sources_.gap(survey_.update_style, "DNS updates without a 'zone'",
                         "Leasehold sends no updates.",
                         "If dhcpd's updates succeed, declare their zones, and convert again.");
        }
    }

  private:
    /// Where a declaration is written.
    struct Position {
        const DhcpdScope* scope = nullptr;
        /// The innermost scope that the site has too. Those inside it are groups and pools.
        const DhcpdScope* kept = nullptr;
        std::string network = {};
        Guard permits = {};
        bool is_in_pool = false;
        bool is_in_replaced_subnet = false;
    };

    void set_defaults() {
        site_.global[kLifetime].push_back({octets_of(43200)});
        if (site_.family == Family::V4) {
            site_.global[kLifetimeMax].push_back({octets_of(86400)});
            site_.lifetime_floor = 300;
            set_keyword(site_.global, "echo-client-id", "false");
            site_.library("ping_check");
        } else {
            site_.global[kPreferred].push_back({octets_of(0)});
            set_keyword(site_.global, "calculate-tee-times", "false");
        }
        context_.updates_dns = survey_.update_style != 0 && survey_.has_zones;
        if (survey_.tests_if_declared && survey_.refuses_unknown) {
            SiteClass& added = site_.classes.add("reserved-elsewhere", "", 0);
            added.has_hosts = true;
            elsewhere_ = {added.name};
            context_.unknown = any_of({context_.unknown, reference_to(added)});
        }
    }

    void read_definitions() {
        for (const Statement* statement : survey_.site_spaces) {
            context_.options.use_as_site_space(lower_case(statement->words.back().text));
            sources_.note(statement->origin,
                          "The options of this space are sent wherever they are set. So are the "
                          "usual options with such codes, which dhcpd withholds here.");
        }
        for (const Statement* statement : survey_.definitions) {
            Words words(*statement, sources_);
            context_.options.define(words);
            words.finish("Clients do not get this option.");
        }
    }

    /// Reads a block's own settings. They also apply to the declarations before them.
    DhcpdScope& open(const Statements& block, const DhcpdScope* outer, bool is_pool = false) {
        DhcpdScope& scope = scopes_.emplace_back(DhcpdScope{outer});
        read_parameters(block, scope, context_, [&](const Statement& statement) {
            const std::string& keyword = statement.keyword();
            return is_one_of(keyword, kOtherDeclarations) || is_one_of(keyword, kBlocks) ||
                   (is_pool && is_one_of(keyword, "allow deny no"));
        });
        return scope;
    }

    /// The settings of a scope and of the groups around it.
    Settings settings_of(const DhcpdScope* scope, const DhcpdScope* kept, Origin origin) {
        if (scope == kept) return {};
        Settings settings = settings_of(scope->outer, kept, origin);
        if (sources_.spend(fingerprint(scope->settings).size() / 8, origin))
            overlay(settings, scope->settings);
        return settings;
    }

    void read_declarations(const Statements& block, const Position& position) {
        for (const Statement& statement : block) {
            if (!sources_.ok()) return;
            const std::string& keyword = statement.keyword();
            if (keyword == "host") {
                hosts_.emplace_back(&statement, position.scope);
            } else if (is_one_of(keyword, kBlocks)) {
                read_block(statement, position);
            } else if (is_one_of(keyword, "range range6 prefix6")) {
                if (!position.is_in_replaced_subnet) read_range(statement, position);
            } else if (keyword == "failover" && !statement.block.empty()) {
                sources_.note(statement.origin,
                              "Failover needs no settings: give each host this file, with one "
                              "lease-database for all (docs/start/second-host.md).");
            } else if (keyword == "class" && position.scope->outer != nullptr) {
                check_nested_class(statement, position);
            }
        }
    }

    void check_nested_class(const Statement& statement, const Position& position) {
        const bool is_only_subnet = survey_.subnets4 + survey_.subnets6 == 1;
        const DhcpdScope* harmless = is_only_subnet ? position.kept : &scopes_.front();
        if (settings_of(position.scope, harmless, statement.origin).empty()) return;
        sources_.gap(statement.origin, "a class inside another block",
                     "dhcpd gives its members that block's settings in every subnet, but Leasehold "
                     "does not.",
                     "If you want that, add those settings to the class.");
    }

    void read_block(const Statement& statement, Position position) {
        const std::string& keyword = statement.keyword();
        const bool is_pool = keyword.starts_with("pool");
        Words words(statement, sources_);
        position.scope = &open(statement.block, position.scope, is_pool);
        position.is_in_pool = is_pool;
        if (is_pool) position.permits = read_permits(statement.block);
        if (replaced_.contains(statement)) {
            sources_.note(statement.origin,
                          "This subnet is declared again later, so dhcpd does not use this block. "
                          "Only its hosts are converted.");
            position.is_in_replaced_subnet = true;
            return read_declarations(statement.block, position);
        }
        if (keyword == "shared-network") {
            position.network = words.text();
            while (position.network.empty() || site_.networks.contains(position.network))
                position.network += "-" + std::to_string(site_.networks.size());
            site_.networks[position.network] = {
                statement.origin, settings_of(position.scope, position.kept, statement.origin)};
        } else if (keyword.starts_with("subnet") && !add_subnet(words, position)) {
            return;
        }
        if (!is_pool && keyword != "group") {
            position.kept = position.scope;
            subnets_.links.insert(position.scope);
        }
        read_declarations(statement.block, position);
    }

    bool add_subnet(Words& words, const Position& position) {
        SiteSubnet subnet{words.origin(), {}, "", position.network};
        if (site_.family == Family::V6) {
            subnet.prefix = words.prefix();
        } else {
            const std::string address = words.text();
            words.expect("netmask");
            const auto network = network_in(address, words.text());
            if (!network) words.fail(network.error().message);
            subnet.prefix = network.value_or(Prefix());
        }
        const std::size_t number = site_.subnets.size();
        if (words.ok() && subnets_.index.add(subnet.prefix, number) != number)
            words.fail("this subnet is declared twice");
        if (!words.finish("The block is missing, with its ranges and hosts.")) return false;
        subnet.settings = settings_of(position.scope, position.kept, subnet.origin);
        set_dns_domain(*position.scope, subnet.settings);
        check_common_name(subnet.settings);
        site_.subnets.push_back(std::move(subnet));
        subnets_.scopes.push_back(position.scope);
        return true;
    }

    void check_common_name(const Settings& settings) {
        const auto name = settings.find(option_key(option4::kHostName));
        if (site_.family != Family::V4 || name == settings.end()) return;
        sources_.gap(name->second.back().origin, "a host name outside a host",
                     "Clients that send a name keep their own.",
                     "Give their reservations a hostname.");
    }

    void set_dns_domain(const DhcpdScope& scope, Settings& settings) const {
        const std::string domain = context_.updates_dns ? dns_domain_of(scope) : "";
        if (!domain.empty()) set_keyword(settings, "ddns-qualifying-suffix", domain);
    }

    std::string read_permit(Words& words) {
        const std::string kind = lower_case(words.text());
        if (kind == "members") {
            words.expect("of");
            const std::string name = words.text();
            if (classes_.contains(name)) return classes_.at(name);
            words.fail("the class " + shown(name) + " is not declared");
        }
        words.take("bootp");
        words.take("clients");
        if (kind.starts_with("known")) return kKnown;
        if (kind.starts_with("unknown")) return negated(kKnown);
        if (is_one_of(kind, "all unauthenticated")) return kAlways;
        if (kind.starts_with("dynamic")) return survey_.has_dynamic_bootp ? kBootp : kNever;
        if (kind != "authenticated")
            words.fail("a pool of Leasehold cannot depend on " + shown(kind));
        return kNever;
    }

    Guard read_permits(const Statements& block) {
        std::vector<std::string> allowed;
        Guard guard;
        for (const Statement& statement : block) {
            if (!is_one_of(statement.keyword(), "allow deny")) continue;
            Words words(statement, sources_);
            const std::string test = read_permit(words);
            words.finish("This rule matches no client.");
            if (statement.keyword() == "allow") allowed.push_back(test);
            if (statement.keyword() == "deny") guard = with(std::move(guard), negated(test));
        }
        return allowed.empty() ? guard : with(guard, any_of(allowed));
    }

    void read_range(const Statement& statement, const Position& position) {
        Words words(statement, sources_);
        const bool serves_bootp =
            words.take("dynamic-bootp") || (position.is_in_pool && survey_.has_dynamic_bootp);
        const Ip first = words.addresses(site_.family).front();
        SitePool pool{statement.origin, {first, first}, 0, position.permits};
        if (words.peek() == "/" && site_.family == Family::V6) {
            const Prefix prefix = network_around(first, words.prefix_length());
            pool.range = {prefix.first(), prefix.last()};
        } else if (!words.done() && words.peek() != "temporary") {
            const Ip last = words.addresses(site_.family).front();
            pool.range = {std::min(first, last), std::max(first, last)};
        }
        if (words.take("temporary")) {
            return sources_.gap(statement.origin, "a range of temporary addresses",
                                "Clients get none.", "Let them use SLAAC for that.");
        }
        if (statement.keyword() == "prefix6" && site_.family == Family::V6) {
            const std::uint8_t length = pool.delegated_length = words.prefix_length();
            pool.range = {network_around(pool.range.first, length).first(),
                          network_around(pool.range.last, length).last()};
        }
        if (!words.finish("Clients get nothing from this range.")) return;
        pool.settings = settings_of(position.scope, position.kept, statement.origin);
        check_common_name(pool.settings);
        if (context_.updates_dns && dns_domain_of(*position.scope) != dns_domain_of(*position.kept))
            set_dns_domain(*position.scope, pool.settings);
        if (pool.delegated_length != 0 && !site_.subnets.empty()) {
            site_.subnets.back().pools.push_back(std::move(pool));
        } else {
            ranges_.emplace_back(std::move(pool), serves_bootp);
        }
    }

    /// A pool's settings must not apply to the fixed addresses inside it.
    void add_pool(const SitePool& pool, const std::set<Ip>& fixed, SiteSubnet& subnet) {
        std::vector<IpRange> holes;
        for (auto at = fixed.lower_bound(pool.range.first);
             !pool.settings.empty() && at != fixed.end() && *at <= pool.range.last; ++at) {
            if (!sources_.spend(10 * pool.settings.size(), pool.origin)) return;
            holes.push_back({*at, *at});
        }
        for (const IpRange& part : without(pool.range, holes))
            subnet.pools.emplace_back(pool).range = part;
    }

    /// A shared network's pool may come before its subnet.
    void place_ranges() {
        const bool wants_bootp =
            survey_.has_dynamic_bootp || (context_.allows_bootp != 0 && !hosts_.empty());
        const bool has_bootp =
            wants_bootp && context_.denies_bootp == 0 && site_.family == Family::V4;
        if (has_bootp) site_.library("bootp");
        if (wants_bootp && context_.denies_bootp != 0) {
            sources_.gap(context_.denies_bootp, "BOOTP for only some clients",
                         "No BOOTP client gets an answer.",
                         "Load libdhcp_bootp.so, and guard the pools with the class BOOTP.");
        }
        std::set<Ip> fixed;
        for (const SiteHost& host : site_.hosts)
            fixed.insert(host.addresses.begin(), host.addresses.end());
        for (auto& [pool, serves_bootp] : ranges_) {
            if (has_bootp && !serves_bootp) pool.guard.insert(negated(kBootp));
            if (const auto subnet = subnets_.index.find(pool.range.first)) {
                add_pool(pool, fixed, site_.subnets[*subnet]);
            } else {
                sources_.gap(pool.origin, "a range outside all subnets",
                             "Clients get nothing from it.", "Correct its addresses.");
            }
        }
    }

    /// For a pool, dhcpd counts a host as known in every subnet. In Leasehold that takes a global
    /// reservation.
    void declare_hosts_everywhere() {
        std::set<HostIdentifier> local, global;
        for (const SiteHost& host : site_.hosts) {
            const bool is_global =
                host.addresses.empty() ||
                (site_.subnets.size() == 1 && subnets_.index.find(host.addresses.front()));
            (is_global ? global : local).insert(host.identifier);
        }
        for (const HostIdentifier& identifier : local) {
            if (!global.contains(identifier))
                site_.hosts.push_back({.identifier = identifier,
                                       .name = "known in every subnet",
                                       .classes = elsewhere_});
        }
    }

    const Survey& survey_;
    Site& site_;
    Sources& sources_;
    DhcpdContext context_;
    std::deque<DhcpdScope> scopes_;  ///< the first is the global one
    DhcpdSubnets subnets_;
    ReplacedSubnets replaced_;
    std::map<std::string, std::string> classes_;  ///< their tests
    std::vector<std::pair<const Statement*, const DhcpdScope*>> hosts_;
    std::vector<std::pair<SitePool, bool>> ranges_;  ///< true: dynamic-bootp
    std::vector<std::string> elsewhere_;             ///< the classes of a host outside its subnets
};

}  // namespace

std::vector<Site> read_dhcpd(const SourceFile& file, Sources& sources) {
    const Statements statements = parse_dhcpd(file, sources);
    Survey survey;
    survey.add(statements, /*is_pool=*/false);
    std::vector<Site> sites(1);
    sites[0].family = survey.subnets6 > survey.subnets4 ? Family::V6 : Family::V4;
    if (sources.ok()) DhcpdReader(survey, sites[0], sources).read(statements);
    return sites;
}

}  // namespace leasehold::convert
