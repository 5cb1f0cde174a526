#pragma once
// One of Kea's remote- commands, which read and edit the objects in the database for any server
// tag. A command is a kind of object, a verb and a selector; remote_commands.cpp has the rows.

#include <cstdint>
#include <string>
#include <vector>

#include "control/edits/workspace.h"

namespace leasehold {

enum class RemoteVerb : std::uint8_t { Set, Del, Get, List };

/// How a command names its object, if a kind has several ways. For an option it names the place.
enum class RemoteSelector : std::uint8_t { Name, Id, Prefix, Network, Subnet, Pool, PdPool };

struct RemoteKind {
    ObjectKind kind;
    std::string_view list;      ///< the key of the objects in arguments and answers
    std::string_view protocol;  ///< "IPv" or "DHCPv", as Kea's texts have it
    std::string_view noun;
};

struct RemoteCommand {
    const RemoteKind& kind;
    RemoteSelector selector;
    Family family;
    const Json& arguments;
    /// From `server-tags`. Empty if the command takes none, or names the unassigned objects.
    Tags tags;
    Workspace& workspace;

    std::string list() const { return std::string(kind.list); }
    /// "IPv4 subnet"
    std::string noun() const;
    /// "2 IPv4 subnet(s) deleted." and the count. The result is Empty for 0.
    CommandAnswer count_answer(std::size_t count, const std::string& done) const;
};

/// The only map in the list under `key`, made fit for an object's body.
Result<Json> only_map(const Json& arguments, const std::string& key);

/// An object that a command names.
struct RemoteTarget {
    ObjectKey key;
    std::string text;  ///< for answers: "IPv4 subnet 7"
};
/// The object need not exist. A per-tag object is that of the command's tag.
Result<RemoteTarget> remote_target(const RemoteCommand& command);
/// "dhcp4.6", from the `code` and `space` of an entry.
Result<std::string> option_name_in(const Json& entry, Family family);
/// {"code": 6, "space": "dhcp4"}, from such a name.
Json code_and_space(std::string_view name);
/// The stored subnet with this label, if there is one. Fails if subnets of several tags have it.
Result<std::optional<ObjectKey>> stored_subnet(const RemoteCommand& command,
                                               const std::string& label);

CommandAnswer remote_get(const RemoteCommand& command);
CommandAnswer remote_list(const RemoteCommand& command);
CommandAnswer remote_set(const RemoteCommand& command);
CommandAnswer remote_del(const RemoteCommand& command);
/// These two are for options, in any place.
CommandAnswer remote_set_option(const RemoteCommand& command);
CommandAnswer remote_del_option(const RemoteCommand& command);

}  // namespace leasehold
