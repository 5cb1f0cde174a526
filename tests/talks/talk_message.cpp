#include "talk_message.h"

#include "codec/packet4.h"
#include "codec/packet6.h"
#include "domain/high_availability.h"
#include "message4.h"
#include "message6.h"

namespace leasehold::talks {

namespace {

/// "590..600": what depends on how long the talk itself takes.
bool lies_in(const std::string& found, const std::string& range) {
    const std::size_t dots = range.find("..");
    if (dots == std::string::npos || found.empty()) return false;
    const std::uint32_t value = number(found);
    return number(range.substr(0, dots)) <= value && value <= number(range.substr(dots + 2));
}

}  // namespace

Ip interface_address(Family family) {
    return ip(family == Family::V4 ? "192.0.2.1" : "2001:db8:1::1");
}

Result<Datagram> message_of(Family family, const Step& step, const Variables& variables) try {
    return family == Family::V4 ? message4(step, variables) : message6(step, variables);
} catch (const BadWord& bad) {
    return fail(bad.message);
}

Result<Speaker> speaker_of(const Datagram& datagram) {
    if (datagram.family() == Family::V4) {
        return decode4(datagram.wire).transform([](const Packet4& packet) {
            return Speaker{bucket_of(packet), !packet.giaddr.is_unspecified()};
        });
    }
    return decode6(datagram.wire).transform([](const Packet6& packet) {
        return Speaker{bucket_of(packet), !packet.relays.empty()};
    });
}

Result<Answer> answer_of(const Outgoing& answer) try {
    return answer.destination.is_v4() ? answer4(answer) : answer6(answer);
} catch (const BadWord& bad) {
    return fail(bad.message);
}

std::string mismatch(const Step& expected, const Answer& answer, const Variables& variables) try {
    if (answer.type != expected.subject) return "expected " + expected.subject;
    for (const Word& word : expected.words) {
        const std::string found = answer.field(word.key);
        if (word.absent) {
            if (!found.empty()) return "expected no " + word.key + ", got " + found;
            continue;
        }
        const std::string wanted = substituted(word.value, variables);
        if (found == wanted || lies_in(found, wanted)) continue;
        return std::string("expected ").append(word.key).append("=").append(wanted) + ", got '" +
               found + "'";
    }
    return "";
} catch (const BadWord& bad) {
    return bad.message;
}

}  // namespace leasehold::talks
