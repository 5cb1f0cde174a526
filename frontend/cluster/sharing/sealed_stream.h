#pragma once
// Authenticates both directions of a connection between two frontends with the cluster's key. Both
// sides add a nonce to the session's key, and each frame's digest covers its number. So nothing can
// be replayed, reordered or left out. Like gossip, it is not encrypted.
//
//   stream  = *( length:u32 frame )
//   frame   = "LHW" version:u8=1 nonce 1*HMAC( key, "hello" nonce )      (the caller's first)
//           | nonce HMAC( session, "welcome" )                           (the other side's first)
//           | payload HMAC( session, is-from-caller:u8 number:u64 payload )
//   session = HMAC( key, "session" the caller's nonce, the other nonce )
//
// The caller proves each of its keys, so that the key can be changed while frontends run. The other
// side sends nothing until it has seen such a proof. Not thread-safe, and has no socket.

#include <optional>
#include <vector>

#include "base/result.h"
#include "cluster/hmac.h"

namespace leasehold {

class SealedStream {
  public:
    static constexpr std::size_t kNonceSize = 16, kPayloadMax = 256 << 10, kKeysMax = 8;

    /// `keys`: the newest first. `nonce`: kNonceSize random octets.
    SealedStream(bool is_caller, std::vector<Bytes> keys, Bytes nonce);

    /// Takes what has arrived, and returns the payloads that it completes. After an error the
    /// stream must be closed.
    Result<std::vector<Bytes>> receive(ByteView bytes);
    /// True once send() may be called.
    bool is_open() const { return session_.has_value(); }
    /// True once the other side has used the session's key. A hello alone may be a recording.
    bool is_proved() const { return is_open() && (is_caller_ || received_ > 0); }
    void send(ByteView payload);

    /// The octets that the caller has yet to write to the connection.
    ByteView unsent() const { return ByteView(out_).subspan(written_); }
    void note_written(std::size_t count);

  private:
    void add_frame(std::initializer_list<ByteView> parts);
    Result<void> read_hello(ByteView frame);
    Result<void> read_welcome(ByteView frame);

    bool is_caller_;
    std::vector<Bytes> keys_;
    Bytes nonce_;
    std::optional<Hmac> session_;
    std::uint64_t sent_ = 0, received_ = 0;
    Bytes in_, out_;
    std::size_t written_ = 0;  ///< of `out_`
};

}  // namespace leasehold
