#pragma once
// A list for a message, which stays short on a host with thousands of interfaces.

#include <string>

namespace leasehold {

class ShortList {
  public:
    static constexpr std::size_t kNamedMax = 32;

    /// Counts an entry. `make` returns its text, and is called only if there is room for that.
    template <class Make>
    void add(const Make& make) {
        if (++count_ <= kNamedMax) text_ += (count_ == 1 ? "" : ", ") + make();
    }
    /// "eth0, eth1 and 12 more"; `none` if it is empty.
    std::string text(const std::string& none = "") const {
        if (count_ <= kNamedMax) return count_ == 0 ? none : text_;
        return text_ + " and " + std::to_string(count_ - kNamedMax) + " more";
    }

  private:
    std::string text_;
    std::size_t count_ = 0;
};

}  // namespace leasehold
