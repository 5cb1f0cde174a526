#include "admin/config/kea_config.h"

#include <map>

#include "admin/config/kea_settings.h"
#include "admin/config/tag_objects.h"
#include "config/document/secrets.h"
#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "config/objects/draft.h"
#include "config/objects/names.h"
#include "config/objects/shared_globals.h"
#include "domain/option_schema.h"

namespace leasehold {
namespace {

using KeaRecords = std::vector<KeaRecord>;

/// Kea's scope_id, and the column that names the option's owner in that scope.
struct KeaOptionScope {
    std::string_view id, column;
};
constexpr KeaOptionScope kOfServer = {"0", "option_id"}, kOfSubnet4 = {"1", "dhcp4_subnet_id"},
                         kOfSubnet6 = {"1", "dhcp6_subnet_id"},
                         kOfClass = {"2", "dhcp_client_class"},
                         kOfNetwork = {"4", "shared_network_name"}, kOfPool = {"5", "pool_id"},
                         kOfPdPool = {"6", "pd_pool_id"};

constexpr const char* kLifetimeLimits[] = {"min-valid-lifetime", "max-valid-lifetime",
                                           "min-preferred-lifetime", "max-preferred-lifetime"};

/// Reads the tables of one family into a draft. The first error sticks.
class KeaFamilyReader {
  public:
    KeaFamilyReader(Session& session, Family family, const ConfigObjects& file, Draft& draft)
        : session_(session), family_(family), file_(file), draft_(draft), settings_(family) {}

    Result<void> run(WantedObjects& wanted) {
        read_servers();
        read_globals(wanted.local_settings);
        read_definitions();
        read_options();
        read_classes();
        read_networks();
        read_subnets();
        if (error_) return std::unexpected(*error_);
        for (const auto& [owner, rows] : options_) {
            settings_.leave_out(
                "options with the scope_id " + owner.first + " for '" + owner.second + "'",
                "nothing of that name or id exists");
        }
        if (settings_.error()) return std::unexpected(*settings_.error());
        wanted.warnings.insert(wanted.warnings.end(), settings_.left_out().begin(),
                               settings_.left_out().end());
        return {};
    }

  private:
    using TagsById = std::map<std::string, Tags>;

    bool is_v4() const { return family_ == Family::V4; }
    std::string all_of_family() const { return numbered("DHCPv", family_); }

    KeaRecords rows(const std::string& table, const std::string& clauses = "ORDER BY t.id") {
        if (error_) return {};
        auto read = kea_records(session_, numbered("dhcp", family_) + "_" + table, clauses);
        if (!read) error_ = read.error();
        return std::move(read).value_or(KeaRecords());
    }

    /// Reads the table that links the rows of `table` to servers.
    TagsById tags_in(const std::string& table, const char* column) {
        TagsById tags;
        for (KeaRecord& link : rows(table + "_server", "")) {
            const auto server = servers_.find(link["server_id"]);
            if (server != servers_.end()) tags[link[column]].push_back(server->second);
        }
        return tags;
    }

    void read_servers() {
        for (KeaRecord& row : rows("server")) {
            const auto tag = server_tag_of(row["tag"]);
            if (!tag) {
                error_ = Error{"Kea's server '" + row["tag"] + "': " + tag.error().message};
                return;
            }
            servers_[row["id"]] = *tag;
            if (*tag == kAllServers) continue;
            draft_.put({family_, ObjectKind::Server, *tag}, {*tag},
                       {{"description", row["description"]}});
        }
    }

    void put_per_tag(ObjectKind kind, const std::string& name, const Tags& tags,
                     const nlohmann::json& value) {
        if (tags.empty())
            settings_.leave_out(ObjectKey{family_, kind, name}.text(), "no server has it");
        for (const std::string& tag : tags) {
            const ObjectKey key = per_tag_key(family_, kind, name, tag);
            const ObjectPtr old = draft_.find(key);
            if (kind == ObjectKind::Option) {
                nlohmann::json entries = old == nullptr ? nlohmann::json::array() : body_of(*old);
                entries.push_back(value);
                draft_.put(key, {tag}, entries);
            } else if (old == nullptr) {
                draft_.put(key, {tag}, value);
            } else {
                settings_.leave_out("a second " + key.text(), "Kea uses only the first");
            }
        }
    }

