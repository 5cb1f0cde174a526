#include "codec/context/relay_context.h"

#include <nlohmann/json.hpp>

namespace leasehold {

std::string with_relay_information(const std::string& context, const std::string& relayed) {
    using nlohmann::json;
    if (context.empty() || context == relayed) return relayed;
    if (relayed.empty() && context.find(R"("relay-)") == std::string::npos) return context;
    // Copying, comparing and printing JSON are recursive.
    constexpr int kDepthMax = 200;
    bool is_too_deep = false;
    const auto watch_depth = [&](int depth, json::parse_event_t, json&) {
        is_too_deep = is_too_deep || depth > kDepthMax;
        return !is_too_deep;
    };
    json all = json::parse(context, watch_depth, /*allow_exceptions=*/false);
    if (is_too_deep || !all.is_object()) return context;
    const auto found = all.find("ISC");
    const bool has_map = found != all.end() && found->is_object();
    const json before = has_map ? *found : json::object();
    json own = before;
    own.erase("relay-agent-info");
    own.erase("relay-info");
    const json news = json::parse(relayed, nullptr, /*allow_exceptions=*/false);
    if (news.contains("ISC")) own.update(news["ISC"]);
    if (own == before) return context;
    if (own.empty()) {
        all.erase("ISC");
    } else {
        all["ISC"] = std::move(own);
    }
    return all.empty() ? std::string() : all.dump();
}

}  // namespace leasehold
