#pragma once
// The option sets that an answer draws from, by precedence: the verdict of packet-hook, and then as
// in Kea the host's reservation, pool, subnet, shared network, the classes of the client in the
// order of evaluation, the whole server. It copies no option. Where many classes have options, it
// indexes them once, so that a look-up does not visit every class.

#include <algorithm>
#include <array>
#include <map>
#include <utility>
#include <vector>

#include "domain/exchange.h"

namespace leasehold {

class OptionLayers {
  public:
    /// `classes`: the client's, and `of_classes` the options of those that have some, in the order
    /// of evaluation. All must outlive this.
    OptionLayers(const Request& request, const PoolPlace& place, const ClassSet& classes,
                 std::vector<const OptionSet*> of_classes = {}, const OptionSet* of_hook = nullptr);

    /// The value for this client in the innermost set that has one; nullptr: none has.
    const OptionValue* find(std::uint16_t code, std::uint32_t enterprise = 0) const;
    /// never-send, like always-send, counts wherever it stands, for other classes too (Kea: both
    /// are sticky).
    bool is_never_sent(std::uint16_t code, std::uint32_t enterprise = 0) const;

    /// The client's, as far as anything here depends on classes.
    const ClassSet& classes() const { return classes_; }

    /// `use` hears of each value for this client, the innermost set first.
    template <class Use>
    void for_each(Use use) const {
        for_each_set([&](const OptionSet& set) {
            for (const OptionValue& value : set) {
                if (is_for_client(value)) use(value);
            }
            return false;
        });
    }

    /// Calls `use` with the code of each of the enterprise's options that is always sent, the
    /// innermost set first. A code may come more than once.
    template <class Use>
    void for_each_always_sent(std::uint32_t enterprise, Use use) const {
        if (!index_.empty()) {
            const auto found = always_sent_.find(enterprise);
            if (found != always_sent_.end()) std::ranges::for_each(found->second, use);
            return;
        }
        for_each_set([&](const OptionSet& set) {
            auto value = std::ranges::lower_bound(set, enterprise, {}, &OptionValue::enterprise);
            for (; value != set.end() && value->enterprise == enterprise; ++value) {
                if (value->always_send) use(value->code);
            }
            return false;
        });
    }

  private:
    /// One option, merged from all sets.
    struct Settled {
        const OptionValue* value = nullptr;
        bool never_sent = false;
    };

    void make_index();
    Settled settled(std::uint16_t code, std::uint32_t enterprise) const;
    /// May the client have it? The classes that an option names are alternatives.
    bool is_for_client(const OptionValue& value) const;

    /// Goes through the sets until `use` returns true.
    template <class Use>
    bool for_each_set(Use use) const {
        const auto used = [&](const OptionSet* set) { return set != nullptr && use(*set); };
        return std::ranges::any_of(inner_, used) || std::ranges::any_of(of_classes_, used) ||
               used(of_server_);
    }

    const ClassSet& classes_;
    std::array<const OptionSet*, 6> inner_{};
    std::vector<const OptionSet*> of_classes_;
    const OptionSet* of_server_ = nullptr;
    // Both are empty unless many classes have options.
    std::map<std::pair<std::uint32_t, std::uint16_t>, Settled> index_;
    std::map<std::uint32_t, std::vector<std::uint16_t>> always_sent_;
};

}  // namespace leasehold
