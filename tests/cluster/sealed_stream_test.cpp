#include "cluster/sharing/sealed_stream.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

SealedStream stream_with(bool is_caller, const std::vector<std::uint8_t>& keys,
                         std::uint8_t nonce = 0) {
    std::vector<Bytes> all;
    all.reserve(keys.size());
    for (const std::uint8_t key : keys) all.emplace_back(32, key);
    return {is_caller, all, Bytes(SealedStream::kNonceSize, nonce)};
}

Bytes written_by(SealedStream& stream) {
    Bytes bytes = to_bytes(stream.unsent());
    stream.note_written(bytes.size());
    return bytes;
}

bool shake_hands(SealedStream& caller, SealedStream& other) {
    return other.receive(written_by(caller)) && caller.receive(written_by(other)) &&
           caller.is_open();
}

TEST(SealedStream, CarriesPayloadsBothWaysHoweverTheyAreCut) {
    SealedStream caller = stream_with(true, {1}), other = stream_with(false, {1});
    ASSERT_TRUE(shake_hands(caller, other));
    EXPECT_FALSE(other.is_proved());
    const std::vector<Bytes> payloads{{1, 2, 3}, {}, Bytes(1000, 7)};
    for (const Bytes& payload : payloads) caller.send(payload);
    std::vector<Bytes> received;
    for (const std::uint8_t octet : written_by(caller))
        received.append_range(other.receive({&octet, 1}).value());
    EXPECT_EQ(received, payloads);
    EXPECT_TRUE(other.is_proved());
    const Bytes largest(SealedStream::kPayloadMax, 9);
    other.send(largest);
    EXPECT_EQ(caller.receive(written_by(other)).value(), std::vector<Bytes>(1, largest));
}

TEST(SealedStream, OpensWithAnyCommonKeyAndTellsAStrangerNothing) {
    for (const auto& [callers, others] :
         {std::pair<Bytes, Bytes>{{2, 1}, {1}}, {{1}, {2, 1}}, {{2, 1}, {2}}, {{3, 2}, {2, 1}}}) {
        SealedStream caller = stream_with(true, callers), other = stream_with(false, others);
        EXPECT_TRUE(shake_hands(caller, other));
    }
    SealedStream stranger = stream_with(true, {9}), other = stream_with(false, {1});
    EXPECT_FALSE(other.receive(written_by(stranger)));
    EXPECT_TRUE(other.unsent().empty());
    EXPECT_FALSE(stream_with(false, {1}).receive(as_bytes("GET / HTTP/1.1\r\n")));
}

TEST(SealedStream, RefusesWhatIsChangedRepeatedSkippedReflectedOrRecorded) {
    const Bytes payload{1, 2, 3};
    for (int attack = 0; attack < 5; ++attack) {
        SealedStream caller = stream_with(true, {1}), other = stream_with(false, {1});
        const Bytes hello = to_bytes(caller.unsent());
        ASSERT_TRUE(shake_hands(caller, other));
        caller.send(payload);
        Bytes first = written_by(caller);
        caller.send(payload);
        const Bytes second = written_by(caller);
        if (attack == 0) first[5] ^= 1U;
        if (attack == 1) {
            ASSERT_TRUE(other.receive(first));
        }
        if (attack == 4) {
            other = stream_with(false, {1}, /*nonce=*/1);
            ASSERT_TRUE(other.receive(hello));
        }
        EXPECT_FALSE((attack == 3 ? caller : other).receive(attack == 2 ? second : first))
            << attack;
    }
}

}  // namespace
}  // namespace leasehold
