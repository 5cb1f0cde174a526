#include "store/reports/report_store.h"

#include <algorithm>

namespace leasehold {

bool LineQuery::matches(const SharedLine& line) const {
    return line.topic == topic && line.at >= since && line.hostname.starts_with(name_prefix) &&
           (clients.empty() || std::ranges::count(clients, line.client) > 0);
}

std::string like_literal(std::string_view text) {
    std::string pattern;
    for (const char c : text) {
        if (c == '%' || c == '_' || c == '!') pattern += '!';
        pattern += c;
    }
    return pattern;
}

}  // namespace leasehold
