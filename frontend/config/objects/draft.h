#pragma once
// A set of objects while it is being edited, with the changes made so far. Each edit takes
// logarithmic time, so that many of them can make one revision.

#include <nlohmann/json_fwd.hpp>

#include "config/objects/object.h"

namespace leasehold {

class Draft {
  public:
    /// `base` must outlive the draft.
    explicit Draft(const ConfigObjects& base) : base_(base), objects_(base) {}

    /// The objects with all changes applied. An edit invalidates iterators to its object.
    const ConfigObjects& objects() const { return objects_; }
    /// The differences from the base. An edit that restores an object leaves none.
    const ConfigObjects& changes() const { return changes_; }
    ObjectPtr find(const ObjectKey& key) const { return find_object(objects_, key); }

    /// Adds or replaces an object. The tags may be in any order.
    void put(const ObjectKey& key, Tags tags, const nlohmann::json& body);
    /// The same for an existing object. nullptr deletes it.
    void put(const ObjectKey& key, const ObjectPtr& object);
    /// False: there was no such object.
    bool erase(const ObjectKey& key);

  private:
    const ConfigObjects& base_;
    ConfigObjects objects_, changes_;
};

/// The object's body. Null if it is not JSON, which only an edit by SQL can cause.
nlohmann::json body_of(const ConfigObject& object);

}  // namespace leasehold
