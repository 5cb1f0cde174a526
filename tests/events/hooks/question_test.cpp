#include "events/hooks/question.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "domain/v4/engine4.h"

namespace leasehold {
namespace {

TEST(PacketHookQuestion, IsOneBoundedLineOfJsonWhateverTheClientSends) {
    Config config;
    config.classifies = true;
    Packet4 packet;
    packet.op = kBootRequest;
    packet.hlen = 6;
    packet.options.set_u8(option4::kMessageType, 1);
    packet.options.set(option4::kHostName, to_bytes(as_bytes("a\",\"id\":1}\n\\\xff\xed\xa0\x80")));
    packet.options.set(option4::kVendorClass, Bytes(60'000, 1));
    packet.options.set(77, Bytes(60'000, 0xab));
    const Request4 request = read_request4(packet, {}, config, {}).value();
    const std::uint16_t wanted[] = {77, 93};
    const HookQuestion question = question_about(request, nullptr, wanted);
    std::string line;
    question.write_line(9, line);

    EXPECT_EQ(line.find('\n'), line.size() - 1);
    EXPECT_LT(line.size(), 6000U);
    const auto json = nlohmann::json::parse(line);
    EXPECT_EQ(json["id"], 9);
    EXPECT_EQ(json["hostname"], "a\",\"id\":1}\n\\\\xff\\xed\\xa0\\x80");
    EXPECT_EQ(json["options"], (nlohmann::json{{"77", to_hex(Bytes(1024, 0xab))}}));
    EXPECT_EQ(question.client(), "hw-address=00:00:00:00:00:00");
}

}  // namespace
}  // namespace leasehold
