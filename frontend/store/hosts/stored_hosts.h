#pragma once
// Reads all reservations of a subnet from a hosts database, a page at a time.

#include <algorithm>
#include <functional>

#include "store/hosts/host_table.h"

namespace leasehold {

inline Result<void> for_each_stored_host(HostTable& table, Family family, std::uint32_t subnet_id,
                                         const std::function<void(const HostRows&)>& take) {
    const HostSearch search{subnet_id};
    for (std::uint64_t from = 0;;) {
        const auto page = table.page(family, search, from);
        if (!page) return std::unexpected(page.error());
        std::ranges::for_each(page->hosts, take);
        if (page->hosts.size() < search.limit) return {};
        from = page->next;
    }
}

}  // namespace leasehold
