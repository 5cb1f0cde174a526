#include "events/event_json.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "codec/base64.h"
#include "events/webhook_request.h"
#include "tests/events/outbox_lab.h"

namespace leasehold::test {
namespace {

using nlohmann::json;

json with_cause(LeaseEvent event, EventCause cause) {
    event.cause = std::make_shared<const EventCause>(std::move(cause));
    return json::parse(event_json(event));
}

TEST(EventJson, HasTheLeaseAndTheMessageOfDhcp4) {
    LeaseEvent event = numbered_event(0x1234, 5);
    event.at = {1'767'225'600'000'042};
    event.lease.hwaddr = {2, 0, 0, 0, 0, 1};
    event.lease.subnet_id = 3;
    event.lease.valid_lifetime = 600;
    event.lease.expires_at = event.at + seconds(600);
    event.lease.user_context = R"({"room": 4})";
    Packet4 query;
    query.giaddr = Ip::v4(0x0a000001);
    query.options.set_u8(53, 3);
    query.options.set(82, {1, 2, 'e', '0', 2, 1, 0xff});
    const Arrival arrival{Ip::v4(0xc6336402), 67, {}, "eth0", {}};
    EXPECT_EQ(with_cause(event, {encode(query, 1500), {}, arrival, {"ALL", "gold"}}),
              json::parse(R"({
        "id": "0000000000001234010a000005", "kind": "assigned", "family": 4, "frontend": "a",
        "time": "2026-01-01T00:00:00.000042Z",
        "lease": {"ip-address": "10.0.0.5", "hw-address": "02:00:00:00:00:01", "subnet-id": 3,
                  "cltt": 1767225600, "valid-lft": 600, "hostname": "", "fqdn-fwd": false,
                  "fqdn-rev": false, "state": 0, "user-context": {"room": 4}},
        "message": {"type": "request", "source": "198.51.100.2", "interface": "eth0",
                    "relay": "10.0.0.1", "circuit-id": "65:30", "remote-id": "ff",
                    "classes": ["ALL", "gold"]}})"));
}

TEST(EventJson, TakesTheFieldsOfDhcp6FromTheRelayNearestToTheClient) {
    const auto ip = [](const char* text) { return *Ip::from_text(text); };
    LeaseEvent event = numbered_event(1);
    event.lease.kind = LeaseKind::Pd;
    event.lease.address = ip("2001:db8:100::");
    event.lease.prefix_length = 56;
    Packet6 query{MessageType6::Renew, 1, {}, {}};
    query.relays = {{1, ip("2001:db8:1::2"), ip("fe80::2"), {}}, {0, ip("::"), ip("fe80::1"), {}}};
    query.relays[0].options.set(18, {1});
    query.relays[0].options.set(37, {0, 0, 0, 9, 7});
    query.relays[1].options.set(18, {2});
    const json shown =
        with_cause(event, {encode(query), {}, {ip("2001:db8:5::2"), 547, {}, "e", {}}});
    EXPECT_EQ(shown["lease"]["prefix-len"], 56);
    EXPECT_EQ(shown["message"], json::parse(R"({
        "type": "renew", "source": "2001:db8:5::2", "interface": "e", "relay": "2001:db8:1::2",
        "peer": "fe80::1", "interface-id": "02", "remote-id": "00:00:00:09:07", "classes": []})"));
}

TEST(EventJson, NamesTheCommand) {
    EXPECT_EQ(with_cause(numbered_event(1), {.command = "lease4-del", .caller = "ops"})["command"],
              (json{{"name", "lease4-del"}, {"caller", "ops"}}));
}

TEST(EventJson, IsOneLineOfAsciiWhateverAClientSent) {
    LeaseEvent event = numbered_event(1);
    event.lease.hostname = "a\"\n$(b)\xe2\x80\xa8\xff";
    event.lease.user_context = R"({"a":)" + std::string(5000, '[') + std::string(5000, ']') + "}";
    event.cause = std::make_shared<const EventCause>(EventCause{{1, 2, 3}});
    const std::string text = event_json(event);
    EXPECT_TRUE(std::ranges::all_of(text, [](char c) { return c >= ' ' && c < 0x7f; })) << text;
    EXPECT_EQ(json::parse(text)["lease"]["hostname"], "a\"\n$(b)\u2028\ufffd");
    EXPECT_FALSE(json::parse(text)["lease"].contains("user-context"));
}

// The example from the tests of the Standard Webhooks libraries.
TEST(WebhookRequest, IsSignedAsTheSpecificationSays) {
    EXPECT_EQ(
        webhook_signature(*from_base64("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"),
                          "msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", R"({"test": 2432232314})"),
        "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
}

TEST(WebhookRequest, KeepsItsIdOnlyForTheSameEventsAndHasABoundedSize) {
    std::vector<LeaseEvent> events(20, numbered_event(1));
    for (LeaseEvent& event : events) event.frontend.assign(50'000, 'a');
    const auto request = [&](std::size_t count, std::int64_t second) {
        return webhook_request({}, std::span(events).first(count), {seconds(second).us});
    };
    EXPECT_EQ(request(2, 1).headers.at(1), request(2, 9).headers.at(1));
    EXPECT_NE(request(2, 1).headers.at(1), request(1, 1).headers.at(1));
    const WebhookRequest largest = request(20, 1);
    EXPECT_EQ(largest.events, 10U);
    EXPECT_EQ(json::parse(largest.body)["events"].size(), 10U);
}

}  // namespace
}  // namespace leasehold::test
