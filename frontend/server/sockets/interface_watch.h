#pragma once
// Reports changes of this host's interfaces and their addresses (rtnetlink(7)).

#include <set>

#include "base/result.h"
#include "threads/descriptor.h"

namespace leasehold {

struct InterfaceEvents {
    std::set<unsigned> indexes;  ///< of the interfaces that may have changed, come or gone
    bool lost = false;           ///< the kernel has dropped events: any interface may have changed
};

class InterfaceWatch {
  public:
    static Result<InterfaceWatch> open();
    /// Readable when there are events.
    int descriptor() const { return socket_.number(); }
    /// The events since the last call. Never blocks.
    InterfaceEvents take();

  private:
    explicit InterfaceWatch(Descriptor socket) : socket_(std::move(socket)) {}

    Descriptor socket_;
};

}  // namespace leasehold
