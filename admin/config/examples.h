#pragma once
// Counts things for a message, and remembers the names of the first few.

#include <cstdint>
#include <string>

namespace leasehold {

class FirstExamples {
  public:
    void add(const std::string& name) {
        constexpr std::uint64_t kNamedMax = 5;
        if (++count_ <= kNamedMax) names_ += (count_ == 1 ? "" : ", ") + name;
        if (count_ == kNamedMax + 1) names_ += ", ...";
    }
    bool empty() const { return count_ == 0; }
    std::uint64_t count() const { return count_; }
    /// "a, b, c, d, e, ..."
    const std::string& names() const { return names_; }

  private:
    std::uint64_t count_ = 0;
    std::string names_;
};

}  // namespace leasehold
