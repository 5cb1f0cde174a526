#pragma once
// An owned file descriptor, and helpers for sockets.

#include <string>
#include <utility>

#include "base/result.h"

namespace leasehold {

class Descriptor {
  public:
    explicit Descriptor(int number) : number_(number) {}
    Descriptor(Descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
    Descriptor& operator=(Descriptor&& other) noexcept {
        std::swap(number_, other.number_);
        return *this;
    }
    ~Descriptor();
    int number() const { return number_; }

  private:
    int number_;
};

/// "what: Permission denied", from errno.
std::unexpected<Error> system_error(const std::string& what);

bool set_option(const Descriptor& socket, int level, int option, int value);

/// Makes room for about ten thousand datagrams, which queue while all workers are busy, or for as
/// many as the system allows.
void enlarge_receive_buffer(const Descriptor& socket);

}  // namespace leasehold
