#include "control/envelope.h"

#include <malloc.h>

#include <algorithm>
#include <new>
#include <optional>
#include <set>

#include "config/document/text.h"
#include "control/json_fault.h"
#include "control/json_scan.h"

namespace leasehold {
namespace {

/// Kea's control agent adds the last one.
constexpr std::string_view kParameters[] = {"command", "arguments", "service", "remote-address"};
/// Kea has three services.
constexpr std::size_t kServicesMax = 16;
constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";

/// Finds a key that stands twice in one map, of which the library would take the last. It reads the
/// text by itself: given a callback, Json::parse takes quadratic time for a list of maps.
class KeyWatch final : public Json::json_sax_t {
  public:
    std::optional<std::string> twice;

    bool start_object(std::size_t) override {
        open_.emplace_back();
        return true;
    }
    bool key(std::string& name) override {
        if (!open_.back().insert(name).second) twice = name;
        return !twice;
    }
    bool end_object() override {
        open_.pop_back();
        return true;
    }
    bool parse_error(std::size_t, const std::string&, const Json::exception&) override {
        return false;
    }

    bool null() override { return true; }
    bool boolean(bool) override { return true; }
    bool number_integer(std::int64_t) override { return true; }
    bool number_unsigned(std::uint64_t) override { return true; }
    bool number_float(double, const std::string&) override { return true; }
    bool string(std::string&) override { return true; }
    bool binary(Json::binary_t&) override { return true; }
    bool start_array(std::size_t) override { return true; }
    bool end_array() override { return true; }

  private:
    std::vector<std::set<std::string>> open_;  ///< the keys of each map that is not closed yet
};

}  // namespace

CommandAnswer failed(std::string text) { return {CommandResult::Error, std::move(text), nullptr}; }

Result<Json> parse_json(std::string_view text) {
    std::string plain(text.substr(text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0));
    if (JsonScan scan; scan.add(plain) != JsonScan::State::Complete) {
        return fail(scan.is_too_deep() ? "the request has more than 64 levels of lists and maps"
                                       : json_fault(plain));
    }
    blank_comments(plain);
    KeyWatch keys;
    if (Json::sax_parse(plain, &keys)) return Json::parse(plain, nullptr, false);
    if (keys.twice) return fail("'" + *keys.twice + "' stands twice in one map: keep one");
    return fail(json_fault(plain));
}

Json stored_json(std::string_view text) {
    if (JsonScan().add(text) != JsonScan::State::Complete) return nullptr;
    Json json = Json::parse(text, nullptr, false);
    if (json.is_discarded()) return nullptr;
    return json;
}

void require_memory(std::size_t octets) {
    constexpr std::size_t kWorthAsking = 4U << 20U;
    if (octets < kWorthAsking) return;
    // Earlier commands leave much free memory in the heap, which many small values can use.
    octets -= std::min(octets, mallinfo2().fordblks);
    // The pages are never touched. volatile keeps the compiler from dropping the allocation.
    void* volatile room = ::operator new(octets);
    ::operator delete(room);
}

bool has_memory_for(const std::function<void()>& work) {
    try {
        work();
        return true;
    } catch (const std::bad_alloc&) {
        return false;
    }
}

Result<Command> read_command(Json message) {
    if (!message.is_object()) return fail("expected a map with the key 'command'");
    const auto name = message.find("command");
    if (name == message.end()) return fail("'command' is missing");
    if (!name->is_string()) return fail("'command' is not a text");
    // Kea refuses them, too: "argument" would make a lease4-wipe one of all subnets.
    for (const auto& [key, value] : message.items()) {
        if (std::ranges::find(kParameters, key) == std::end(kParameters)) {
            return fail("unsupported parameter '" + key +
                        "', expected 'command', 'arguments' and 'service'");
        }
    }
    Command command{name->get<std::string>(), nullptr, {}};
    if (const auto services = message.find("service"); services != message.end()) {
        if (!services->is_array()) return fail("service value must be a list");
        if (services->size() > kServicesMax) {
            return fail("'service' has more than " + std::to_string(kServicesMax) +
                        " names: name each service once");
        }
        for (const Json& service : *services) {
            if (!service.is_string()) return fail("service name must be a string");
            command.services.push_back(service.get<std::string>());
        }
    }
    if (const auto arguments = message.find("arguments"); arguments != message.end()) {
        command.arguments = std::move(*arguments);
    }
    return command;
}

Json to_json(CommandAnswer answer) {
    Json json{{"result", static_cast<int>(answer.result)}};
    if (!answer.text.empty()) json["text"] = std::move(answer.text);
    if (!answer.arguments.is_null()) json["arguments"] = std::move(answer.arguments);
    return json;
}

std::string file_text(const Json& document) {
    return document.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string to_text(const Json& json) {
    return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace leasehold
