#pragma once
// A large configuration can exhaust a frontend's memory limit, which must not end the process.

#include "base/result.h"
#include "control/envelope.h"

namespace leasehold {

/// Runs a step of loading a configuration, and returns its Result, or an error if memory runs out.
template <class Step>
auto within_memory(const Step& step) -> decltype(step()) {
    decltype(step()) result =
        fail("this frontend has too little memory for the configuration: raise its limit");
    (void)has_memory_for([&] { result = step(); });
    return result;
}

}  // namespace leasehold
