#include "cluster/sharing/sealed_stream.h"

#include <algorithm>
#include <utility>

#include "base/check.h"

namespace leasehold {
namespace {

constexpr std::string_view kStreamStart = "LHW\x01";
constexpr std::size_t kHelloMax =
    kStreamStart.size() + SealedStream::kNonceSize + SealedStream::kKeysMax * Hmac::kSize;

Hmac session_of(ByteView key, ByteView callers_nonce, ByteView other_nonce) {
    return Hmac(Hmac(key).of({as_bytes("session"), callers_nonce, other_nonce}));
}

Bytes place_of_frame(bool is_from_caller, std::uint64_t number) {
    Writer out;
    out.u8(is_from_caller ? 1 : 0);
    out.u64(number);
    return out.take();
}

}  // namespace

SealedStream::SealedStream(bool is_caller, std::vector<Bytes> keys, Bytes nonce)
    : is_caller_(is_caller), keys_(std::move(keys)), nonce_(std::move(nonce)) {
    check(nonce_.size() == kNonceSize, "a nonce has its size");
    keys_.resize(std::min(keys_.size(), kKeysMax));
    if (!is_caller_) return;
    Bytes proofs;
    for (const Bytes& key : keys_) proofs.append_range(Hmac(key).of({as_bytes("hello"), nonce_}));
    add_frame({as_bytes(kStreamStart), nonce_, proofs});
}

void SealedStream::add_frame(std::initializer_list<ByteView> parts) {
    std::size_t size = 0;
    for (const ByteView part : parts) size += part.size();
    Writer length;
    length.u32(static_cast<std::uint32_t>(size));
    out_.append_range(length.view());
    for (const ByteView part : parts) out_.append_range(part);
}

void SealedStream::send(ByteView payload) {
    check(is_open() && payload.size() <= kPayloadMax, "a payload fits an open stream");
    add_frame({payload, session_->of({place_of_frame(is_caller_, sent_++), payload})});
}

void SealedStream::note_written(std::size_t count) {
    written_ += count;
    if (written_ < out_.size() - written_) return;
    out_.erase(out_.begin(), out_.begin() + static_cast<std::ptrdiff_t>(written_));
    written_ = 0;
}

Result<void> SealedStream::read_hello(ByteView frame) {
    Reader in(frame);
    if (!equal(in.bytes(kStreamStart.size()), as_bytes(kStreamStart))) {
        return fail("it is no frontend of this release");
    }
    const ByteView nonce = in.bytes(kNonceSize);
    while (in.remaining() > 0) {
        const ByteView proof = in.bytes(Hmac::kSize);
        for (const Bytes& key : keys_) {
            if (!Hmac(key).verifies({as_bytes("hello"), nonce}, proof)) continue;
            session_ = session_of(key, nonce, nonce_);
            add_frame({nonce_, session_->of({as_bytes("welcome")})});
            return {};
        }
    }
    return fail("it does not have the cluster's key");
}

Result<void> SealedStream::read_welcome(ByteView frame) {
    Reader in(frame);
    const ByteView nonce = in.bytes(kNonceSize), proof = in.rest();
    for (const Bytes& key : keys_) {
        Hmac session = session_of(key, nonce_, nonce);
        if (!session.verifies({as_bytes("welcome")}, proof)) continue;
        session_ = std::move(session);
        return {};
    }
    return fail("it does not have the cluster's key");
}

Result<std::vector<Bytes>> SealedStream::receive(ByteView bytes) {
    in_.append_range(bytes);
    std::vector<Bytes> payloads;
    ByteView rest = in_;
    while (rest.size() >= 4) {
        Reader in(rest);
        const std::size_t length = in.u32();
        if (length < Hmac::kSize || length > (is_open() ? kPayloadMax + Hmac::kSize : kHelloMax)) {
            return fail("it has sent a frame of " + std::to_string(length) + " octets");
        }
        const ByteView frame = in.bytes(length);
        if (!in.ok()) break;
        rest = in.rest();
        if (!is_open()) {
            const auto opened = is_caller_ ? read_welcome(frame) : read_hello(frame);
            if (!opened) return std::unexpected(opened.error());
            continue;
        }
        const ByteView payload = frame.first(length - Hmac::kSize);
        if (!session_->verifies({place_of_frame(!is_caller_, received_), payload},
                                frame.last(Hmac::kSize))) {
            return fail("a frame was changed or repeated on its way");
        }
        ++received_;
        payloads.push_back(to_bytes(payload));
    }
    in_.erase(in_.begin(), in_.end() - static_cast<std::ptrdiff_t>(rest.size()));
    return payloads;
}

}  // namespace leasehold
