#pragma once
// A command as an edit of objects. It neither checks nor applies its result: runner.h does both,
// and drops the changes of an edit whose answer is not Done.

#include <string>
#include <string_view>

#include "control/command.h"
#include "control/edits/own_objects.h"

namespace leasehold {

struct Edit {
    std::string_view command;
    const Json& arguments;
    const Config& config;  ///< of the family to edit, as it was before the command
    Workspace& workspace;
    bool in_database = false;
    bool in_list = false;  ///< it is one of the edits of config-apply

    Family family() const { return config.family; }
    /// In memory every object has the tag "all", so the frontend's tag does not matter there.
    OwnObjects own() const { return {workspace, config.server_tag}; }
    /// True if the edit succeeds when its result holds already. Tools such as Stork send a command
    /// to every server, and with one database all but the first find it done.
    bool may_repeat() const { return in_database || in_list; }
    /// The answer to deleting something that this frontend does not use. `text` is Kea's.
    CommandAnswer nothing_to_delete(const ObjectKey& key, std::string text) const;
    /// " for the 'subnet4-add' command"
    std::string for_command() const;
    /// "IPv4" or "IPv6"
    std::string protocol() const;
};

/// Fails unless the arguments are a map.
Result<void> check_arguments(const Edit& edit);
/// The only map in the list under `key`, made fit for an object's body. `noun` is "subnet".
Result<Json> only_entry(const Edit& edit, const std::string& key, const std::string& noun);

/// Removes what tools send along but no configuration has: `metadata`, and keys with null.
Json as_body(Json given);

/// The answer of an edit, unless its last step has failed.
CommandAnswer unless_failed(const Result<void>& step, CommandAnswer answer);

}  // namespace leasehold
