#include "config/limits.h"

#include <algorithm>
#include <utility>

#include "config/document/value.h"
#include "config/keywords/keywords.h"
#include "domain/limits/limits.h"
#include "domain/subnet_ids.h"

namespace leasehold {
namespace {

bool loads_limits(const Section& dhcp) {
    return std::ranges::any_of(dhcp.list("hooks-libraries"), [&](const Section& hook) {
        const HookLibrary* library =
            find_hook_library(hook.text("library").value_or(""), dhcp.family());
        return library != nullptr && library->name == "limits";
    });
}

void warn_about_limit(const Section& section, std::string_view key, const std::string& message) {
    section.problems().warn(section.origin(key), section.path(key), message);
}

class LimitsReader {
  public:
    LimitsReader(const Section& dhcp, const Config& config)
        : config_(config), is_loaded_(loads_limits(dhcp)) {
        check_misplaced(dhcp);
        for (const Section& entry : dhcp.list("client-classes")) read_class(entry);
        // Subnets without an id are numbered in this order.
        for (const Section& network : dhcp.list("shared-networks")) {
            check_misplaced(network);
            read_subnets(network);
        }
        read_subnets(dhcp);
    }

    std::shared_ptr<const Limits> take() {
        if (!limits_.has_lease_limits && !limits_.has_rates) return nullptr;
        return std::make_shared<const Limits>(std::move(limits_));
    }

  private:
    /// The section's user-context, if it has `limits` and the library is loaded.
    std::optional<Section> context_with_limits(const Section& section) const {
        auto context = section.map("user-context");
        if (!context || !context->has("limits")) return std::nullopt;
        if (is_loaded_) return context;
        section.problems().note_once(
            numbered("limits", section.family()), context->origin("limits"),
            context->path("limits"),
            "has no effect, nor have any other limits: add libdhcp_limits.so to 'hooks-libraries'");
        return std::nullopt;
    }

    void check_misplaced(const Section& section) const {
        if (!is_loaded_) return;
        if (const auto context = context_with_limits(section)) {
            warn_about_limit(*context, "limits",
                             "has no effect here: move it to a client class or to a subnet");
        }
    }

    void read_class(const Section& entry) {
        const auto context = context_with_limits(entry);
        const ClientClass* known = config_.client_class(entry.text("name").value_or(""));
        if (!context || known == nullptr) return;
        const std::string holder = "the class '" + known->name + "'";
        LimitValues values = read_values(*context, holder, kSlotsMax);
        if (known->additional) {
            warn_about_limit(*context, "limits",
                             "does not apply to clients that join " + holder +
                                 " by evaluate-additional-classes, which comes after the choice of "
                                 "a lease: remove 'only-in-additional-list'");
        }
        if (values.addresses) limits_.has_class_address_limits = true;
        (known->is_template ? limits_.templates : limits_.classes)[known->name] = std::move(values);
    }

    void read_subnets(const Section& around) {
        for (const Section& subnet : around.list(numbered("subnet", around.family()))) {
            const std::uint32_t id = ids_.of(subnet.integer("id").value_or(0));
            if (const auto context = context_with_limits(subnet)) {
                const std::string holder = "the subnet " + subnet.text("subnet").value_or("");
                limits_.subnets[id] = read_values(*context, holder, 0xffffffff);
            }
            if (!is_loaded_) continue;
            for (const std::string_view key : {"pools", "pd-pools"}) {
                for (const Section& pool : subnet.list(key)) check_misplaced(pool);
            }
        }
    }

    LimitValues read_values(const Section& context, const std::string& holder,
                            std::uint32_t leases_max) {
        LimitValues values;
        const auto map = context.map("limits");
        if (!map) {
            refuse(context, "limits", holder,
                   "a map with 'address-limit', 'prefix-limit' or 'rate-limit'");
            return values;
        }
        for (const std::string& key : map->node().keys) {
            if (key == "address-limit") {
                values.addresses = read_count(*map, key, holder, leases_max);
            } else if (key == "prefix-limit" && map->family() == Family::V6) {
                values.prefixes = read_count(*map, key, holder, leases_max);
            } else if (key == "prefix-limit") {
                map->note(key, "has no effect: only DHCPv6 delegates prefixes");
            } else if (key == "rate-limit") {
                values.rate = read_rate(*map, key, holder);
            } else if (key != "comment") {
                warn_about_limit(*map, key,
                                 "has no effect on " + holder +
                                     ": expected 'address-limit', 'prefix-limit' or 'rate-limit'");
            }
        }
        if (values.addresses || values.prefixes) limits_.has_lease_limits = true;
        if (values.rate) limits_.has_rates = true;
        return values;
    }

    static std::optional<std::uint32_t> read_count(const Section& map, std::string_view key,
                                                   const std::string& holder, std::uint32_t max) {
        const auto count = map.integer(key);
        if (count && *count <= max) return count;
        refuse(map, key, holder, "a number from 0 to " + std::to_string(max),
               count ? ": for more leases, give the class a pool of that size instead" : "");
        return std::nullopt;
    }

    static std::optional<Rate> read_rate(const Section& map, std::string_view key,
                                         const std::string& holder) {
        auto rate = parse_rate(map.text(key).value_or(""));
        if (rate) return rate;
        refuse(map, key, holder, "a text such as \"10 packets per second\"",
               ": the number is 0 to 4294967295, and the unit is second, minute, hour, day, week, "
               "month or year");
        return std::nullopt;
    }

    static void refuse(const Section& section, std::string_view key, const std::string& holder,
                       const std::string& expected, const std::string& advice = "") {
        section.error(key, "expected " + expected + " for " + holder + ", got " +
                               describe(*section.node().find(key)) + advice);
    }

    const Config& config_;
    const bool is_loaded_;
    SubnetIds ids_;
    Limits limits_;
};

}  // namespace

void read_limits(const Section& dhcp, Config& config) {
    config.limits = LimitsReader(dhcp, config).take();
}

}  // namespace leasehold
