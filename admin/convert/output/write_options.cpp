// Writes option-data and option-def. In Leasehold a subnet's option takes precedence over a
// class's, so a scope that sets an option repeats the values of the classes that override it.
#include <algorithm>
#include <ranges>

#include "admin/convert/output/draft.h"
#include "base/text.h"
#include "codec/option_value.h"
#include "domain/v4/reply_options.h"
#include "domain/v6/reply6.h"

namespace leasehold::convert {
namespace {

class OptionWriter {
  public:
    explicit OptionWriter(Draft& draft) : draft_(draft), site_(draft.site) {}

    void write() {
        // Leasehold finds sub-options only in an option that is defined as their container.
        for (const std::uint32_t code : site_.tested_containers) {
            const auto found = site_.definitions.find(code);
            if (found == site_.definitions.end() ||
                find_option(site_.family, found->second.code) != nullptr)
                continue;
            found->second.type = OptionType::Empty;
            found->second.encapsulates = found->second.name + "-space";
            defined_.insert(code);
        }
        for (const std::uint32_t code : codes_set_by(draft_.global.layers, draft_.global.layers)) {
            Choices choices = without_blanks(choices_in(draft_.global.layers, code));
            if (!choices.empty() && choices.back().guard.empty()) {
                list_at(draft_.global.node, "option-data").push_back(choices.back().keywords);
                choices.pop_back();
            }
            draft_.classes.add_in_order(choices, /*as_option=*/true);
        }
        for (auto& [name, network] : draft_.networks) write(network);
        for (DraftSubnet& subnet : draft_.subnets) {
            write(subnet);
            write_netmask(subnet, subnet.subnet->prefix);
            for (DraftPool& pool : subnet.pools) write(pool);
        }
        for (DraftHost& host : draft_.hosts) write(host, host.subnet == nullptr);
        for (const std::uint32_t code : defined_) write_definition(site_.definitions.at(code));
    }

  private:
    bool is_netmask(std::uint32_t code) const {
        return site_.family == Family::V4 && code == option4::kSubnetMask;
    }

    /// The options that `own` sets, or whose sub-options it may set.
    std::set<std::uint32_t> codes_set_by(const Layers& own, const Layers& all) const {
        std::set<std::uint32_t> codes;
        bool has_sub_options = false;
        for (const Settings* layer : own) {
            for (const auto& [key, settings] : *layer) {
                if (key == option_key(key.code) && !is_netmask(key.code)) codes.insert(key.code);
                if (key.field == Field::Option && !key.name.empty()) has_sub_options = true;
            }
        }
        if (!has_sub_options) return codes;
        for (const Settings* layer : all) {
            for (const auto& [key, settings] : *layer) {
                const auto carries = [](const Setting& one) { return !one.carries.empty(); };
                if (key == option_key(key.code) && std::ranges::any_of(settings, carries))
                    codes.insert(key.code);
            }
        }
        return codes;
    }

    Choices choices_in(const Layers& layers, std::uint32_t code) {
        const auto entry = [&](const Picked& picked) { return entry_of(picked, code); };
        return choices_of(layers, {option_key(code)}, entry, draft_.sources);
    }

    /// `roams`: the scope is a host that may appear in any subnet, so its outer scopes are unknown.
    void write(DraftScope& scope, bool roams = false) {
        Layers outer = scope.layers;
        std::erase(outer, scope.own);
        for (const std::uint32_t code : codes_set_by({scope.own}, scope.layers)) {
            const auto own = scope.own->find(option_key(code));
            const bool is_plain = own != scope.own->end() && own->second.back().carries.empty();
            const Choices choices =
                choices_in(roams && is_plain ? Layers{scope.own} : scope.layers, code);
            if (!is_plain && say_the_same(choices, choices_in(outer, code))) continue;
            for (Choice& choice : without_blanks(choices)) {
                draft_.classes.guard(choice.keywords, choice.guard);
                list_at(scope.node, "option-data").push_back(std::move(choice.keywords));
            }
            if (own == scope.own->end() || std::ranges::none_of(own->second, &Setting::is_withheld))
                continue;
            const auto is_blank = [](const Choice& choice) { return choice.keywords.empty(); };
            if (std::ranges::any_of(choices, is_blank) &&
                !without_blanks(choices_in(outer, code)).empty()) {
                withhold(scope, code, choices.size() == 1);
            }
        }
    }

    void withhold(DraftScope& scope, std::uint32_t code, bool from_all) {
        if (!from_all) {
            return draft_.sources.gap(
                scope.node.origin,
                "withholding option " + std::to_string(code) + " from some clients of this range",
                "They get the subnet's value.",
                "Move that option from the subnet to its other pools.");
        }
        ConfigNode& entry = list_at(scope.node, "option-data").emplace_back(map_node());
        entry.set("code", plain_node(std::to_string(code)));
        entry.set("never-send", plain_node("true"));
    }

