#include "config/objects/pieces.h"

#include <algorithm>
#include <map>
#include <utility>

#include "config/document/section.h"
#include "config/document/value.h"
#include "config/objects/names.h"
#include "config/objects/shared_globals.h"
#include "domain/subnet_ids.h"

namespace leasehold {
namespace {

constexpr std::string_view kNetworkName = "shared-network-name";

/// Removes a list from a map, and returns its items.
std::vector<ConfigNode> take_items(ConfigNode& map, std::string_view key) {
    ConfigNode* list = map.find(key);
    if (list == nullptr) return {};
    std::vector<ConfigNode> items = std::move(list->children);
    map.erase(key);
    return items;
}

/// The map or list under this key. It is created if it is missing.
ConfigNode& container_in(ConfigNode& map, std::string_view key, NodeKind kind) {
    ConfigNode* found = map.find(key);
    return found != nullptr && found->kind == kind ? *found : map.set(key, {kind, map.origin});
}

void append_item(ConfigNode& map, std::string_view key, ConfigNode item) {
    container_in(map, key, NodeKind::List).children.push_back(std::move(item));
}

class Disassembly {
  public:
    explicit Disassembly(Family family) : family_(family) {}

    std::vector<Piece> run(ConfigNode& dhcp) {
        take_globals(dhcp, "");
        take_options(dhcp);
        take_classes(dhcp);
        take_reservations(dhcp, kGlobalReservations);
        for (ConfigNode& network : take_items(dhcp, "shared-networks")) {
            const std::string name(network.text_at("name"));
            take_subnets(network, name);
            pieces_.push_back({{family_, ObjectKind::Network, name}, std::move(network)});
        }
        take_subnets(dhcp, "");
        return std::move(pieces_);
    }

  private:
    void add_per_tag(ObjectKind kind, const std::string& name, ConfigNode node) {
        pieces_.push_back({per_tag_key(family_, kind, name, kAllServers), std::move(node)});
    }

    void take_globals(ConfigNode& map, const std::string& prefix) {
        for (const std::string& key : std::vector(map.keys)) {
            ConfigNode& value = *map.find(key);
            if (is_shared_global(family_, prefix + key)) {
                add_per_tag(ObjectKind::Global, prefix + key, std::move(value));
                map.erase(key);
            } else if (prefix.empty() && has_shared_globals(family_, key) && !value.empty()) {
                take_globals(value, key + ".");
                if (value.empty()) map.erase(key);
            }
        }
    }

    void take_options(ConfigNode& dhcp) {
        OptionObjectNames names(family_);
        for (ConfigNode& definition : take_items(dhcp, "option-def")) {
            names.define(definition);
            const std::string name = names.name_of(definition);
            add_per_tag(ObjectKind::OptionDef, name, std::move(definition));
        }
        std::map<std::string, std::size_t> places;
        for (ConfigNode& option : take_items(dhcp, "option-data")) {
            const auto [place, is_new] = places.emplace(names.name_of(option), pieces_.size());
            if (is_new)
                add_per_tag(ObjectKind::Option, place->first, {NodeKind::List, option.origin});
            pieces_[place->second].node.children.push_back(std::move(option));
        }
    }

    void take_classes(ConfigNode& dhcp) {
        ConfigNode order{NodeKind::List};
        for (ConfigNode& one : take_items(dhcp, "client-classes")) {
            const std::string name(one.text_at("name"));
            order.children.push_back({NodeKind::Quoted, one.origin, name});
            pieces_.push_back({{family_, ObjectKind::Class, name}, std::move(one)});
        }
        if (!order.empty()) pieces_.push_back({class_order_key(family_), std::move(order)});
    }

    void take_reservations(ConfigNode& parent, std::uint32_t subnet_id) {
        for (ConfigNode& host : take_items(parent, "reservations")) {
            ObjectKey key = reservation_key(family_, subnet_id, host);
            pieces_.push_back({std::move(key), std::move(host)});
        }
    }

    void take_subnets(ConfigNode& parent, const std::string& network) {
        for (ConfigNode& subnet : take_items(parent, numbered("subnet", family_))) {
            const auto written = subnet.has("id") ? integer_of(*subnet.find("id")) : std::nullopt;
            const std::uint32_t id = ids_.of(static_cast<std::uint32_t>(written.value_or(0)));
            if (written != id)
                subnet.set("id", {NodeKind::Plain, subnet.origin, std::to_string(id)});
            if (!network.empty())
                subnet.set(kNetworkName, {NodeKind::Quoted, subnet.origin, network});
            take_reservations(subnet, id);
            pieces_.push_back({subnet_key(family_, id), std::move(subnet)});
        }
    }

    Family family_;
    SubnetIds ids_;
    std::vector<Piece> pieces_;
};

std::unexpected<ObjectError> bad_piece(const Piece& piece, const std::string& why) {
    return bad_object(piece.key.text(), why);
}

class Assembly {
  public:
    Assembly(ConfigNode& dhcp, Family family) : dhcp_(dhcp), family_(family) {}

