#include "domain/v4/stashed_information.h"

#include <algorithm>
#include <ranges>

#include "base/text.h"
#include "domain/hooks/radius_settings.h"
#include "domain/v4/engine4.h"

namespace leasehold {

std::string user_context_with(ByteView information) {
    // Joined, because it runs for each relayed lease: nlohmann takes 0.9 µs instead of 0.05.
    return R"({"ISC":{"relay-agent-info":{"sub-options":"0x)" + to_hex(information) + R"("}}})";
}

std::optional<Bytes> stashed_information(const std::string& user_context) {
    std::size_t at = 0;
    const auto pass = [&](std::string_view part) {
        at = user_context.find(part, at);
        if (at != std::string::npos) at += part.size();
        return at != std::string::npos;
    };
    // Only a key counts, because a client may choose the value of a binding variable.
    do {
        if (!pass(R"("relay-agent-info")")) return std::nullopt;
    } while (!trimmed(std::string_view(user_context).substr(at)).starts_with(':'));
    // Kea before 2.1 had the octets themselves there.
    const std::size_t value = user_context.find_first_not_of(" :", at);
    const bool is_text = value != std::string::npos && user_context[value] == '"';
    if ((!is_text && !pass(R"("sub-options")")) || !pass(R"("0x)")) return std::nullopt;
    const std::size_t end = user_context.find('"', at);
    if (end == std::string::npos || end == at) return std::nullopt;
    const auto bytes = from_hex(user_context.substr(at, end - at));
    return bytes ? std::optional(*bytes) : std::nullopt;
}

bool reads_relay_information(const Expression& expression) {
    return std::ranges::any_of(expression.nodes(), [](const ExpressionNode& node) {
        const bool is_option =
            node.op == ExpressionOp::Option || node.op == ExpressionOp::SubOption;
        return is_option && node.first == option4::kRelayAgentInformation;
    });
}

bool depends_on_relay_information(const Config& config) {
    if (config.family != Family::V4) return false;
    // The configuration does not show what a hook looks at, nor what a hosts database contains.
    if (config.hook != nullptr) return true;
    const auto is_by_port = [](const Reservation& host) {
        return host.identifier.type == IdentifierType::CircuitId;
    };
    if (std::ranges::contains(config.host_identifiers, IdentifierType::CircuitId) &&
        (config.asks_hosts_databases ||
         std::ranges::any_of(config.reservations.all(), is_by_port))) {
        return true;
    }
    const auto reads = [](const std::optional<Expression>& expression) {
        return expression && reads_relay_information(*expression);
    };
    if (config.radius != nullptr && config.radius->decides()) {
        const RadiusAccess& access = config.radius->access;
        if (access.identifier == IdentifierType::CircuitId ||
            std::ranges::any_of(access.attributes, reads, &ConfiguredAttribute::expression)) {
            return true;
        }
    }
    const DdnsTuning& tuning = config.ddns_tuning;
    return reads(config.flex_id) || reads(tuning.hostname) ||
           std::ranges::any_of(std::views::values(tuning.by_subnet), reads) ||
           std::ranges::any_of(config.client_classes, reads, &ClientClass::test) ||
           std::ranges::any_of(config.flexible_options, reads_relay_information,
                               &FlexibleOption::expression) ||
           std::ranges::any_of(config.binding_variables, reads_relay_information,
                               &BindingVariable::expression);
}

const Subnet* subnet_to_recall(const Packet4& packet, MessageType4 type, const Config& config) {
    const bool speaks_past_relays = type == MessageType4::Request || type == MessageType4::Release;
    if (!config.stash_agent_options || !speaks_past_relays || packet.ciaddr.is_unspecified() ||
        !packet.giaddr.is_unspecified() ||
        packet.options.contains(option4::kRelayAgentInformation)) {
        return nullptr;
    }
    // Whatever the classes say, which may be others with option 82.
    return config.subnet_of(packet.ciaddr);
}

Request4 recalled(const Request4& request, const Facts& facts,
                  const ServerIdentifiers& identifiers) {
    Request4 as_it_came = request;
    as_it_came.recalls_from = nullptr;
    const Ip& address = request.packet.ciaddr;
    const auto own = std::ranges::find(facts.mine, address, &Lease::address);
    const Lease* row = own == facts.mine.end() ? facts.at(address) : &*own;
    // Who the client is may itself depend on option 82 (replace-client-id of flex_id).
    const bool is_its =
        row != nullptr && (own != facts.mine.end() ||
                           (!row->hwaddr.empty() && equal(row->hwaddr, request.packet.hwaddr())));
    if (!is_its) return as_it_came;
    auto information = stashed_information(row->user_context);
    if (!information) return as_it_came;
    Packet4 packet = request.packet;
    packet.options.set(option4::kRelayAgentInformation, std::move(*information));
    auto again = read_request4(std::move(packet), request.arrival, *request.config, identifiers,
                               /*recalled=*/true, /*leased_in=*/nullptr, request.verdict);
    return again ? std::move(*again) : as_it_came;
}

}  // namespace leasehold
