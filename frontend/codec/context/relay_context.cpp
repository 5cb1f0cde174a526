#include "codec/context/relay_context.h"

#include <nlohmann/json.hpp>

#include "base/bytes.h"

namespace leasehold {
namespace {

/// `context` after `change` has edited its map "ISC".
template <class Change>
std::string with_own_part_changed(const std::string& context, const Change& change) {
    using nlohmann::json;
    // Copying, comparing and printing JSON are recursive.
    constexpr int kDepthMax = 200;
    bool is_too_deep = false;
    const auto watch_depth = [&](int depth, json::parse_event_t, json&) {
        is_too_deep = is_too_deep || depth > kDepthMax;
        return !is_too_deep;
    };
    json all =
        json::parse(context.empty() ? "{}" : context, watch_depth, /*allow_exceptions=*/false);
    if (is_too_deep || !all.is_object()) return context;
    const auto found = all.find("ISC");
    const bool has_map = found != all.end() && found->is_object();
    const json before = has_map ? *found : json::object();
    json own = before;
    change(own);
    if (own == before) return context;
    if (own.empty()) {
        all.erase("ISC");
    } else {
        all["ISC"] = std::move(own);
    }
    return all.empty() ? std::string() : all.dump();
}

std::string bytes_as_utf8(const std::string& bytes) {
    if (is_storable_text(bytes)) return bytes;
    std::string text;
    for (const std::uint8_t byte : as_bytes(bytes)) {
        if (byte >= 0x80) text += static_cast<char>(0xc0 | byte >> 6);
        text += static_cast<char>(byte >= 0x80 ? byte & 0xbf : byte);
    }
    return text;
}

}  // namespace

std::string with_relay_information(const std::string& context, const std::string& relayed) {
    if (context.empty() || context == relayed) return relayed;
    if (relayed.empty() && context.find(R"("relay-)") == std::string::npos) return context;
    return with_own_part_changed(context, [&](nlohmann::json& own) {
        own.erase("relay-agent-info");
        own.erase("relay-info");
        const auto news = nlohmann::json::parse(relayed, nullptr, /*allow_exceptions=*/false);
        if (news.contains("ISC")) own.update(news["ISC"]);
    });
}

std::string with_binding_values(const std::string& context, const BindingValues& values) {
    return with_own_part_changed(context, [&](nlohmann::json& own) {
        nlohmann::json& stored = own["binding-variables"] = nlohmann::json::object();
        for (const auto& [name, value] : values) stored[bytes_as_utf8(name)] = bytes_as_utf8(value);
    });
}

std::string with_session(const std::string& context,
                         const std::optional<AccountingSession>& session) {
    return with_own_part_changed(context, [&](nlohmann::json& own) {
        own.erase("radius");
        if (!session) return;
        own["radius"]["session-id"] = session->id;
        if (!session->echo.empty()) own["radius"]["class"] = to_hex(session->echo);
    });
}

std::optional<AccountingSession> session_in(const std::string& context) {
    constexpr std::size_t kAttributeSizeMax = 253;
    if (context.empty()) return std::nullopt;
    AccountingSession session;
    with_own_part_changed(context, [&](const nlohmann::json& own) {
        const auto text_at = [&](const char* key) -> std::string {
            const bool has_it = own.contains("radius") && own["radius"].contains(key) &&
                                own["radius"][key].is_string();
            return has_it ? own["radius"][key].get<std::string>() : "";
        };
        session = {text_at("session-id"), from_hex(text_at("class")).value_or(Bytes())};
    });
    if (session.echo.size() > kAttributeSizeMax) session.echo.clear();
    if (session.id.empty() || session.id.size() > kAttributeSizeMax) return std::nullopt;
    return session;
}

}  // namespace leasehold