    void read_globals(std::vector<std::string>& local) {
        TagsById tags = tags_in("global_parameter", "parameter_id");
        for (KeaRecord& row : rows("global_parameter")) {
            const std::string name = row["name"];
            const std::string where = ObjectKey{family_, ObjectKind::Global, name}.text();
            const nlohmann::json value = settings_.global(row, where);
            const Keyword* keyword =
                find_keyword(is_v4() ? Scope::Dhcp4 : Scope::Dhcp6, name.substr(0, name.find('.')));
            if (is_shared_global(family_, name)) {
                put_per_tag(ObjectKind::Global, name, tags[row["id"]], value);
            } else if (keyword == nullptr) {
                settings_.leave_out(where, "Leasehold does not support it");
            } else {
                const std::string& text = row["value"];
                const std::string shown = names_secret(name)
                                              ? std::string(kHiddenSecret)
                                              : without_secrets(text, secrets_in_value(text));
                local.push_back(numbered("Dhcp", family_) + "/" + name + " = ");
                local.back() += shown + " [" + tags_text(tags[row["id"]]) + "]";
            }
        }
    }

    void read_definitions() {
        TagsById tags = tags_in("option_def", "option_def_id");
        for (KeaRecord& row : rows("option_def")) {
            const std::string class_id = take_column(row, "class_id");
            const nlohmann::json definition = settings_.definition(row, all_of_family());
            const std::string name = OptionObjectNames(family_).name_of(tree_of(definition));
            defined_.insert(name);
            // Only the classes of DHCPv4 have definitions.
            if (class_id.empty() || !is_v4()) {
                put_per_tag(ObjectKind::OptionDef, name, tags[row["id"]], definition);
            } else {
                class_definitions_[class_id].push_back(definition);
            }
        }
    }

    /// Kea stores only an option's code. People know a standard option by its name.
    nlohmann::json named_option(const KeaRecord& row, const std::string& where) {
        nlohmann::json option = settings_.option(row, where);
        const std::string space = numbered("dhcp", family_);
        if (option.value("space", space) != space || !option.contains("code")) return option;
        option.erase("space");
        const auto code = option["code"].get<std::uint16_t>();
        const auto standard = OptionSchema({}, nullptr, family_).find(space, code);
        const ObjectKey key = per_tag_key(family_, ObjectKind::OptionDef,
                                          space + "." + std::to_string(code), kAllServers);
        const bool is_redefined =
            defined_.contains(space + "." + std::to_string(code)) || file_.contains(key);
        if (standard && !is_redefined) option["name"] = standard->name;
        return option;
    }

    void read_options() {
        TagsById tags = tags_in("options", "option_id");
        // The scope 3 is that of host reservations, which `import kea-db` copies.
        for (KeaRecord& row : rows("options", "WHERE scope_id <> 3 ORDER BY t.option_id")) {
            const std::string scope_id = take_column(row, "scope_id");
            std::string owner;
            for (const KeaOptionScope& scope : {kOfServer, is_v4() ? kOfSubnet4 : kOfSubnet6,
                                                kOfClass, kOfNetwork, kOfPool, kOfPdPool}) {
                const std::string value = take_column(row, scope.column);
                if (scope.id == scope_id) owner = value;
            }
            // Early releases of Kea left the scope of a host's options at 0.
            if (!take_column(row, "host_id").empty()) continue;
            if (scope_id != kOfServer.id) {
                options_[{scope_id, owner}].push_back(std::move(row));
                continue;
            }
            const nlohmann::json option = named_option(row, all_of_family());
            put_per_tag(ObjectKind::Option, OptionObjectNames(family_).name_of(tree_of(option)),
                        tags[owner], option);
        }
    }

    void add_options(nlohmann::json& body, const KeaOptionScope& scope, const std::string& owner,
                     const std::string& where) {
        const auto found = options_.extract({std::string(scope.id), owner});
        if (found.empty()) return;
        for (const KeaRecord& row : found.mapped()) {
            body["option-data"].push_back(named_option(row, where));
        }
    }

    void read_classes() {
        TagsById tags = tags_in("client_class", "class_id");
        std::map<std::string, std::string> names;  // by id
        for (KeaRecord& row : rows("client_class")) {
            const ObjectKey key{family_, ObjectKind::Class, row["name"]};
            nlohmann::json body = settings_.settings(
                row, is_v4() ? Scope::ClientClass4 : Scope::ClientClass6, key.text());
            // Kea stores these values for a class that sets none.
            if (body.value("next-server", "") == "0.0.0.0") body.erase("next-server");
            for (const char* field : {"server-hostname", "boot-file-name"}) {
                if (body.value(field, "").empty()) body.erase(field);
            }
            const auto definitions = class_definitions_.find(row["id"]);
            if (definitions != class_definitions_.end()) body["option-def"] = definitions->second;
            add_options(body, kOfClass, key.name, key.text());
            draft_.put(key, tags[row["id"]], body);
            names[row["id"]] = key.name;
        }
        nlohmann::json order = nlohmann::json::array();
        for (KeaRecord& place : rows("client_class_order", "ORDER BY t.order_index, t.class_id")) {
            const auto name = names.find(place["class_id"]);
            if (name != names.end()) order.push_back(name->second);
        }
        if (!order.empty()) draft_.put(class_order_key(family_), all_servers(), order);
    }

