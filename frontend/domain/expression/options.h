#pragma once
// What expressions see of a message's options: as Kea reads them, views into the message.

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "base/bytes.h"
#include "codec/option_defs.h"
#include "codec/packet4.h"
#include "domain/expression.h"
#include "domain/option_schema.h"

namespace leasehold {

inline constexpr std::string_view kCableLabsSpace = "vendor-4491";

struct FoundOption {
    std::optional<OptionDef> def;  ///< nothing: its type is not known
    std::uint16_t code = 0;
    ByteView data;
    bool whole = false;  ///< it is numbered as the options of whole messages are
};

/// Encoded sub-options, and the space that gives them their types; empty: none does.
struct SubOptionField {
    std::string_view space;
    ByteView data;
    bool padded = false;  ///< it may have pad and end options (RFC 2132 §8.4)
};

/// Finds received options, and gives them the types that Kea would.
class OptionFinder {
  public:
    /// `schema` and `early` are those of ExpressionInput. The schema must outlive this.
    OptionFinder(Family family, const OptionSchema* schema, bool early)
        : family_(family), schema_(schema), early_(early) {}

    Family family() const { return family_; }
    /// The first option with this code.
    std::optional<FoundOption> find(const OptionMap& options, std::uint16_t code) const;
    /// The first sub-option with this code. The search stops at a truncated sub-option.
    std::optional<FoundOption> find(SubOptionField field, std::int64_t code) const;
    /// Takes the first sub-option off the field. Nothing: there is none, or it runs over the end.
    std::optional<FoundOption> take(SubOptionField& field) const;
    /// Nothing: the option holds no others, or is too short.
    std::optional<SubOptionField> sub_options_of(const FoundOption& option) const;

  private:
    FoundOption typed(std::string_view space, std::uint16_t code, ByteView data) const;

    Family family_;
    const OptionSchema* schema_;
    bool early_;
};

/// The options that expressions have looked for in one message. Hundreds of classes usually test
/// the same few, and finding an option with its type takes longer than the test.
class OptionMemo {
  public:
    /// Returns the node's option, and calls `find` only if it is not known yet. The result is valid
    /// until the next call.
    template <class Find>
    const std::optional<FoundOption>& at(const ExpressionNode& node, const Find& find) {
        const Key key{node.op, node.first, node.second};
        for (std::size_t i = 0; i < std::min(added_, kSize); ++i) {
            if (keys_[i] == key) return options_[i];
        }
        const std::size_t place = added_++ % kSize;
        keys_[place] = key;
        return options_[place] = find();
    }

  private:
    using Key = std::tuple<ExpressionOp, std::int64_t, std::int64_t>;
    static constexpr std::size_t kSize = 8;

    std::array<Key, kSize> keys_;
    std::array<std::optional<FoundOption>, kSize> options_;
    std::size_t added_ = 0;
};

/// As in expression.h. All calls with one memo must have the same packet, schema and `early`.
std::optional<bool> evaluate_condition(const Expression& expression, const ExpressionInput& input,
                                       OptionMemo& memo);

ByteView without_final_nuls(ByteView text);
/// .hex: texts are without the NULs at their end.
ByteView binary_of(const FoundOption& option);
/// .text: as Kea's logs have it, "type=057, len=002: 1500 (uint16)", but a text is itself.
std::string text_of(const FoundOption& option, const OptionFinder& finder);

/// pkt.len: the fixed fields without the magic cookie, and the options with their headers.
std::uint32_t length_of(const Packet4& packet);

/// Option 125 (RFC 3925 §4): its first enterprise. `enterprise` 0: any.
struct VendorOptions {
    std::uint32_t enterprise = 0;
    ByteView data;

    /// Kea knows the types of CableLabs' sub-options, and ignores an option-def for others.
    SubOptionField field() const {
        return {enterprise == option4::kCableLabs ? kCableLabsSpace : "", data};
    }
};
std::optional<VendorOptions> vendor_options(const Packet4& packet, std::int64_t enterprise);

/// Option 124 (RFC 3925 §3): the data of its first enterprise.
struct VendorClassChunks {
    std::uint32_t enterprise = 0;
    std::vector<ByteView> data;
};
std::optional<VendorClassChunks> vendor_class(const Packet4& packet, std::int64_t enterprise);
std::optional<VendorClassChunks> vendor_class_in(ByteView data, std::int64_t enterprise);

}  // namespace leasehold
