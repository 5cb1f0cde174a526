#include "admin/rehearse/capture_rehearsal.h"

#include <algorithm>

#include "base/text.h"
#include "config/document/section.h"

namespace leasehold {
namespace {

std::string_view note_for(FrameFault fault) {
    if (fault == FrameFault::NotDhcp) return "Packets that are not DHCP";
    if (fault == FrameFault::Truncated) return "Truncated packets (capture with tcpdump -s 0)";
    return fault == FrameFault::Fragmented ? "Fragmented packets" : "Undecodable packets";
}

/// Goes by the first octet, for a message that cannot be decoded.
bool looks_like_reply(const CapturedDatagram& datagram) {
    const std::uint8_t first = Reader(datagram.udp.payload).u8();
    if (datagram.family() == Family::V4) return first == kBootReply;
    const auto type = static_cast<MessageType6>(first);
    return type == MessageType6::Advertise || type == MessageType6::Reply ||
           type == MessageType6::RelayReply;
}

}  // namespace

void CaptureRehearsal::add_family(RehearsalSite& site, const CaptureSettings& settings) {
    const Config& config = site.config();
    IgnoredValues ignored;
    for (const std::string& name : settings.ignored) {
        ignored.fields.insert(name);
        const auto code = message_option_code(config.option_schema, name);
        if (code) ignored.options.insert(*code);
    }
    families_.try_emplace(config.family, site,
                          ServerLinks(config, settings.server_addresses, settings.interface),
                          std::move(ignored), notes_);
}

void CaptureRehearsal::add(const CapturedFrame& frame) {
    ++packets_;
    end_ = std::max(end_, frame.time);
    rehearse_due(frame.time);
    auto content = read_frame(frame);
    auto* datagram = std::get_if<CapturedDatagram>(&content);
    if (datagram == nullptr) {
        const FrameFault fault = std::get<FrameFault>(content);
        ++notes_[note_for(fault)];
        if (fault != FrameFault::NotDhcp) is_complete_ = false;
    } else if (!families_.contains(datagram->family())) {
        const auto other = decode_captured(*datagram);
        if (other && other->purpose == CapturedMessage::Purpose::Reply) has_other_family_ = true;
        ++notes_[datagram->family() == Family::V4 ? "Packets of DHCPv4, which is not rehearsed"
                                                  : "Packets of DHCPv6, which is not rehearsed"];
    } else if (const auto message = decode_captured(*datagram); !message) {
        ++notes_[note_for(FrameFault::Malformed)];
        if (looks_like_reply(*datagram)) is_complete_ = false;
        if (!first_malformed_.empty()) return;
        first_malformed_ = std::to_string(packets_) + ": " + printable(message.error().message);
    } else if (message->purpose == CapturedMessage::Purpose::Other) {
        ++notes_["Messages of other types, such as lease queries"];
    } else if (message->purpose != CapturedMessage::Purpose::Reply) {
        pairing_.add_request(std::move(*datagram), *message);
    } else if (!pairing_.add_reply(std::move(*datagram), *message)) {
        ++notes_["Replies without a request"];
    }
}

void CaptureRehearsal::rehearse_due(DatabaseTime now) {
    while (auto exchange = pairing_.take_due(now)) {
        FamilyRehearsal& family = families_.at(exchange->request.family());
        family.add(std::move(*exchange));
    }
}

Result<std::size_t> CaptureRehearsal::finish(std::ostream& out) {
    rehearse_due(DatabaseTime::never());
    for (auto& [family, one] : families_) one.finish(end_ - pairing_.slowest_reply());
    out << "Read " << counted(packets_, "packet") << (notes_.empty() ? ".\n" : ". Left out:\n");
    for (const auto& [text, count] : notes_) out << "  " << text << ": " << count << '\n';
    if (!first_malformed_.empty()) {
        out << "The first undecodable message is in packet " << first_malformed_ << ".\n";
    }
    std::optional<std::size_t> causes;
    for (const auto& [family, one] : families_) {
        out << numbered("\nDHCPv", family) << ": saw "
            << counted(one.findings().clients(), "client") << ", and compared "
            << counted(one.compared(), "answer") << ".\n";
        is_complete_ = is_complete_ && one.is_complete();
        // Without any reply, silence says nothing about the old server.
        if (one.compared() == 0) continue;
        one.findings().print(out);
        causes = causes.value_or(0) + one.findings().causes();
    }
    if (causes) return *causes;
    return fail(
        "nothing in the capture could be compared: expected requests with their replies. Capture "
        "on the old server: tcpdump -i any -w FILE 'udp port 67 or udp port 547'");
}

}  // namespace leasehold
