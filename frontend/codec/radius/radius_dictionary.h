#pragma once
// The names and data types of RADIUS attributes: those of IANA's registry that a request may have,
// and those of a dictionary file. Pure.
//
//   line = "ATTRIBUTE" name number type | "VALUE" attribute name number | "#" comment

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "codec/radius/radius_message.h"

namespace leasehold {

enum class RadiusType : std::uint8_t { String, Integer, Ipv4Address, Ipv6Address, Ipv6Prefix };

struct RadiusDefinition {
    std::string name;
    std::uint8_t number = 0;
    RadiusType type = RadiusType::String;
    bool operator==(const RadiusDefinition&) const = default;
};

class RadiusDictionary {
  public:
    /// Has the standard attributes.
    RadiusDictionary();

    /// Adds or replaces definitions. Returns the numbers of the lines that it cannot use, such as
    /// those of vendors and includes.
    std::vector<std::size_t> read(std::string_view text);

    /// Names are compared without regard to case.
    std::optional<RadiusDefinition> find(std::string_view name) const;
    /// An unknown attribute is a string.
    RadiusDefinition find(std::uint8_t number) const;
    /// The bytes of a value that is written as text. The error does not repeat the text.
    Result<Bytes> value_of(const RadiusDefinition& attribute, std::string_view text) const;
    /// "User-Name=pc1, NAS-Port=7", for traces. It hides passwords.
    std::string text_of(const RadiusAttributes& attributes) const;

  private:
    bool read_line(const std::vector<std::string>& words);

    std::map<std::string, RadiusDefinition> by_name_;
    std::map<std::uint8_t, RadiusDefinition> by_number_;
    std::map<std::pair<std::uint8_t, std::string>, std::uint32_t> constants_;
};

/// Fails if the bytes are no value of this attribute. The error does not repeat them.
Result<void> check_radius_value(const RadiusDefinition& attribute, ByteView value);
/// True of the attributes whose values no log or answer may show.
bool is_radius_password(std::uint8_t number);

}  // namespace leasehold
