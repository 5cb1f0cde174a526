#include "events/hooks/question.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "codec/client_fqdn.h"
#include "codec/option_defs6.h"
#include "codec/option_value.h"
#include "domain/clients/hosts.h"
#include "domain/expression/options.h"
#include "domain/v4/engine4_rules.h"

namespace leasehold {
namespace {

/// Longer values are cut, so that a client cannot make its question fail.
constexpr std::size_t kFieldSizeMax = 255, kWantedOptionSizeMax = 1024;

/// Appends fields to a question, and leaves out those that are empty. It runs for each packet, and
/// nlohmann takes ten times as long (3.7 µs instead of 0.3).
class QuestionWriter {
  public:
    QuestionWriter(Family family, std::string_view type) {
        constexpr std::size_t kUsualSize = 320;
        out_.reserve(kUsualSize);
        out_ = family == Family::V4 ? R"("family":4)" : R"("family":6)";
        text("type", type);
    }

    void begin_subject() { subject_start_ = out_.size(); }
    HookQuestion take() { return {std::move(out_), subject_start_}; }

    void text(std::string_view name, std::string_view value) {
        if (value.empty()) return;
        key(name);
        quote(value);
    }
    void hex(std::string_view name, ByteView value) {
        text_as_is(name, to_hex(value.first(std::min(value.size(), kFieldSizeMax)), ':'));
    }
    void hex(std::string_view name, const Bytes* value) {
        if (value != nullptr) hex(name, *value);
    }
    void address(std::string_view name, const Ip& value) {
        if (!value.is_unspecified()) text_as_is(name, value.text());
    }
    template <class Texts>
    void list(std::string_view name, const Texts& texts) {
        if (texts.empty()) return;
        key(name);
        char separator = '[';
        for (const std::string& one : texts) {
            out_ += std::exchange(separator, ',');
            quote(one);
        }
        out_ += ']';
    }
    template <class Request>
    void identifier(const Request& request, IdentifierType type) {
        if (const auto value = identifier_of(request, type)) hex(name_of(type), *value);
    }
    void link(const Request& request, const Subnet* subnet) {
        text("interface", request.arrival.interface);
        if (subnet != nullptr) {
            key("subnet-id");
            out_ += std::to_string(subnet->id);
            text_as_is("subnet", subnet->prefix.text());
        }
        list("classes", request.classes);
    }
    /// `find` returns the data of an option, or nullptr.
    template <class Find>
    void options(std::span<const std::uint16_t> codes, const Find& find) {
        if (codes.empty()) return;
        key("options");
        out_ += '{';
        for (const std::uint16_t code : codes) {
            const Bytes* data = find(code);
            if (data == nullptr) continue;
            if (out_.back() != '{') out_ += ',';
            const std::size_t size = std::min(data->size(), kWantedOptionSizeMax);
            out_ += '"' + std::to_string(code) + "\":\"" + to_hex({data->data(), size}) + '"';
        }
        out_ += '}';
    }

  private:
    void key(std::string_view name) { out_.append(",\"").append(name).append("\":"); }
    void text_as_is(std::string_view name, const std::string& value) {
        if (value.empty()) return;
        key(name);
        out_.append(1, '"').append(value).append(1, '"');
    }
    /// Control characters and bytes that are not UTF-8 become text such as \xff.
    void quote(std::string_view value) {
        value = value.substr(0, kFieldSizeMax);
        const auto is_plain = [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; };
        if (std::ranges::all_of(value, is_plain)) {
            out_.append(1, '"').append(value).append(1, '"');
        } else {
            out_ += json_text(printable(value));
        }
    }

