#pragma once
// The names and data types of RADIUS attributes: those of IANA's registry that a request may have,
// and those of a dictionary file. Pure.
//
//   line = "ATTRIBUTE" name number type | "VALUE" attribute name number | "#" comment
//        | "VENDOR" name number | "BEGIN-VENDOR" name | "END-VENDOR" name

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "codec/radius/radius_message.h"

namespace leasehold {

enum class RadiusType : std::uint8_t { String, Integer, Ipv4Address, Ipv6Address, Ipv6Prefix };

struct RadiusDefinition {
    std::string name;
    std::uint8_t number = 0;
    RadiusType type = RadiusType::String;
    std::uint32_t vendor = 0;  ///< its enterprise number; 0: a standard attribute
    bool operator==(const RadiusDefinition&) const = default;
};

class RadiusDictionary {
  public:
    /// Has the standard attributes.
    RadiusDictionary();

    /// Adds or replaces definitions. Returns the numbers of the lines that it cannot use, such as
    /// includes.
    std::vector<std::size_t> read(std::string_view text);

    /// Names are compared without regard to case.
    std::optional<RadiusDefinition> find(std::string_view name, std::uint32_t vendor = 0) const;
    /// An unknown attribute is a string.
    RadiusDefinition find(std::uint8_t number, std::uint32_t vendor = 0) const;
    /// The enterprise number of a vendor, which is given by that number or by its name.
    std::optional<std::uint32_t> find_vendor(std::string_view text) const;
    /// The bytes of a value that is written as text. The error does not repeat the text.
    Result<Bytes> value_of(const RadiusDefinition& attribute, std::string_view text) const;
    /// "User-Name=pc1, NAS-Port=7", for traces. It hides passwords.
    std::string text_of(const RadiusAttributes& attributes) const;

  private:
    bool read_line(const std::vector<std::string>& words, std::uint32_t vendor);

    std::map<std::string, std::uint32_t> vendors_;
    // Each key begins with the vendor.
    std::map<std::pair<std::uint32_t, std::string>, RadiusDefinition> by_name_;
    std::map<std::pair<std::uint32_t, std::uint8_t>, RadiusDefinition> by_number_;
    std::map<std::tuple<std::uint32_t, std::uint8_t, std::string>, std::uint32_t> constants_;
};

/// A vendor's attribute is wrapped in a Vendor-Specific (RFC 2865 §5.26). The value must have
/// passed check_radius_value().
RadiusAttribute radius_attribute_of(const RadiusDefinition& attribute, ByteView value);

/// Fails if the bytes are no value of this attribute. The error does not repeat them.
Result<void> check_radius_value(const RadiusDefinition& attribute, ByteView value);
/// True of the attributes whose values no log or answer may show.
bool is_radius_password(std::uint8_t number);

}  // namespace leasehold
