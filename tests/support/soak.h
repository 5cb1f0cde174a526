#pragma once
// `./dev soak` sets LEASEHOLD_SOAK. Tests then run longer, and also on the databases that the
// normal run leaves out.

#include <cstdlib>
#include <initializer_list>
#include <vector>

namespace leasehold::test {

inline bool is_soak() { return std::getenv("LEASEHOLD_SOAK") != nullptr; }

/// The parameters of a suite, for testing::ValuesIn.
template <class T>
std::vector<T> always_and_in_soak(std::initializer_list<T> always,
                                  std::initializer_list<T> in_soak) {
    std::vector<T> all(always);
    if (!is_soak()) return all;
    for (const T& one : in_soak) all.push_back(one);
    return all;
}

}  // namespace leasehold::test
