#pragma once
// For interfaces that share the ownership of something that a test keeps on its stack.

#include <memory>

namespace leasehold::test {

template <class Object>
std::shared_ptr<Object> borrowed(Object& object) {
    return {std::shared_ptr<void>(), &object};
}

}  // namespace leasehold::test
