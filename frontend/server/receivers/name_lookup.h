#pragma once
// Resolves one host name within a deadline. getaddrinfo() cannot be cancelled, so it runs on a
// thread that nobody waits for; at most one such thread exists for each lookup object.

#include <functional>
#include <future>
#include <string>
#include <vector>

#include "base/ip.h"
#include "base/result.h"

namespace leasehold {

class NameLookup {
  public:
    using Addresses = Result<std::vector<Ip>>;
    using Resolve = std::function<Addresses(const std::string& name)>;

    /// Blocks for as long as the system's resolver does.
    static Addresses by_system(const std::string& name);

    /// `host` may be an address, which needs no lookup.
    explicit NameLookup(std::string host, Resolve resolve = by_system);

    /// Asks `gives_up` every few milliseconds. A lookup that outlasts it serves the next call.
    Addresses addresses(const std::function<bool()>& gives_up);

  private:
    const std::string host_;
    const Resolve resolve_;
    std::future<Addresses> pending_;
};

}  // namespace leasehold
