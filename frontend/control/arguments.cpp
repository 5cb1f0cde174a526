#include "control/arguments.h"

#include <limits>

#include "base/text.h"
#include "codec/option_value.h"

namespace leasehold {

Arguments::Arguments(const Json& given) : given_(given) {
    // Null is accepted, so that the answer names the first missing argument.
    if (!given.is_object() && !given.is_null()) {
        complain("the command needs a map of 'arguments'");
    }
}

void Arguments::complain(std::string text, CommandResult result) {
    if (!wrong_) wrong_ = CommandAnswer{result, std::move(text), nullptr};
}

const Json* Arguments::find(const std::string& key, bool needed, bool (Json::*is)() const noexcept,
                            const char* type) {
    const auto found = given_.find(key);
    if (found == given_.end()) {
        if (needed) complain("missing parameter '" + key + "'");
        return nullptr;
    }
    if (((*found).*is)()) return &*found;
    complain("'" + key + "' parameter must be " + type);
    return nullptr;
}

std::string Arguments::text(const std::string& key, const std::optional<std::string>& otherwise) {
    const Json* found = find(key, !otherwise, &Json::is_string, "a string");
    return found != nullptr ? found->get<std::string>() : otherwise.value_or("");
}

std::uint32_t Arguments::number(const std::string& key, std::optional<std::uint32_t> otherwise) {
    constexpr std::uint64_t kMax = std::numeric_limits<std::uint32_t>::max();
    constexpr auto kType = "a number from 0 to 4294967295";
    const Json* found = find(key, !otherwise, &Json::is_number_unsigned, kType);
    if (found == nullptr) return otherwise.value_or(0);
    const auto value = found->get<std::uint64_t>();
    if (value > kMax) complain("'" + key + "' parameter must be " + kType);
    return static_cast<std::uint32_t>(value);
}

std::uint64_t Arguments::long_number(const std::string& key) {
    const Json* found = find(key, false, &Json::is_number_unsigned, "a whole number, 0 or more");
    return found != nullptr ? found->get<std::uint64_t>() : 0;
}

bool Arguments::flag(const std::string& key, std::optional<bool> otherwise) {
    const Json* found = find(key, !otherwise, &Json::is_boolean, "a boolean");
    return found != nullptr ? found->get<bool>() : otherwise.value_or(false);
}

Bytes Arguments::bytes(const std::string& key, const std::optional<std::string>& otherwise) {
    const std::string written = text(key, otherwise);
    if (!written.empty() && trimmed(written).empty()) {
        complain("'" + key + "' parameter has only blanks: expected octets in hexadecimal");
    }
    const auto read = option_from_hex(written);
    if (read) return *read;
    complain("'" + key + "' parameter: " + read.error().message);
    return {};
}

Ip Arguments::address(const std::string& key, Family family) {
    const std::string written = text(key);
    const auto read = Ip::from_text(written);
    if (read && read->is_v4() == (family == Family::V4)) return *read;
    complain("'" + key + "' parameter must be an " + (family == Family::V4 ? "IPv4" : "IPv6") +
             " address, not '" + written + "'");
    return {};
}

const Json& Arguments::list(const std::string& key) {
    static const Json kEmpty = Json::array();
    const Json* found = find(key, false, &Json::is_array, "a list");
    return found != nullptr ? *found : kEmpty;
}

const Json& Arguments::map(const std::string& key) {
    static const Json kEmpty = Json::object();
    const Json* found = find(key, false, &Json::is_object, "a map");
    return found != nullptr ? *found : kEmpty;
}

}  // namespace leasehold
