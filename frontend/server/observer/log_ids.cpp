#include "server/observer/log_ids.h"

#include <algorithm>
#include <iterator>

namespace leasehold {

static_assert(std::ranges::is_sorted(kLogRows, {}, &LogRow::id));

LogId log_id(Family family, LogId id) {
    if (family == Family::V4) return id;
    const auto* row = std::ranges::lower_bound(kLogRows, id.text(), {}, &LogRow::id);
    const bool differs = row != std::end(kLogRows) && row->id == id.text() && !row->id6.empty();
    return differs ? LogId::unchecked(row->id6) : id;
}

}  // namespace leasehold
