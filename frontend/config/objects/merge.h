#pragma once
// Converts between a configuration's tree and its objects. Every tree that these functions take
// must come from a WrittenConfig; every tree that they return still has to be loaded.

#include <map>
#include <string>

#include "config/document/tree.h"
#include "config/objects/object.h"
#include "config/objects/object_error.h"

namespace leasehold {

/// The families that take objects from the database, each with its server tag. An empty tag gets
/// only the objects for "all".
using FamilyTags = std::map<Family, std::string>;

/// The objects of the tree, all with the tag "all".
ConfigObjects split(ConfigNode root);
/// The rest of the tree, which stays in the file.
ConfigNode without_objects(ConfigNode root);

/// The objects that a frontend with these tags uses. A per-tag object of its own tag hides the one
/// for "all", and has that one's key in the result.
ConfigObjects objects_for(const ConfigObjects& stored, const FamilyTags& tags);

/// Lays the result of objects_for() over a frontend's file. As in Kea, an object replaces the
/// file's object with the same name, a subnet also the file's subnet with the same prefix, and any
/// class all of the file's classes. The added subnets are ordered by id.
ObjectResult<ConfigTree> merge(ConfigTree file, const ConfigObjects& objects);

/// Applies changes to the result of split(). Unchanged objects keep their places and origins.
Result<ConfigTree> with_changes(ConfigTree tree, const ConfigObjects& changes);

/// The body of an object as a tree. Fails if it is not JSON.
Result<ConfigNode> tree_of_body(const std::string& body, Origin origin = 0);

/// A Configs that merge() has made remembers its two sources here.
struct MergedFrom {
    std::shared_ptr<const ConfigTree> file;
    std::shared_ptr<const ConfigState> state;
    bool file_is_edited = false;  ///< a command has changed `file` since it was read
};

}  // namespace leasehold