    /// Leasehold sends the subnet's own mask, and only flex_option can change it.
    void write_netmask(DraftScope& scope, const Prefix& prefix) {
        if (site_.family != Family::V4) return;
        const Choices choices = without_blanks(choices_in(scope.layers, option4::kSubnetMask));
        const std::string usual = netmask_of(prefix).text();
        bool is_changed = false;
        // In flex_option, the last matching entry wins.
        for (const auto& choice : std::views::reverse(choices)) {
            const std::string mask(choice.keywords.text_at("data"));
            is_changed = is_changed || mask != usual;
            if (!is_changed) continue;
            Choice marker{choice.guard, map_node(choice.keywords.origin)};
            marker.keywords.set("comment",
                                text_node("gets the netmask " + mask + " in " + prefix.text()));
            site_.compute_option(option4::kSubnetMask, "supersede", mask,
                                 draft_.classes.add_to_scope(scope.node, marker),
                                 marker.keywords.origin);
        }
    }

    std::optional<Bytes> data_of(const Picked& picked, const Setting& setting) const {
        Bytes data = setting.value;
        if (setting.carries.empty()) return data;
        const SpaceLayout layout = site_.spaces[setting.carries];
        for (const auto& [key, inner] : picked) {
            const auto part = key.name == setting.carries ? data_of(picked, *inner) : std::nullopt;
            if (!part) continue;
            if (layout.length == 1 && part->size() > 255) {
                draft_.sources.gap(inner->origin, "a sub-option of more than 255 octets",
                                   "Clients do not get it.", "Shorten it.");
                continue;
            }
            append(data, octets_of(key.code, layout.code));
            append(data, octets_of(std::ssize(*part), layout.length));
            append(data, *part);
        }
        if (data == setting.value) return std::nullopt;
        if (layout.has_end) data.push_back(option4::kEnd);
        return data;
    }

    ConfigNode entry_of(const Picked& picked, std::uint32_t code) {
        const auto found = picked.find(option_key(code));
        const auto data = found == picked.end() ? std::nullopt : data_of(picked, *found->second);
        if (!data) return map_node();
        ConfigNode entry = map_node();
        bool always = site_.always_sent.contains(code);
        for (const auto& [key, setting] : picked) {
            entry.origin = std::max(entry.origin, setting->origin);
            always = always || setting->always_send;
        }
        if (!is_sendable(static_cast<std::uint16_t>(code), *data, entry.origin)) return map_node();
        set_data(entry, static_cast<std::uint16_t>(code), *data);
        if (always) entry.set("always-send", plain_node("true"));
        return entry;
    }

    bool is_sendable(std::uint16_t code, const Bytes& data, Origin origin) const {
        const bool is_v4 = site_.family == Family::V4;
        const std::string option = "option " + std::to_string(code);
        if (const auto why = is_v4 ? why_never_sent(code) : why_never_sent6(code)) {
            draft_.sources.gap(origin, option + ": " + std::string(*why),
                               "Clients do not get this value.",
                               "Check with rehearse whether that matters.");
            return false;
        }
        const OptionDef* standard = find_option(site_.family, code);
        if (standard == nullptr || fits(*standard, data)) return true;
        if (is_v4 && code == option4::kVivso && !enterprise_data(data).empty()) return true;
        draft_.sources.gap(
            origin,
            option + ": the value does not fit the standard option " + shown(standard->name),
            "Clients do not get it.",
            "Correct the value, or send it with the library flex_option.");
        return false;
    }

    void set_data(ConfigNode& entry, std::uint16_t code, const Bytes& data) {
        std::optional<OptionDef> def;
        const auto own = site_.definitions.find(code);
        if (const OptionDef* standard = find_option(site_.family, code)) {
            def = *standard;
        } else if (own != site_.definitions.end() && fits(own->second.def(), data) &&
                   is_usable(own->second)) {
            def = own->second.def();
            defined_.insert(code);
        }
        if (def) entry.set("name", text_node(std::string(def->name)));
        if (!def) entry.set("code", plain_node(std::to_string(code)));
        if (def && def->type != OptionType::Binary) {
            const std::string text = option_to_text(*def, data);
            const auto again = option_from_text(*def, text);
            const bool is_clean = is_storable_text(text) && printable(text) == text;
            if (is_clean && again && (*again == data || def->type == OptionType::SearchList)) {
                entry.set("data", text_node(text, entry.origin));
                return;
            }
        }
        const std::string text = literal(data);
        entry.set("csv-format", plain_node("false"));
        entry.set("data",
                  text_node(text.starts_with('\'') && data.size() > 4 ? text : to_hex(data, ':'),
                            entry.origin));
    }

    /// Each name may belong to only one code.
    bool is_usable(const CustomOption& option) {
        return find_option(site_.family, option.name) == nullptr &&
               codes_.emplace(option.name, option.code).first->second == option.code;
    }

    void write_definition(const CustomOption& option) {
        ConfigNode& entry = list_at(draft_.global.node, "option-def").emplace_back(map_node());
        entry.set("name", text_node(option.name));
        entry.set("code", plain_node(std::to_string(option.code)));
        entry.set("type", text_node(std::string(name_of(option.type))));
        if (!option.encapsulates.empty()) entry.set("encapsulate", text_node(option.encapsulates));
        if (option.array) entry.set("array", plain_node("true"));
    }

    Draft& draft_;
    Site& site_;
    std::set<std::uint32_t> defined_;
    std::map<std::string, std::uint16_t> codes_;
};

}  // namespace

void write_options(Draft& draft) { OptionWriter(draft).write(); }

}  // namespace leasehold::convert
