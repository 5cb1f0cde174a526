#pragma once
// Adds a partial body to a body, or removes it, as Kea's subnet4-delta-add and -del do. Pools are
// identified by their addresses, and options by their space, code and client-classes.

#include <cstddef>

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "config/objects/names.h"
#include "control/envelope.h"

namespace leasehold {

/// Scalars and options are replaced, maps and pools are merged, and other lists are extended.
void add_delta(Json& body, const Json& delta, const OptionObjectNames& names);

/// Removes a scalar whatever its value, and a pool if the delta has nothing but its addresses. An
/// option without client-classes stands for all with its code. Returns how many values are gone.
std::size_t remove_delta(Json& body, const Json& delta, const OptionObjectNames& names);

/// A body that takes many deltas. Each costs as much as its own size, however many pools and
/// options the body has. `names` must be the same in every call.
class OpenBody {
  public:
    explicit OpenBody(Json body) : rest_(std::move(body)) {}

    void add(const Json& delta, const OptionObjectNames& names);
    /// Returns the pools of the delta that the body does not have, as they were sent.
    std::vector<std::string> remove(const Json& delta, const OptionObjectNames& names);
    /// The body, whose lists of pools and options may lack items.
    const Json& settings() const { return rest_; }
    Json whole() const;

  private:
    struct List {
        std::map<std::size_t, Json> items;  ///< by place
        std::multimap<std::string, std::size_t> by_group;
        std::size_t next_place = 0;
    };

    void edit(const Json& delta, const OptionObjectNames& names,
              const std::function<void()>& apply);

    Json rest_;
    std::map<std::string, List> lists_;  ///< the items that were taken out of `rest_`, by key
};

}  // namespace leasehold
