#pragma once
// Kea's commands and answers as values, and as the JSON that carries them:
// {"command": …, "arguments": …, "service": […]} and {"result": …, "text": …, "arguments": …}.

#include <functional>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace leasehold {

using Json = nlohmann::json;

/// Kea's result codes.
enum class CommandResult : int {
    Done = 0,
    Error = 1,
    Unsupported = 2,
    Empty = 3,     ///< done, and there was nothing to find or to do
    Conflict = 4,  ///< it cannot be applied to what is there
};

struct Stores;
class LongList;

struct CommandAnswer {
    CommandResult result = CommandResult::Done;
    std::string text;  ///< left out if empty
    Json arguments;    ///< left out if null
    /// If set, it gives the answer, and the members above do not count.
    std::shared_ptr<LongList> list = nullptr;
    /// The ObjectError::places of a change that does not load. They are not sent.
    std::vector<std::string> faulty_places = {};
    bool operator==(const CommandAnswer&) const = default;
};

/// A list of leases or reservations that may be too long to hold in memory. It is read on the
/// thread of the store while its answer is sent, and other commands run between two reads.
class LongList {
  public:
    /// Takes an item. False: that is enough for now.
    using Take = std::function<bool(Json item)>;

    virtual ~LongList() = default;
    /// Its key in the answer's arguments.
    virtual std::string_view name() const = 0;
    /// True if a read takes long and yields little. Other commands then run after every read.
    virtual bool is_slow() const { return false; }
    /// Hands over some more items. After the last it returns the answer, without the list.
    virtual std::optional<CommandAnswer> read(const Stores& stores, const Take& take) = 0;
};

/// Something is wrong with the command, or with what it asks for.
CommandAnswer failed(std::string text);

struct Command {
    std::string name;
    Json arguments;  ///< null: none
    std::vector<std::string> services;
    bool is_for_agent =
        false;  ///< over HTTP and without a service: Kea's control agent would answer
};

/// One JSON map or list, with Kea's comments. Error: what keeps it from being one, and where.
Result<Json> parse_json(std::string_view text);
/// A map or list from a database, where people may have written it. Null: the text is neither, or
/// is nested deeper than a request may be.
Json stored_json(std::string_view text);
/// Throws std::bad_alloc unless the process could allocate so many octets now. Call it before
/// building a large tree of values: if memory ran out halfway, any thread might be the one to fail,
/// and the JSON library needs memory even to destroy a tree.
void require_memory(std::size_t octets);
/// Runs `work`. False: it threw std::bad_alloc.
[[nodiscard]] bool has_memory_for(const std::function<void()>& work);
/// Error: what of the envelope is missing or has the wrong type.
Result<Command> read_command(Json message);
Json to_json(CommandAnswer answer);
/// In one line; octets that are no UTF-8 are replaced.
std::string to_text(const Json& json);
/// The same, indented, as config-write writes a file.
std::string file_text(const Json& document);

}  // namespace leasehold
