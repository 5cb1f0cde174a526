#include "control/edits/delta.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "config/document/tree_json.h"
#include "control/edits/labels.h"

namespace leasehold {
namespace {

enum class ListOf : std::uint8_t { Values, Pools, PrefixPools, Options };

Json option_classes(const Json& option) {
    Json classes = option.is_object() ? option.value("client-classes", Json()) : Json();
    if (classes.is_array()) std::sort(classes.begin(), classes.end());
    return classes.empty() ? Json() : classes;
}

/// A pool without the keys that identify it, and without empty lists.
Json pool_settings(Json pool) {
    if (!pool.is_object()) return Json::object();
    for (const char* key : {"pool", "prefix", "prefix-len", "delegated-len"}) pool.erase(key);
    std::erase_if(pool.get_ref<Json::object_t&>(),
                  [](const auto& entry) { return entry.second == Json::array(); });
    return pool;
}

class Delta {
  public:
    /// Without `names` it works inside a user-context, where no key has a meaning.
    explicit Delta(const OptionObjectNames* names) : names_(names) {}

    void add(Json& map, const Json& delta) const {
        for (const auto& [key, value] : delta.get_ref<const Json::object_t&>()) {
            Json& own = map[key];
            if (own.is_object() && value.is_object()) {
                inside(key).add(own, value);
            } else if (own.is_array() && value.is_array()) {
                add_items(list_of(key), own, value);
            } else {
                own = value;
            }
        }
    }

    std::size_t remove(Json& map, const Json& delta) const {
        std::size_t count = 0;
        for (const auto& [key, value] : delta.get_ref<const Json::object_t&>()) {
            const auto own = map.find(key);
            if (own == map.end()) continue;
            std::size_t gone = 1;
            if (own->is_object() && value.is_object()) {
                gone = inside(key).remove(*own, value);
            } else if (own->is_array() && value.is_array()) {
                gone = remove_items(list_of(key), *own, value);
            } else {
                *own = nullptr;
            }
            if (gone > 0 && own->empty()) map.erase(own);
            count += gone;
        }
        return count;
    }

    std::vector<std::string> missing_pools(const Json& map, const Json& delta) const {
        std::vector<std::string> missing;
        for (const char* key : {"pools", "pd-pools"}) {
            const ListOf list = list_of(key);
            std::set<std::string> present;
            for (const Json& pool : map.value(key, Json())) present.insert(identity(list, pool));
            for (const Json& pool : delta.value(key, Json())) {
                if (!present.contains(identity(list, pool)))
                    missing.push_back(text_at(pool, list == ListOf::Pools ? "pool" : "prefix"));
            }
        }
        return missing;
    }

    ListOf list_of(const std::string& key) const {
        if (names_ == nullptr) return ListOf::Values;
        if (key == "pools") return ListOf::Pools;
        if (key == "pd-pools") return ListOf::PrefixPools;
        return key == "option-data" ? ListOf::Options : ListOf::Values;
    }

    std::string identity(ListOf list, const Json& item) const {
        if (list == ListOf::Values || !item.is_object()) return to_text(item);
        if (list == ListOf::Pools) return pool_label(item).value_or(to_text(item));
        if (list == ListOf::PrefixPools) {
            return pd_pool_label(item).value_or(to_text(item)) + " " +
                   to_text(item.value("delegated-len", Json()));
        }
        return any_classes(item) + to_text(option_classes(item));
    }

    /// An entry of a delta can affect only the items that have its group.
    std::string group(ListOf list, const Json& item) const {
        return list == ListOf::Options && item.is_object() ? any_classes(item)
                                                           : identity(list, item);
    }

  private:
    Delta inside(const std::string& key) const {
        return Delta(key == "user-context" ? nullptr : names_);
    }

    std::string any_classes(const Json& option) const { return names_->name_of(tree_of(option)); }

    void add_items(ListOf list, Json& items, const Json& delta) const {
        std::map<std::string, std::size_t> places;
        for (std::size_t i = 0; i < items.size(); ++i) places.emplace(identity(list, items[i]), i);
        for (const Json& item : delta) {
            const auto place = places.find(identity(list, item));
            if (place == places.end()) {
                items.push_back(item);
            } else if (list == ListOf::Options) {
                items[place->second] = item;
            } else if (list != ListOf::Values && item.is_object()) {
                add(items[place->second], pool_settings(item));
            }
        }
    }

