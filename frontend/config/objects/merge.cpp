#include "config/objects/merge.h"

#include <algorithm>
#include <set>
#include <utility>

#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "config/document/value.h"
#include "config/objects/pieces.h"

namespace leasehold {
namespace {

constexpr Family kBothFamilies[] = {Family::V4, Family::V6};

void set_origin(ConfigNode& node, Origin origin) {
    node.origin = origin;
    std::ranges::fill(node.key_origins, origin);
    for (ConfigNode& child : node.children) set_origin(child, origin);
}

/// The same text for all spellings of a subnet's prefix. As in the loader, the address counts.
std::string written_prefix(const ConfigNode& subnet) {
    const std::string text(subnet.text_at("subnet"));
    const auto prefix = network_of(text);
    const auto address = written_address_of(text);
    return prefix && address ? Prefix{*address, prefix->length}.text() : text;
}

/// Removes the file's pieces that those of the database replace under another name.
void remove_hidden(std::vector<Piece>& of_file, std::vector<Piece>& stored) {
    const auto is = [](ObjectKind kind) {
        return [kind](const Piece& piece) { return piece.key.kind == kind; };
    };
    if (std::ranges::any_of(stored, is(ObjectKind::Class))) {
        std::erase_if(of_file, is(ObjectKind::Class));
    } else {
        std::erase_if(stored, is(ObjectKind::ClassOrder));
    }
    if (std::ranges::none_of(of_file, is(ObjectKind::Subnet))) return;
    std::set<std::string> prefixes;
    for (const Piece& piece : stored) {
        if (piece.key.kind == ObjectKind::Subnet) prefixes.insert(written_prefix(piece.node));
    }
    std::erase_if(of_file, [&](const Piece& piece) {
        return piece.key.kind == ObjectKind::Subnet &&
               prefixes.contains(written_prefix(piece.node));
    });
}

/// Puts each added piece in the place of the old one with its key, or else at the end.
void replace_pieces(std::vector<Piece>& pieces, std::vector<Piece> added) {
    std::map<ObjectKey, std::size_t> places;
    for (std::size_t i = 0; i < pieces.size(); ++i) places.emplace(pieces[i].key, i);
    // Comparing the lengths first orders subnets by id.
    std::ranges::stable_sort(added, {}, [](const Piece& piece) {
        return piece.key.kind == ObjectKind::Subnet ? piece.key.name.size() : 0;
    });
    for (Piece& piece : added) {
        if (const auto place = places.find(piece.key); place != places.end()) {
            pieces[place->second] = std::move(piece);
        } else {
            pieces.push_back(std::move(piece));
        }
    }
}

enum class ObjectSource : std::uint8_t { Database, Command };

ObjectResult<ConfigTree> overlay(ConfigTree tree, const ConfigObjects& objects,
                                 ObjectSource source) {
    const bool stored = source == ObjectSource::Database;
    std::map<Family, std::vector<Piece>> added;
    for (const auto& [key, object] : objects) {
        std::vector<Piece>& pieces = added[key.family];
        if (object == nullptr) continue;
        // A tree that commands edit is kept, so an origin for each object would pile up.
        const Origin origin =
            stored ? tree.origins.add_object(key.text()) : tree.origins.add("the command");
        auto node = tree_of_body(object->body, origin);
        if (!node) return bad_object(key.text(), node.error().message);
        pieces.push_back({key, std::move(*node)});
    }
    for (auto& [family, pieces] : added) {
        const std::string name = numbered("Dhcp", family);
        if (!tree.root.has(name)) tree.root.set(name, {NodeKind::Map});
        ConfigNode& dhcp = *tree.root.find(name);
        std::vector<Piece> all = take_apart(dhcp, family);
        if (stored) remove_hidden(all, pieces);
        std::erase_if(all, [&](const Piece& piece) {
            const auto change = objects.find(piece.key);
            return change != objects.end() && change->second == nullptr;
        });
        replace_pieces(all, std::move(pieces));
        if (auto done = put_together(dhcp, family, std::move(all)); !done) {
            return std::unexpected(done.error());
        }
    }
    return tree;
}

}  // namespace

Result<ConfigNode> tree_of_body(const std::string& body, Origin origin) {
    ConfigProblems problems("");
    // The reader expects a map, and a body may be any value.
    auto wrapped = read_json("{\"\":" + body + "}", problems);
    if (!problems.ok()) return fail(problems.take_errors().front().message);
    if (!wrapped || wrapped->children.size() != 1) return fail("expected one JSON value");
    set_origin(wrapped->children.front(), origin);
    return std::move(wrapped->children.front());
}

ConfigObjects split(ConfigNode root) {
    ConfigObjects objects;
    for (const Family family : kBothFamilies) {
        ConfigNode* dhcp = root.find(numbered("Dhcp", family));
        if (dhcp == nullptr) continue;
        for (Piece& piece : take_apart(*dhcp, family)) {
            objects.emplace(std::move(piece.key), std::make_shared<const ConfigObject>(ConfigObject{
                                                      all_servers(), json_of(piece.node).dump()}));
        }
    }
    return objects;
}

ConfigNode without_objects(ConfigNode root) {
    for (const Family family : kBothFamilies) {
        if (ConfigNode* dhcp = root.find(numbered("Dhcp", family))) take_apart(*dhcp, family);
    }
    return root;
}

ConfigObjects objects_for(const ConfigObjects& stored, const FamilyTags& tags) {
    ConfigObjects used;
    for (const auto& [key, object] : stored) {
        const auto tag = tags.find(key.family);
        if (tag == tags.end() || key.kind == ObjectKind::Server || !object->serves(tag->second)) {
            continue;
        }
        if (!is_per_tag(key.kind) || object->serves(kAllServers)) {
            used.emplace_hint(used.end(), key, object);
        } else {
            used[per_tag_key(key.family, key.kind, name_without_tag(key, *object), kAllServers)] =
                object;
        }
    }
    return used;
}

ObjectResult<ConfigTree> merge(ConfigTree file, const ConfigObjects& objects) {
    return overlay(std::move(file), objects, ObjectSource::Database);
}

Result<ConfigTree> with_changes(ConfigTree tree, const ConfigObjects& changes) {
    return overlay(std::move(tree), changes, ObjectSource::Command).transform_error(plain_error);
}

}  // namespace leasehold