    /// A row with a lifetime inherits no limits in Kea's database, but it would in a configuration.
    /// So where an outer level has a limit, the row gets its own lifetime as that limit.
    void stop_inherited_limits(nlohmann::json& body, const nlohmann::json& network) const {
        for (const std::string limit : kLifetimeLimits) {
            const std::string lifetime = limit.substr(std::string_view("min-").size());
            if (!body.contains(lifetime) || body.contains(limit)) continue;
            const auto is_global_in = [&](const ConfigObjects& objects) {
                return !objects_of(objects, family_, ObjectKind::Global, limit + "@").empty();
            };
            if (network.contains(limit) || is_global_in(draft_.objects()) || is_global_in(file_)) {
                const nlohmann::json value = body[lifetime];
                body[limit] = value;
            }
        }
    }

    void read_networks() {
        TagsById tags = tags_in("shared_network", "shared_network_id");
        for (KeaRecord& row : rows("shared_network")) {
            const ObjectKey key{family_, ObjectKind::Network, row["name"]};
            nlohmann::json body = settings_.settings(
                row, is_v4() ? Scope::SharedNetwork4 : Scope::SharedNetwork6, key.text());
            stop_inherited_limits(body, {});
            add_options(body, kOfNetwork, key.name, key.text());
            draft_.put(key, tags[row["id"]], body);
            networks_[key.name] = std::move(body);
        }
    }

    /// By subnet id.
    std::map<std::string, nlohmann::json> read_pools(bool of_prefixes) {
        std::map<std::string, nlohmann::json> pools;
        if (of_prefixes && is_v4()) return pools;
        for (KeaRecord& row : rows(of_prefixes ? "pd_pool" : "pool")) {
            const ObjectKey subnet{family_, ObjectKind::Subnet, take_column(row, "subnet_id")};
            nlohmann::json pool = of_prefixes ? settings_.pd_pool(row, subnet.text())
                                              : settings_.pool(row, subnet.text());
            add_options(pool, of_prefixes ? kOfPdPool : kOfPool, row["id"],
                        "a pool of " + subnet.text());
            pools[subnet.name].push_back(std::move(pool));
        }
        return pools;
    }

    void read_subnets() {
        TagsById tags = tags_in("subnet", "subnet_id");
        auto pools = read_pools(false), pd_pools = read_pools(true);
        for (KeaRecord& row : rows("subnet", "ORDER BY t.subnet_id")) {
            const ObjectKey key{family_, ObjectKind::Subnet, row["subnet_id"]};
            const std::string network = take_column(row, "shared_network_name");
            nlohmann::json body =
                settings_.settings(row, is_v4() ? Scope::Subnet4 : Scope::Subnet6, key.text());
            if (!network.empty()) body["shared-network-name"] = network;
            stop_inherited_limits(body, networks_[network]);
            if (pools.contains(key.name)) body["pools"] = std::move(pools[key.name]);
            if (pd_pools.contains(key.name)) body["pd-pools"] = std::move(pd_pools[key.name]);
            add_options(body, is_v4() ? kOfSubnet4 : kOfSubnet6, key.name, key.text());
            draft_.put(key, tags[key.name], body);
        }
    }

    Session& session_;
    Family family_;
    const ConfigObjects& file_;
    Draft& draft_;
    KeaSettings settings_;
    std::optional<Error> error_;
    std::map<std::string, std::string> servers_;               ///< tags by id
    std::set<std::string> defined_;                            ///< such as "dhcp4.222"
    std::map<std::string, nlohmann::json> class_definitions_;  ///< by the class's id
    std::map<std::string, nlohmann::json> networks_;           ///< by name
    /// By scope_id and owner, until the owner takes them.
    std::map<std::pair<std::string, std::string>, KeaRecords> options_;
};

}  // namespace

Result<WantedObjects> read_kea_config(Session& session, const ConfigObjects& file) {
    if (auto begun = begin_kea_snapshot(session); !begun) return std::unexpected(begun.error());
    const ConfigObjects none;
    Draft draft(none);
    WantedObjects wanted;
    wanted.has_tags = true;
    for (const Family family : {Family::V4, Family::V6}) {
        const auto read = KeaFamilyReader(session, family, file, draft).run(wanted);
        if (!read) return std::unexpected(read.error());
    }
    wanted.objects = draft.objects();
    for (const auto& object : wanted.objects) wanted.families.insert(object.first.family);
    if (!wanted.families.empty()) return wanted;
    return fail(
        "Kea's database holds no configuration. If Kea has it in a file, import that file instead");
}

}  // namespace leasehold
