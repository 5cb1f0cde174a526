#include "control/caller.h"

#include <algorithm>

#include "codec/radius/radius_message.h"
#include "config/document/secrets.h"
#include "config/keywords/keywords.h"
#include "config/subscribers/webhook.h"

namespace leasehold {
namespace {

/// A switch, and a list or map without entries, tell no secret.
bool can_be_secret(const Json& value) { return !value.is_boolean() && !value.empty(); }

/// `parts` point into the text, in their order.
void hide_parts(std::string& text, const std::vector<std::string_view>& parts) {
    std::string hidden;
    std::size_t done = 0;
    for (const std::string_view password : parts) {
        const auto at = static_cast<std::size_t>(password.data() - text.data());
        hidden.append(text, done, at - done).append(kHiddenSecret);
        done = at + password.size();
    }
    if (done > 0) text = hidden + text.substr(done);
}

void hide_within_text(std::string& text) { hide_parts(text, secrets_in_value(text)); }

enum class Within : std::uint8_t {
    Answer,
    UserContext,    ///< of an answer; URLs elsewhere are for DHCP clients, and no secret
    Log,            ///< the arguments of a command
    LoggedSection,  ///< Dhcp4, Dhcp6, DhcpDdns or Control-agent among them
};

Within behind(const std::string& key, Within outer) {
    // Kea shows a comment as part of the user-context, and here it may also stand beside it.
    if (outer == Within::Answer && (key == "user-context" || key == "comment"))
        return Within::UserContext;
    const bool is_section =
        key == "Dhcp4" || key == "Dhcp6" || key == "DhcpDdns" || key == "Control-agent";
    return outer == Within::Log && is_section ? Within::LoggedSection : outer;
}

/// A webhook's headers, and the path and query of its URL, often carry a token.
void hide_in_subscribers(Json& json) {
    for (const auto& [key, value] : json.items()) {
        if (value.is_structured()) {
            hide_in_subscribers(value);
        } else if (key == "value") {
            value = kHiddenSecret;
        } else if (key == "url" && value.is_string()) {
            auto& url = value.get_ref<std::string&>();
            hide_within_text(url);
            hide_parts(url, tokens_in_path(url));
            const std::size_t query = url.find('?');
            if (query != std::string::npos) url.replace(query + 1, url.size(), kHiddenSecret);
        }
    }
}

/// Among the attributes of RADIUS, a password is known only by its name or number.
void hide_in_attributes(Json& attributes) {
    if (!attributes.is_array()) return;
    for (Json& attribute : attributes) {
        if (!attribute.is_object()) continue;
        const Json name = attribute.value("name", Json()), type = attribute.value("type", Json());
        const bool is_password = type == radius::kUserPassword || type == radius::kChapPassword ||
                                 (name.is_string() && names_secret(name.get<std::string>()));
        const Json blank = "";
        for (const char* key : {"data", "raw", "expr"}) {
            if (is_password && attribute.contains(key) && attribute[key] != blank) {
                attribute[key] = kHiddenSecret;
            }
        }
    }
}

void hide(Json& json, Within where) {
    if (json.is_string() && where != Within::Answer) {
        hide_within_text(json.get_ref<std::string&>());
    } else if (json.is_array()) {
        for (Json& item : json) hide(item, where);
    } else if (json.is_object()) {
        for (auto& [key, value] : json.get_ref<Json::object_t&>()) {
            if (key == "event-subscribers") hide_in_subscribers(value);
            if (key == "attributes" && where != Within::UserContext) hide_in_attributes(value);
            const bool is_unknown = where == Within::LoggedSection && !is_any_keyword(key);
            if (can_be_secret(value) && (is_unknown || names_secret(key))) {
                value = kHiddenSecret;
            } else {
                hide(value, behind(key, where));
            }
        }
    }
}

/// Programs get no environment, so people give them passwords as arguments, in any syntax.
void hide_program_arguments(Json& json, bool is_program = false) {
    if (json.is_array()) {
        for (Json& item : json) hide_program_arguments(item, is_program);
    } else if (json.is_object()) {
        for (auto& [key, value] : json.get_ref<Json::object_t&>()) {
            if (is_program && key == "arguments") {
                for (Json& argument : value) argument = kHiddenSecret;
            } else {
                hide_program_arguments(value, key == "event-subscribers" || key == "packet-hook");
            }
        }
    }
}

}  // namespace

std::string_view name_of(AuthMethod method) {
    constexpr std::string_view kMethods[] = {"none",    "unix-socket", "certificate", "password",
                                             "session", "token",       "sign-on"};
    return kMethods[static_cast<std::size_t>(method)];
}

AuditEntry audit_entry_of(const Caller& caller, std::string_view action) {
    return {.user = caller.user,
            .authenticated_by = std::string(name_of(caller.method)),
            .token = caller.token,
            .address = caller.address,
            .action = std::string(action)};
}

Json without_secrets(Json json) {
    hide(json, Within::Answer);
    hide_program_arguments(json);
    return json;
}

Json without_secrets_for_hash(Json json) {
    hide(json, Within::Answer);
    return json;
}

Json without_likely_secrets(Json json) {
    hide(json, Within::Log);
    hide_program_arguments(json);
    return json;
}

bool has_hidden_secrets(const Json& json) {
    if (json.is_string()) {
        const auto& text = json.get_ref<const std::string&>();
        // A URL is cut off at its password if that looks like the start of another secret.
        if (text.find("://") != text.npos && text.ends_with(":" + std::string(kHiddenSecret)))
            return true;
        const auto passwords = secrets_in_value(text);
        return std::ranges::any_of(passwords,
                                   [](auto one) { return one.starts_with(kHiddenSecret); });
    }
    return json.is_structured() && std::ranges::any_of(json.items(), [&](const auto& item) {
               return has_hidden_secrets(item.value()) ||
                      (json.is_object() && item.value() == kHiddenSecret &&
                       names_secret(item.key()));
           });
}

}  // namespace leasehold