    ObjectResult<void> run(std::vector<Piece> pieces) {
        for (Piece& piece : pieces) {
            if (auto sorted = sort_in(piece); !sorted) return sorted;
        }
        add_classes();
        move_reservations(std::to_string(kGlobalReservations), dhcp_);
        for (Piece* subnet : subnets_) {
            if (auto added = add_subnet(*subnet); !added) return added;
        }
        for (Piece* network : networks_) {
            append_item(dhcp_, "shared-networks", std::move(network->node));
        }
        return {};
    }

  private:
    ObjectResult<void> sort_in(Piece& piece) {
        const ObjectKind kind = piece.key.kind;
        if (kind == ObjectKind::Global) return add_global(piece);
        const bool is_list = kind == ObjectKind::Option || kind == ObjectKind::ClassOrder;
        if (piece.node.kind != (is_list ? NodeKind::List : NodeKind::Map)) {
            return bad_piece(piece, is_list ? "expected a list" : "expected a map");
        }
        switch (kind) {
            case ObjectKind::Server:
                return {};
            case ObjectKind::OptionDef:
                append_item(dhcp_, "option-def", std::move(piece.node));
                return {};
            case ObjectKind::Option:
                for (ConfigNode& one : piece.node.children) {
                    append_item(dhcp_, "option-data", std::move(one));
                }
                return {};
            case ObjectKind::Class:
                classes_.push_back(&piece);
                return {};
            case ObjectKind::ClassOrder:
                for (const ConfigNode& one : piece.node.children) {
                    class_places_.emplace(one.text, class_places_.size());
                }
                return {};
            case ObjectKind::Network:
                networks_.push_back(&piece);
                networks_by_name_.emplace(piece.key.name, &piece.node);
                return {};
            case ObjectKind::Subnet:
                subnets_.push_back(&piece);
                return {};
            case ObjectKind::Reservation:
                reservations_[piece.key.name.substr(0, piece.key.name.find('/'))].push_back(&piece);
                return {};
            default:
                return bad_piece(piece, "this release does not know its kind: upgrade it");
        }
    }

    ObjectResult<void> add_global(Piece& piece) {
        const std::string name = piece.key.name.substr(0, piece.key.name.rfind('@'));
        if (!is_shared_global(family_, name)) {
            return bad_piece(piece,
                             "this release takes no such setting from the database: check its "
                             "spelling, or write it in each frontend's file");
        }
        const std::size_t dot = name.find('.');
        ConfigNode& map = dot == std::string::npos
                              ? dhcp_
                              : container_in(dhcp_, name.substr(0, dot), NodeKind::Map);
        map.set(dot == std::string::npos ? name : name.substr(dot + 1), std::move(piece.node));
        return {};
    }

    /// A class that the order does not name comes last.
    void add_classes() {
        std::ranges::stable_sort(classes_, {}, [&](const Piece* one) {
            const auto place = class_places_.find(one->key.name);
            return place == class_places_.end() ? class_places_.size() : place->second;
        });
        for (Piece* one : classes_) append_item(dhcp_, "client-classes", std::move(one->node));
    }

    void move_reservations(const std::string& subnet_id, ConfigNode& parent) {
        const auto hosts = reservations_.find(subnet_id);
        if (hosts == reservations_.end()) return;
        for (Piece* host : hosts->second)
            append_item(parent, "reservations", std::move(host->node));
    }

    ObjectResult<void> add_subnet(Piece& subnet) {
        if (subnet.node.text_at("id") != subnet.key.name) {
            return bad_piece(subnet, "expected the 'id' " + subnet.key.name);
        }
        const std::string network(subnet.node.text_at(kNetworkName));
        const auto found = networks_by_name_.find(network);
        if (!network.empty() && found == networks_by_name_.end()) {
            return bad_piece(subnet, "its shared network '" + network +
                                         "' is missing: add the network, or give it the subnet's "
                                         "server tags");
        }
        subnet.node.erase(kNetworkName);
        move_reservations(subnet.key.name, subnet.node);
        append_item(network.empty() ? dhcp_ : *found->second, numbered("subnet", family_),
                    std::move(subnet.node));
        return {};
    }

    ConfigNode& dhcp_;
    Family family_;
    std::vector<Piece*> classes_, networks_, subnets_;
    std::map<std::string, std::size_t> class_places_;
    std::map<std::string, ConfigNode*> networks_by_name_;
    std::map<std::string, std::vector<Piece*>> reservations_;  ///< by subnet id
};

}  // namespace

std::vector<Piece> take_apart(ConfigNode& dhcp, Family family) {
    return Disassembly(family).run(dhcp);
}

ObjectResult<void> put_together(ConfigNode& dhcp, Family family, std::vector<Piece> pieces) {
    return Assembly(dhcp, family).run(std::move(pieces));
}

}  // namespace leasehold
