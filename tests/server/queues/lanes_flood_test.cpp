// A flood of invented clients behind one relay, ten times what can be answered, and the clients of
// another relay, whose subnet is the same and nearly full.

#include <gtest/gtest.h>

#include <map>

#include "server/queues/lanes.h"
#include "tests/server/lab.h"

namespace leasehold {
namespace {

constexpr std::string_view kFlooded = "192.0.2.2", kQuiet = "192.0.2.3";

using Heard = std::map<std::uint8_t, Packet4>;

bool has(const Heard& heard, std::uint8_t client, MessageType4 type) {
    const auto found = heard.find(client);
    return found != heard.end() &&
           found->second.options.u8(option4::kMessageType) == static_cast<std::uint8_t>(type);
}

/// A frontend that answers 16 datagrams a turn out of lanes that hold 128, and a small backlog.
class Flood {
  public:
    void say(Packet4 packet, std::string_view relay) {
        packet.xid = ++said_;
        Datagram out = datagram(relayed(std::move(packet), relay));
        const Peek peek = peek4(out.wire);
        lanes_.push({std::move(out), peek});
        for (const Queued& dropped : lanes_.take_dropped()) {
            ++dropped_[Ip::v4(dropped.peek.relay).text()];
        }
    }
    void invent(MessageType4 type, int count) {
        for (; count > 0; --count) {
            Packet4 packet = message(type);
            const std::uint32_t number = said_;
            packet.chaddr = {6,
                             0,
                             0,
                             static_cast<std::uint8_t>(number >> 16),
                             static_cast<std::uint8_t>(number >> 8),
                             static_cast<std::uint8_t>(number)};
            if (type == MessageType4::Request) packet = configured(packet, "192.0.2.99");
            say(std::move(packet), kFlooded);
        }
    }
    void answer() {
        const Batch batch = lanes_.take(16);
        lab_.sent.clear();
        ASSERT_TRUE(lab_.hear(batch.datagrams));
        lanes_.done(batch);
        for (const Outgoing& each : lab_.sent) {
            const Packet4 reply = decoded(each);
            const std::uint8_t client = reply.chaddr[5];
            if (reply.chaddr[0] == 2 && !has(heard_, client, MessageType4::Ack)) {
                heard_[client] = reply;
            }
        }
        lab_.now = lab_.now + milliseconds(20);
    }
    const Heard& heard() const { return heard_; }
    std::map<std::string, int>& dropped() { return dropped_; }

  private:
    Lab lab_{config_with_pool("192.0.2.10", "192.0.2.14")};
    Lanes lanes_{128, 100'000};
    std::uint32_t said_ = 0;
    Heard heard_;
    std::map<std::string, int> dropped_;
};

TEST(Flood, FromOneRelayLeavesClientsOfAnotherServed) {
    Flood flood;
    for (int turn = 0; turn < 75; ++turn) {
        // More than the lane holds: whoever came last is the oldest before the next turn.
        flood.invent(MessageType4::Discover, 200);
        flood.invent(MessageType4::Request, 4);
        // Every 25 turns one client more; it asks again after ten.
        const auto client = static_cast<std::uint8_t>(1 + turn / 25);
        if (turn % 10 == 0 && !has(flood.heard(), client, MessageType4::Ack)) {
            if (has(flood.heard(), client, MessageType4::Offer)) {
                Packet4 request = message(MessageType4::Request, client);
                const Ip offered = flood.heard().at(client).yiaddr;
                flood.say(naming_server(wishing(std::move(request), offered.text())), kQuiet);
            } else {
                flood.say(discover(client), kQuiet);
            }
        }
        flood.answer();
    }
    for (std::uint8_t client = 1; client <= 3; ++client) {
        EXPECT_TRUE(has(flood.heard(), client, MessageType4::Ack)) << int{client};
    }
    EXPECT_EQ(flood.dropped()[std::string(kQuiet)], 0);
    EXPECT_GT(flood.dropped()[std::string(kFlooded)], 10'000);
}

}  // namespace
}  // namespace leasehold