    std::string out_;
    std::size_t subject_start_ = 0;
};

std::string text_in_option(const Bytes* option) {
    return option == nullptr ? "" : to_string(without_final_nuls(*option));
}

std::string_view type_for_hook(const Request4& request) {
    if (request.bootp) return "bootp";
    if (request.type == MessageType4::Discover) return "discover";
    return request.type == MessageType4::Request ? "request" : "inform";
}

std::string type_for_hook(const Request6& request) {
    std::string type = lower_case(name_of(request.packet.type));
    std::ranges::replace(type, '_', '-');
    return type;
}

/// RFC 4702 §3.1: option 81 takes precedence over option 12.
std::string hostname_for_hook(const OptionMap& options) {
    if (const Bytes* option = options.find(option4::kClientFqdn)) {
        if (auto fqdn = read_client_fqdn(*option)) return std::move(fqdn->name);
    }
    return text_in_option(options.find(option4::kHostName));
}

void write_agent_information(const OptionMap& options, QuestionWriter& out) {
    const Bytes* information = options.find(option4::kRelayAgentInformation);
    if (information == nullptr) return;
    const std::vector<SubOption> all = sub_options(*information);
    const auto find = [&](std::uint8_t code) {
        const auto found = std::ranges::find(all, code, &SubOption::code);
        return found == all.end() ? nullptr : &found->data;
    };
    out.hex("circuit-id", find(option4::kCircuitId));
    out.hex("remote-id", find(option4::kRemoteId));
}

/// RFC 9915 §21.16: the first text behind the enterprise number.
std::string vendor_class_for_hook(const Packet6& packet) {
    const Bytes* option = packet.options.find(option6::kVendorClass);
    if (option == nullptr) return "";
    Reader reader(*option);
    reader.skip(sizeof(std::uint32_t));
    return to_string(reader.bytes(reader.u16()));
}

/// The option of the relay nearest to the client that has it.
const Bytes* option_of_relays(const Packet6& packet, std::uint16_t code) {
    for (std::size_t i = packet.relays.size(); i-- > 0;) {
        if (const Bytes* found = packet.relays[i].options.find(code)) return found;
    }
    return nullptr;
}

Ip link_of_relays(const Packet6& packet) {
    for (std::size_t i = packet.relays.size(); i-- > 0;) {
        if (!packet.relays[i].link.is_unspecified()) return packet.relays[i].link;
    }
    return {};
}

void write_requested(const Request6& request, QuestionWriter& out) {
    std::vector<std::string> addresses, prefixes;
    for (const Ia& ia : request.ias) {
        for (const IaAddress& named : ia.addresses) {
            if (named.address.is_unspecified()) continue;
            if (ia.kind == Ia::Kind::Pd) {
                prefixes.push_back(Prefix{named.address, named.length}.text());
            } else {
                addresses.push_back(named.address.text());
            }
        }
    }
    out.list("requested-addresses", addresses);
    out.list("requested-prefixes", prefixes);
}

}  // namespace

std::string HookQuestion::client() const {
    // The subject begins with: ,"name":"value"
    std::string_view first = subject().substr(1);
    first = first.substr(0, first.find(','));
    std::string named(first);
    std::erase(named, '"');
    if (const std::size_t colon = named.find(':'); colon != std::string::npos) named[colon] = '=';
    return named;
}

void HookQuestion::write_line(std::uint64_t id, std::string& out) const {
    out.append(R"({"id":)").append(std::to_string(id)).append(1, ',').append(text).append("}\n");
}

std::string hook_greeting(Family family, std::string_view frontend) {
    // Joined, so that the name is escaped like the texts of the questions.
    return R"({"version":)" + std::to_string(kHookVersion) + R"(,"family":)" +
           (family == Family::V4 ? "4" : "6") + R"(,"frontend":)" + json_text(printable(frontend)) +
           "}\n";
}

HookQuestion question_about(const Request4& request, const Subnet* subnet,
                            std::span<const std::uint16_t> options) {
    const Packet4& packet = request.packet;
    QuestionWriter out(Family::V4, type_for_hook(request));
    out.address("requested-address", named_address(request).value_or(packet.ciaddr));
    out.begin_subject();
    for (const IdentifierType type : {IdentifierType::HwAddress, IdentifierType::ClientId,
                                      IdentifierType::Duid, IdentifierType::FlexId}) {
        out.identifier(request, type);
    }
    out.text("hostname", hostname_for_hook(packet.options));
    out.text("vendor-class", text_in_option(packet.options.find(option4::kVendorClass)));
    out.address("relay", packet.giaddr);
    write_agent_information(packet.options, out);
    out.link(request, subnet);
    out.options(options, [&](std::uint16_t code) { return packet.options.find(code); });
    return out.take();
}

HookQuestion question_about(const Request6& request, const Subnet* subnet,
                            std::span<const std::uint16_t> options) {
    const Packet6& packet = request.packet;
    QuestionWriter out(Family::V6, type_for_hook(request));
    write_requested(request, out);
    out.begin_subject();
    out.hex("duid", packet.options.find(option6::kClientId));
    out.identifier(request, IdentifierType::HwAddress);
    out.identifier(request, IdentifierType::FlexId);
    if (const Bytes* option = packet.options.find(option6::kClientFqdn)) {
        if (const auto fqdn = read_client_fqdn6(*option)) out.text("hostname", fqdn->name);
    }
    out.text("vendor-class", vendor_class_for_hook(packet));
    out.address("relay", link_of_relays(packet));
    out.hex("interface-id", option_of_relays(packet, option6::kInterfaceId));
    out.hex("remote-id", option_of_relays(packet, option6::kRemoteId));
    out.link(request, subnet);
    // Relays come first, so that a client cannot forge one of their options.
    out.options(options, [&](std::uint16_t code) {
        const Bytes* of_relay = option_of_relays(packet, code);
        return of_relay != nullptr ? of_relay : packet.options.find(code);
    });
    return out.take();
}

}  // namespace leasehold
