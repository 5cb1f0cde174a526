#pragma once
// A map of bounded size, for keys that strangers choose. It keeps at least the `capacity` keys that
// were written last, and at most twice as many. Not thread-safe.

#include <cstddef>
#include <map>
#include <utility>

namespace leasehold {

template <class Key, class Value>
class RecentMap {
  public:
    explicit RecentMap(std::size_t capacity) : capacity_(capacity) {}

    /// The result is valid until the next change of the map.
    Value* find(const Key& key) {
        for (auto* generation : {&newer_, &older_}) {
            const auto found = generation->find(key);
            if (found != generation->end()) return &found->second;
        }
        return nullptr;
    }

    Value& operator[](const Key& key) {
        if (const auto found = newer_.find(key); found != newer_.end()) return found->second;
        auto kept = older_.extract(key);
        if (newer_.size() >= capacity_) older_ = std::exchange(newer_, {});
        return kept ? newer_.insert(std::move(kept)).position->second : newer_[key];
    }

    void erase(const Key& key) {
        newer_.erase(key);
        older_.erase(key);
    }

  private:
    std::size_t capacity_;
    std::map<Key, Value> newer_, older_;
};

}  // namespace leasehold
