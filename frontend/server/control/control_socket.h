#pragma once
// Opens the listening control sockets. Every error names the address, the cause and the remedy.

#include <sys/types.h>

#include <memory>
#include <string>

#include "base/result.h"
#include "domain/settings/control_settings.h"
#include "threads/descriptor.h"

namespace leasehold {

/// "/run/kea/kea4-ctrl-socket", "http://127.0.0.1:8000/"
std::string text_of(const ControlSocketConfig& socket);
/// Do both stand for the same path, or the same address and port?
bool same_place(const ControlSocketConfig& left, const ControlSocketConfig& right);

/// A non-blocking listening socket. The destructor removes a unix socket's file.
class ControlSocket {
  public:
    /// `beside` is an old socket that this one replaces, or nullptr. The two may overlap, as
    /// 127.0.0.1 and 0.0.0.0 do on one port.
    static Result<std::unique_ptr<ControlSocket>> open(const ControlSocketConfig& config,
                                                       const ControlSocket* beside = nullptr);
    ~ControlSocket();

    int descriptor() const { return descriptor_.number(); }

  private:
    ControlSocket(Descriptor descriptor, std::string path);

    Descriptor descriptor_;
    std::string path_;  ///< of a unix socket
    ino_t file_ = 0;    ///< the inode, so that a replaced file is not removed
};

}  // namespace leasehold
