#pragma once
// Opens the sockets that commands come in by. Every error says where, why, and what to change.

#include <sys/types.h>

#include <memory>
#include <string>

#include "base/result.h"
#include "domain/settings/control_settings.h"
#include "server/runtime/descriptor.h"

namespace leasehold {

/// "/run/kea/kea4-ctrl-socket", "http://127.0.0.1:8000/"
std::string text_of(const ControlSocketConfig& socket);
/// Do both stand for the same path, or the same address and port?
bool same_place(const ControlSocketConfig& left, const ControlSocketConfig& right);

/// A socket that listens, and does not block. A unix socket's file goes with it.
class ControlSocket {
  public:
    /// `beside`: one of ours that is closed when this one is open, and may overlap with it
    /// (127.0.0.1 with 0.0.0.0 at one port); nullptr: none.
    static Result<std::unique_ptr<ControlSocket>> open(const ControlSocketConfig& config,
                                                       const ControlSocket* beside = nullptr);
    ~ControlSocket();

    int descriptor() const { return descriptor_.number(); }

  private:
    ControlSocket(Descriptor descriptor, std::string path);

    Descriptor descriptor_;
    std::string path_;  ///< of a unix socket
    ino_t file_ = 0;    ///< so that another's is not removed
};

}  // namespace leasehold
