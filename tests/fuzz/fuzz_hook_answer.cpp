// The readers of packet-hook's lines take any input. A valid answer can be applied to a message of
// its family, and the reply is still a valid OFFER or ADVERTISE with an address of the subnet.

#include "base/check.h"
#include "config/load.h"
#include "domain/v4/engine4.h"
#include "domain/v6/engine6.h"
#include "events/hooks/answer.h"

namespace leasehold {
namespace {

const Configs& hooked_configs() {
    static const Configs kConfigs = parse_config(R"({
      "Dhcp4": {"lease-database": {"type": "memfile", "persist": false},
        "packet-hook": {"socket": "/hook", "on-failure": "drop"},
        "option-def": [{"name": "site", "code": 224, "type": "empty", "encapsulate": "mine"},
                       {"name": "part", "code": 1, "space": "mine", "type": "string"}],
        "subnet4": [{"id": 1, "subnet": "192.0.2.0/24", "pools": [{"pool": "192.0.2.16/28"}]}]},
      "Dhcp6": {"packet-hook": {"socket": "/hook", "on-failure": "drop"},
        "subnet6": [{"id": 1, "subnet": "2001:db8::/64", "pools": [{"pool": "2001:db8::10/124"}]}]}
    })",
                                                 "fuzz")
                                        .configs;
    check(!kConfigs.empty(), "the configuration loads");
    return kConfigs;
}

void offer_with(const std::shared_ptr<const Verdict>& verdict, const Config& config) {
    Packet4 packet;
    packet.op = kBootRequest;
    packet.hlen = 6;
    packet.giaddr = *Ip::from_text("192.0.2.254");
    packet.options.set_u8(option4::kMessageType, static_cast<std::uint8_t>(MessageType4::Discover));
    Bytes wishes(254);
    for (std::size_t i = 0; i < wishes.size(); ++i) wishes[i] = static_cast<std::uint8_t>(i + 1);
    packet.options.set(option4::kParameterRequestList, wishes);
    Arrival arrival;
    arrival.interface_address = *Ip::from_text("192.0.2.1");
    const auto request = read_request4(packet, arrival, config, {}, false, nullptr, verdict);
    check(request.has_value(), "a verdict does not make a message malformed");
    Question question;
    question.candidates = {*Ip::from_text("192.0.2.17")};
    const Decision4 decision = decide(*request, question, {}, config);
    if (!decision.reply) return;
    const auto sent = decode4(encode(decision.reply->packet, decision.reply->size_max));
    check(sent.has_value() && !verdict->drop, "the reply is allowed and valid");
    check(sent->options.u8(option4::kMessageType) == static_cast<std::uint8_t>(MessageType4::Offer),
          "the hook cannot change the type");
    check(sent->options.ip4(option4::kServerIdentifier) == arrival.interface_address,
          "the hook cannot change the server identifier");
    check(sent->yiaddr.is_unspecified() || request->subnet->prefix.contains(sent->yiaddr),
          "the address is in the client's subnet");
}

void advertise_with(const std::shared_ptr<const Verdict>& verdict, const Config& config) {
    const Bytes duid{0, 3, 0, 1, 2, 0, 0, 0, 0, 1};
    Packet6 packet;
    packet.options.set(1, duid);
    write_ia({Ia::Kind::Na, 1, 0, 0, {}, {}}, packet.options);
    write_ia({Ia::Kind::Pd, 2, 0, 0, {}, {}}, packet.options);
    Arrival arrival;
    arrival.source = *Ip::from_text("fe80::1");
    arrival.destination = kAllRelaysAndServers6;
    arrival.interface_address = *Ip::from_text("2001:db8::1");
    const auto request = read_request6(packet, arrival, config, {{}, {duid}}, verdict);
    check(request.has_value(), "a verdict does not make a message malformed");
    std::vector<Grant> grants(request->ias.size());
    grants.front().question.candidates = {*Ip::from_text("2001:db8::11")};
    const Decision6 decision = decide(*request, grants);
    if (!decision.reply) return;
    const auto sent = decode6(encode(decision.reply->packet));
    check(sent.has_value() && !verdict->drop, "the reply is allowed and valid");
    check(sent->type == MessageType6::Advertise, "the hook cannot change the type");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(  // NOLINT(readability-identifier-naming)
    const std::uint8_t* data, std::size_t size) {
    const std::string line = to_string({data, size});
    for (const Family family : {Family::V4, Family::V6}) {
        const Config& config = *hooked_configs().of(family);
        const auto options = read_hook_greeting(line, family);
        check(!options || options->size() <= kHookOptionsMax, "a greeting has few options");
        const auto answer = read_hook_answer(line, config.option_schema);
        if (!answer) continue;
        check((answer->verdict == nullptr) != answer->failure.empty(), "a failure has a reason");
        if (answer->verdict == nullptr) continue;
        (family == Family::V4 ? offer_with : advertise_with)(answer->verdict, config);
    }
    return 0;
}

}  // namespace leasehold
