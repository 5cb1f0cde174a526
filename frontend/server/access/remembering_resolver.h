#pragma once
// A resolver for the requests of one log-in, which slow lookups would otherwise delay one by one.
// It is thread-safe, because a lookup runs on a thread of its own and may outlast its request.

#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "server/receivers/http_client.h"

namespace leasehold {

/// Calls `resolve` for a name only until that has succeeded. Copies share their memory.
inline HttpClient::Resolve remembering_resolver(HttpClient::Resolve resolve) {
    struct Memory {
        std::mutex mutex;
        std::map<std::string, HostAddresses> addresses;
    };
    return [memory = std::make_shared<Memory>(),
            resolve = std::move(resolve)](const std::string& name) -> Result<HostAddresses> {
        const std::lock_guard lock(memory->mutex);
        if (const auto known = memory->addresses.find(name); known != memory->addresses.end())
            return known->second;
        auto found = resolve(name);
        if (found) memory->addresses.emplace(name, *found);
        return found;
    };
}

}  // namespace leasehold
