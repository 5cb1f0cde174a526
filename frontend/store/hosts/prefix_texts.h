#pragma once
// SQLite and MySQL store reserved IPv6 addresses as text in the form of RFC 5952, which does not
// sort like the addresses. This finds a prefix's addresses in an index of such texts.

#include <string>
#include <vector>

#include "base/ip.h"

namespace leasehold {

/// Both ends are included.
struct TextRange {
    std::string first, last;
};

/// At most five ranges that together contain the text of every address in the prefix, and some
/// others. The prefix is shorter than 128 bits.
std::vector<TextRange> text_ranges_of(const Prefix& prefix);

}  // namespace leasehold