    std::size_t remove_items(ListOf list, Json& items, const Json& delta) const {
        const bool has_pools = list == ListOf::Pools || list == ListOf::PrefixPools;
        std::map<std::string, const Json*> named;
        for (const Json& item : delta) {
            const bool names_all = list == ListOf::Options && option_classes(item).is_null();
            named.emplace(names_all ? any_classes(item) : identity(list, item), &item);
        }
        std::size_t count = 0;
        Json kept = Json::array();
        for (Json& item : items) {
            auto found = named.find(identity(list, item));
            if (found == named.end() && list == ListOf::Options) {
                found = named.find(any_classes(item));
            }
            if (found != named.end()) {
                const Json settings = has_pools ? pool_settings(*found->second) : Json();
                count += settings.empty() ? 1 : remove(item, settings);
                if (settings.empty()) continue;
            }
            kept.push_back(std::move(item));
        }
        items = std::move(kept);
        return count;
    }

    const OptionObjectNames* names_;
};

}  // namespace

void add_delta(Json& body, const Json& delta, const OptionObjectNames& names) {
    Delta(&names).add(body, delta);
}

std::size_t remove_delta(Json& body, const Json& delta, const OptionObjectNames& names) {
    return Delta(&names).remove(body, delta);
}

void OpenBody::add(const Json& delta, const OptionObjectNames& names) {
    edit(delta, names, [&] { add_delta(rest_, delta, names); });
}

std::vector<std::string> OpenBody::remove(const Json& delta, const OptionObjectNames& names) {
    std::vector<std::string> missing;
    edit(delta, names, [&] {
        missing = Delta(&names).missing_pools(rest_, delta);
        remove_delta(rest_, delta, names);
    });
    return missing;
}

/// Moves the items that the delta names into `rest_`, applies it there, and takes them back.
void OpenBody::edit(const Json& delta, const OptionObjectNames& names,
                    const std::function<void()>& apply) {
    const Delta rules(&names);
    // By key and identity: the places of the items that were moved.
    std::map<std::string, std::multimap<std::string, std::size_t>> moved;
    for (const auto& [key, sent] : delta.get_ref<const Json::object_t&>()) {
        const ListOf kind = rules.list_of(key);
        if (kind == ListOf::Values) continue;
        if (!sent.is_array()) {  // it replaces or removes the whole list
            lists_.erase(key);
            continue;
        }
        if (!rest_.contains(key) || !rest_[key].is_array()) continue;
        List& list = lists_[key];
        for (Json& item : std::exchange(rest_[key], Json::array())) {
            list.by_group.emplace(rules.group(kind, item), list.next_place);
            list.items.emplace(list.next_place++, std::move(item));
        }
        std::set<std::size_t> named;
        for (const Json& item : sent) {
            const auto [first, last] = list.by_group.equal_range(rules.group(kind, item));
            for (auto at = first; at != last; ++at) named.insert(at->second);
            list.by_group.erase(first, last);
        }
        auto& places = moved[key];
        for (const std::size_t place : named) {
            rest_[key].push_back(std::move(list.items.extract(place).mapped()));
            places.emplace(rules.identity(kind, rest_[key].back()), place);
        }
    }
    apply();
    for (auto& [key, places] : moved) {
        const ListOf kind = rules.list_of(key);
        List& list = lists_.at(key);
        if (!rest_.contains(key) && list.items.empty()) continue;
        for (Json& item : std::exchange(rest_[key], Json::array())) {
            const std::string identity = rules.identity(kind, item);
            const auto old = places.lower_bound(identity);
            const bool was_there = old != places.end() && old->first == identity;
            const std::size_t place = was_there ? places.extract(old).mapped() : list.next_place++;
            list.by_group.emplace(rules.group(kind, item), place);
            list.items.emplace(place, std::move(item));
        }
    }
}

Json OpenBody::whole() const {
    Json body = rest_;
    for (const auto& [key, list] : lists_) {
        for (const auto& item : list.items) body[key].push_back(item.second);
    }
    return body;
}

}  // namespace leasehold
