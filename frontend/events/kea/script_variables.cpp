#include "events/kea/script_variables.h"

#include <algorithm>
#include <iterator>

#include "codec/option_defs6.h"

namespace leasehold {
namespace {

/// In the order of LeaseState.
constexpr std::string_view kScriptStates[] = {"default", "declined", "expired-reclaimed",
                                              "released", "registered"};

}  // namespace

ScriptVariables& ScriptVariables::text(const std::string& name, std::string_view value) {
    std::ranges::remove_copy(value, std::back_inserter(entries_.emplace_back(name + "=")), '\0');
    return *this;
}

ScriptVariables& ScriptVariables::number(const std::string& name, std::int64_t value) {
    return text(name, std::to_string(value));
}

ScriptVariables& ScriptVariables::boolean(const std::string& name, bool value) {
    return text(name, value ? "true" : "false");
}

void ScriptVariables::hardware(const std::string& name, ByteView address,
                               std::optional<std::uint16_t> type) {
    text(name, to_hex(address, ':'));
    text(name + "_TYPE", type ? std::to_string(*type) : "");
}

/// A missing option has no variable.
void ScriptVariables::option(const std::string& name, const std::optional<Bytes>& data) {
    // Linux starts no program with a variable of 128 KiB, and a relay's option could make one.
    constexpr std::size_t kSizeMax = 16'384;
    if (!data || data->size() > kSizeMax) return;
    std::string digits = to_hex(*data);
    for (char& digit : digits) digit = digit >= 'a' ? static_cast<char>(digit - 'a' + 'A') : digit;
    text(name, digits.empty() ? "" : "0x" + digits);
}

ScriptVariables& ScriptVariables::query(unsigned interface_index) {
    if (query_.empty()) return *this;
    const std::string prefix = query_.v4 ? "QUERY4" : "QUERY6";
    text(prefix + "_LOCAL_ADDR", arrival_.destination.text());
    number(prefix + "_LOCAL_PORT", query_.v4 ? kServerPort4 : kServerPort6);
    text(prefix + "_REMOTE_ADDR", arrival_.source.text());
    number(prefix + "_REMOTE_PORT", arrival_.source_port);
    number(prefix + "_IFACE_INDEX", interface_index);
    text(prefix + "_IFACE_NAME", arrival_.interface);
    if (query_.v4) query4(*query_.v4);
    if (query_.v6) query6(*query_.v6);
    return *this;
}

void ScriptVariables::query4(const Packet4& packet) {
    // Kea treats BOOTP as a DHCPREQUEST.
    const auto type = packet.options.u8(option4::kMessageType);
    text("QUERY4_TYPE", name_of(type ? static_cast<MessageType4>(*type) : MessageType4::Request));
    number("QUERY4_TXID", packet.xid);
    number("QUERY4_HOPS", packet.hops);
    number("QUERY4_SECS", packet.secs);
    number("QUERY4_FLAGS", packet.flags);
    text("QUERY4_CIADDR", packet.ciaddr.text());
    text("QUERY4_SIADDR", packet.siaddr.text());
    text("QUERY4_YIADDR", packet.yiaddr.text());
    text("QUERY4_GIADDR", packet.giaddr.text());
    const bool relayed = !packet.giaddr.is_unspecified() && !packet.giaddr.is_broadcast();
    boolean("QUERY4_RELAYED", relayed);
    hardware("QUERY4_HWADDR", packet.hwaddr(), packet.htype);
    // Kea has the frame's addresses if it uses raw sockets. We know them for a client's broadcast.
    if (config_.interfaces.raw_sockets && !relayed && arrival_.destination.is_broadcast()) {
        hardware("QUERY4_LOCAL_HWADDR", Bytes(packet.hlen, 0xff), packet.htype);
        hardware("QUERY4_REMOTE_HWADDR", packet.hwaddr(), packet.htype);
    } else {
        hardware("QUERY4_LOCAL_HWADDR", {}, std::nullopt);
        hardware("QUERY4_REMOTE_HWADDR", {}, std::nullopt);
    }
    if (const Bytes* information = packet.options.find(option4::kRelayAgentInformation)) {
        option("QUERY4_OPTION_82", *information);
        option("QUERY4_OPTION_82_SUB_OPTION_1", query_.relay_option(option4::kCircuitId));
        option("QUERY4_OPTION_82_SUB_OPTION_2", query_.relay_option(option4::kRemoteId));
    }
}

void ScriptVariables::query6(const Packet6& packet) {
    text("QUERY6_TYPE", name_of(packet.type));
    number("QUERY6_TXID", packet.transaction);
    hardware("QUERY6_REMOTE_HWADDR", {}, std::nullopt);
    text("QUERY6_PROTO", "UDP");
    const Bytes* duid = packet.options.find(option6::kClientId);
    text("QUERY6_CLIENT_ID", duid == nullptr ? "" : to_hex(*duid, ':'));
    for (const std::uint16_t code :
         {option6::kInterfaceId, option6::kRemoteId, option6::kSubscriberId}) {
        option("QUERY6_OPTION_" + std::to_string(code), query_.relay_option(code));
    }
}

ScriptVariables& ScriptVariables::lease(const std::string& prefix, const Lease& lease) {
    const bool is_v4 = lease.kind == LeaseKind::V4;
    text(prefix + "_ADDRESS", lease.address.text());
    number(prefix + "_CLTT", begun_at(lease).us / seconds(1).us);
    text(prefix + "_HOSTNAME", lease.hostname);
    std::optional<std::uint16_t> type;
    if (is_v4 || !lease.hwaddr.empty())
        type = hardware_origin(lease, query_, arrival_, config_).type;
    hardware(prefix + "_HWADDR", lease.hwaddr, type);
    const auto state = static_cast<std::size_t>(lease.state);
    text(prefix + "_STATE", state < std::size(kScriptStates) ? kScriptStates[state] : "unknown");
    number(prefix + "_SUBNET_ID", lease.subnet_id);
    number(prefix + "_VALID_LIFETIME", lease.valid_lifetime);
    if (is_v4) return text(prefix + "_CLIENT_ID", to_hex(lease.client_id, ':'));
    text(prefix + "_DUID", lease.client_id.empty() ? "00:00:00" : to_hex(lease.client_id, ':'));
    number(prefix + "_IAID", lease.iaid);
    number(prefix + "_PREFERRED_LIFETIME", lease.preferred_lifetime);
    number(prefix + "_PREFIX_LEN", lease.prefix_length);
    return text(prefix + "_TYPE", lease.kind == LeaseKind::Pd ? "IA_PD" : "IA_NA");
}

ScriptVariables& ScriptVariables::leases(const std::string& prefix, std::span<const Lease> leases) {
    number(prefix + "_SIZE", std::ssize(leases));
    for (std::size_t i = 0; i < leases.size(); ++i) {
        lease(prefix + "_AT" + std::to_string(i), leases[i]);
    }
    return *this;
}

ScriptVariables& ScriptVariables::renewal(const Lease& lease) {
    if (!query_.v4) {
        number("PKT6_IA_IAID", lease.iaid);
        number("PKT6_IA_IA_TYPE", lease.kind == LeaseKind::Pd ? option6::kIaPd : option6::kIaNa);
        // Kea calls the script before it computes these.
        return number("PKT6_IA_IA_T1", 0).number("PKT6_IA_IA_T2", 0);
    }
    const Subnet* subnet = config_.subnet(lease.subnet_id);
    const bool known = subnet != nullptr;  // a reload may have removed it
    number("SUBNET4_ID", lease.subnet_id);
    text("SUBNET4_NAME", known ? subnet->written_text() : "");
    text("SUBNET4_PREFIX", known ? subnet->written_address.text() : "");
    text("SUBNET4_PREFIX_LEN", known ? std::to_string(subnet->prefix.length) : "");
    text("PKT4_CLIENT_ID", known && !subnet->match_client_id ? "" : to_hex(lease.client_id, ':'));
    hardware("PKT4_HWADDR", query_.v4->hwaddr(), query_.v4->htype);
    return *this;
}

}  // namespace leasehold
