#include "server/devices/makers.h"

#include <algorithm>
#include <charconv>

#include "base/text.h"
#include "server/runtime/config_file.h"
#include "store/devices/device.h"

namespace leasehold {

namespace {

/// Removes the first field from a line (RFC 4180 §2), and returns it.
std::string take_csv_field(std::string_view& line) {
    std::string field;
    bool is_quoted = false;
    while (!line.empty()) {
        const char next = line.front();
        line.remove_prefix(1);
        if (next == ',' && !is_quoted) break;
        if (next != '"' || (is_quoted && line.starts_with('"'))) field += next;
        if (next == '"') is_quoted = !is_quoted;
    }
    return field;
}

/// A few names in the registries have escapes of HTML.
std::string without_entities(std::string name) {
    for (const auto& [entity, plain] :
         {std::pair<std::string_view, char>{"&amp;", '&'}, {"&quot;", '"'}, {"&#39;", '\''}}) {
        for (auto at = name.find(entity); at != std::string::npos; at = name.find(entity, at))
            name.replace(at, entity.size(), 1, plain);
    }
    return name;
}

}  // namespace

Makers Makers::installed() {
    Makers makers;
    for (const std::string name : {"oui", "mam", "oui36", "iab"}) {
        if (const auto csv = read_file("/usr/share/ieee-data/" + name + ".csv")) makers.add(*csv);
    }
    return makers;
}

void Makers::add(std::string_view csv) {
    for (std::string_view line : split(csv, '\n')) {
        // A postal address may go on in further lines.
        if (!line.starts_with("MA-") && !line.starts_with("IAB,")) continue;
        take_csv_field(line);
        const std::string digits = "1" + take_csv_field(line);
        const std::string name(trimmed(without_entities(take_csv_field(line))));
        Block block{0, static_cast<std::uint32_t>(names_.size()),
                    static_cast<std::uint32_t>(name.size())};
        std::from_chars(digits.data(), digits.data() + digits.size(), block.prefix, 16);
        if (name == "Private" || name == "IEEE Registration Authority") continue;
        blocks_.push_back(block);
        names_ += name;
    }
    std::ranges::stable_sort(blocks_, {}, &Block::prefix);
}

std::string_view Makers::of(ByteView hwaddr) const {
    if (hwaddr.size() != 6 || is_private_hwaddr(hwaddr)) return "";
    std::uint64_t number = 1;
    for (const std::uint8_t octet : hwaddr) number = number << 8U | octet;
    for (const unsigned bits : {36U, 28U, 24U}) {
        const std::uint64_t prefix = number >> (48 - bits);
        const auto found = std::ranges::lower_bound(blocks_, prefix, {}, &Block::prefix);
        if (found != blocks_.end() && found->prefix == prefix)
            return std::string_view(names_).substr(found->name_start, found->name_size);
    }
    return "";
}

}  // namespace leasehold
