#include "codec/option_layout.h"

#include <algorithm>
#include <array>

#include "base/check.h"
#include "base/text.h"
#include "codec/option_defs.h"

namespace leasehold {
namespace {

constexpr std::size_t kOptionHeadSize = 2;
constexpr std::size_t kOverloadSize = kOptionHeadSize + 1;
constexpr std::size_t kEndSize = 1;

std::size_t encoded_size(ByteView data) {
    const std::size_t pieces =
        std::max<std::size_t>(1, (data.size() + kOptionDataMax - 1) / kOptionDataMax);
    return pieces * kOptionHeadSize + data.size();
}

/// How much data of one option has room in so many bytes.
std::size_t data_in(std::size_t room) {
    constexpr std::size_t kPiece = kOptionHeadSize + kOptionDataMax;
    const std::size_t rest = room % kPiece;
    return room / kPiece * kOptionDataMax + (rest > kOptionHeadSize ? rest - kOptionHeadSize : 0);
}

/// Options without which an answer is worth nothing to the client, or does not reach it.
bool is_indispensable(std::uint16_t code) {
    return code == option4::kMessageType || code == option4::kServerIdentifier ||
           code == option4::kLeaseTime || code == option4::kRelayAgentInformation;
}

bool is_writable(const Option& option) {
    check(option.code > option4::kPad && option.code < option4::kEnd,
          "a DHCPv4 option has a code from 1 to 254");
    return option.code != option4::kOverload;
}

/// The size of the message if everything stands in the options field.
std::size_t plain_size(const Packet4& packet) {
    std::size_t size = kFixedSize4 + kEndSize;
    for (const Option& option : packet.options) {
        if (is_writable(option)) size += encoded_size(option.data);
    }
    return size;
}

/// Fills the three fields of a message that has not room for everything.
class Packer {
  public:
    Packer(const Packet4& packet, std::size_t size_max) : packet_(packet) {
        layout_.size = kFixedSize4 + kEndSize;
        for (const Option& option : packet.options) {
            if (is_indispensable(option.code)) layout_.size += encoded_size(option.data);
        }
        const std::size_t file_room = packet.file.empty() ? kFileSize4 - kEndSize : 0;
        const std::size_t sname_room = packet.sname.empty() ? kSnameSize4 - kEndSize : 0;
        if (file_room + sname_room > 0) layout_.size += kOverloadSize;
        room_ = {size_max > layout_.size ? size_max - layout_.size : 0, file_room, sname_room};
    }

    OptionLayout pack() {
        std::vector<const Option*> too_long;
        for (const Option& option : packet_.options) {
            if (!is_writable(option)) continue;
            if (is_indispensable(option.code)) {
                layout_.parts.push_back({option.code, option.data, OptionField::Options});
            } else if (!put_whole(option)) {
                too_long.push_back(&option);
            }
        }
        for (const Option* option : too_long) {
            if (!split(*option)) layout_.left_out.push_back(option->code);
        }
        // Option 82 stays the last, the subnet mask before the routers.
        std::ranges::stable_sort(layout_.parts, {}, [&](const OptionPart& part) {
            return std::ranges::find(packet_.options, part.code, &Option::code) -
                   packet_.options.begin();
        });
        return std::move(layout_);
    }

  private:
    static constexpr std::array kFields{OptionField::Options, OptionField::File,
                                        OptionField::Sname};

    std::size_t& room(OptionField field) { return room_[static_cast<std::size_t>(field)]; }

    void put(const Option& option, ByteView data, OptionField field) {
        const std::size_t size = encoded_size(data);
        room(field) -= size;
        if (field == OptionField::Options) layout_.size += size;
        if (field == OptionField::File) layout_.overload |= kOverloadFile;
        if (field == OptionField::Sname) layout_.overload |= kOverloadSname;
        layout_.parts.push_back({option.code, data, field});
    }

    bool put_whole(const Option& option) {
        for (const OptionField field : kFields) {
            if (encoded_size(option.data) > room(field)) continue;
            put(option, option.data, field);
            return true;
        }
        return false;
    }

    bool split(const Option& option) {
        std::size_t all = 0;
        for (const std::size_t each : room_) all += data_in(each);
        if (all < option.data.size()) return false;
        ByteView rest = option.data;
        for (const OptionField field : kFields) {
            const ByteView part = rest.first(std::min(rest.size(), data_in(room(field))));
            if (!part.empty()) put(option, part, field);
            rest = rest.subspan(part.size());
        }
        return true;
    }

    const Packet4& packet_;
    OptionLayout layout_;
    std::array<std::size_t, kFields.size()> room_{};  ///< left in each field
};

}  // namespace

OptionLayout lay_out(const Packet4& packet, std::size_t size_max) {
    OptionLayout layout;
    layout.size = plain_size(packet);
    if (layout.size > size_max) return Packer(packet, size_max).pack();
    layout.parts.reserve(packet.options.size());
    for (const Option& option : packet.options) {
        if (is_writable(option)) {
            layout.parts.push_back({option.code, option.data, OptionField::Options});
        }
    }
    return layout;
}

std::vector<std::uint16_t> options_left_out(const Packet4& packet, std::size_t size_max) {
    if (plain_size(packet) <= size_max) return {};
    return lay_out(packet, size_max).left_out;
}

}  // namespace leasehold
