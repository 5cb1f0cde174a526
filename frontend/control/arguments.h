#pragma once
// Reads a command's arguments. It records the first one that is missing or malformed, and continues
// with empty values, so a command needs to check wrong() only once.

#include <optional>
#include <string>

#include "base/ip.h"
#include "codec/family.h"
#include "control/envelope.h"

namespace leasehold {

class Arguments {
  public:
    /// `given` outlives it.
    explicit Arguments(const Json& given);

    bool has(const std::string& key) const { return given_.contains(key); }
    // An argument without a default must be there.
    std::string text(const std::string& key, const std::optional<std::string>& otherwise = {});
    std::uint32_t number(const std::string& key, std::optional<std::uint32_t> otherwise = {});
    /// 0 if it is not there.
    std::uint64_t long_number(const std::string& key);
    bool flag(const std::string& key, std::optional<bool> otherwise = {});
    /// As in the configuration: "02:00", "0200", "02-00", "0200.0000", 'text'.
    Bytes bytes(const std::string& key, const std::optional<std::string>& otherwise = {});
    Ip address(const std::string& key, Family family);
    /// Empty if it is not there.
    const Json& list(const std::string& key);
    const Json& map(const std::string& key);

    /// Records a fault, unless there is one already. Commands call it for their own checks too.
    void complain(std::string text, CommandResult result = CommandResult::Error);
    const std::optional<CommandAnswer>& wrong() const { return wrong_; }

  private:
    /// Returns nullptr if the argument is absent or has another type.
    const Json* find(const std::string& key, bool needed, bool (Json::*is)() const noexcept,
                     const char* type);

    const Json& given_;
    std::optional<CommandAnswer> wrong_;
};

}  // namespace leasehold
