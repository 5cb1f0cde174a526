#pragma once
// A list that keeps its order, has each name once, and finds a name in constant time.

#include <algorithm>
#include <cstddef>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <type_traits>
#include <unordered_map>
#include <utility>
#include <vector>

namespace leasehold {

/// `Item` is a string, or has a member `name`.
template <class Item>
class NamedList {
  public:
    using const_iterator = typename std::vector<Item>::const_iterator;

    NamedList() = default;
    NamedList(std::initializer_list<Item> items) {
        for (const Item& item : items) add(item);
    }

    /// Appends the item, unless the list has one of its name.
    void add(Item item) {
        if (contains(name_in(item))) return;
        items_.push_back(std::move(item));
        update_index();
    }
    template <class Predicate>
    void erase_if(Predicate goes) {
        std::erase_if(items_, goes);
        index_.clear();
        update_index();
    }

    /// nullptr: there is none. Any change of the list invalidates the pointer.
    const Item* find(std::string_view name) const {
        if (index_.empty()) {
            const auto found = std::ranges::find(items_, name, name_in);
            return found == items_.end() ? nullptr : &*found;
        }
        const auto found = index_.find(name);
        return found == index_.end() ? nullptr : &items_[found->second];
    }
    bool contains(std::string_view name) const { return find(name) != nullptr; }

    const Item& at(std::size_t place) const { return items_.at(place); }
    bool empty() const { return items_.empty(); }
    std::size_t size() const { return items_.size(); }
    const_iterator begin() const { return items_.begin(); }
    const_iterator end() const { return items_.end(); }
    bool operator==(const NamedList& other) const { return items_ == other.items_; }

  private:
    /// Up to this size the list is searched, which is faster and allocates nothing.
    static constexpr std::size_t kUnindexedMax = 16;

    struct Hash : std::hash<std::string_view> {
        using is_transparent = void;
    };

    static std::string_view name_in(const Item& item) {
        if constexpr (std::is_same_v<Item, std::string>) {
            return item;
        } else {
            return item.name;
        }
    }
    void update_index() {
        if (items_.size() <= kUnindexedMax) return;
        for (std::size_t i = index_.size(); i < items_.size(); ++i) {
            index_.emplace(name_in(items_[i]), i);
        }
    }

    std::vector<Item> items_;
    std::unordered_map<std::string, std::size_t, Hash, std::equal_to<>> index_;
};

/// The classes that a client is in, in the order in which it entered them.
using ClassSet = NamedList<std::string>;

}  // namespace leasehold
