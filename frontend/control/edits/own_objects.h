#pragma once
// The objects that this frontend uses: those of the draft with its tag, and those of its file that
// they do not replace. Kea's subnet, network, class and reservation commands see only these.

#include <string>
#include <vector>

#include "control/edits/workspace.h"

namespace leasehold {

class OwnObjects {
  public:
    /// An empty tag stands for "all".
    OwnObjects(Workspace& workspace, std::string tag)
        : workspace_(workspace), tag_(std::move(tag)) {}

    /// nullptr: this frontend uses no such object.
    ObjectPtr find(const ObjectKey& key) const;
    std::vector<ObjectKey> labelled(Family family, ObjectKind kind, const std::string& label) const;
    /// The classes, in the order in which they are evaluated.
    std::vector<ObjectKey> classes(Family family) const;
    /// Fails if the object is stored, but only for other tags.
    Result<void> check_tags(const ObjectKey& key) const;

    /// An edited object keeps its tags. A new one, and the copy of one in the file, gets "all".
    Result<void> put(const ObjectKey& key, const Json& body) const;
    /// Deletes a subnet's reservations too. Fails if the file's object would remain in use.
    Result<void> erase(const ObjectKey& key) const;

  private:
    bool uses_stored(const ObjectKey& key) const;
    bool uses_stored_classes(Family family) const;
    Result<void> copy_classes_of_file(Family family) const;

    Workspace& workspace_;
    std::string tag_;
};

}  // namespace leasehold
