#include "config/process/sign_on.h"

#include <algorithm>

#include "base/loopback.h"
#include "base/text.h"
#include "config/document/secret_text.h"
#include "config/subscribers/webhook.h"

namespace leasehold {
namespace {

constexpr std::size_t kSignOnGroupsMax = 200;

std::vector<std::string> texts_in(const Section& section, std::string_view key) {
    std::vector<std::string> texts;
    for (const Section::Item& item : section.texts(key)) texts.push_back(item.text);
    return texts;
}

std::string required_text(const Section& section, std::string_view key, const std::string& what) {
    std::string text = section.text(key).value_or("");
    if (text.empty()) section.error(key, "expected " + what + " in '" + std::string(key) + "'");
    return text;
}

void read_issuer(const Section& section, SignOnSettings& settings) {
    settings.issuer = required_text(section, "issuer", "the provider's URL");
    if (settings.issuer.empty()) return;
    const auto url = parse_provider_url(settings.issuer);
    if (!url) return section.error("issuer", url.error().message);
    // OpenID Connect Discovery 1.0 §3 and §4.
    if (url->target.find('?') != std::string::npos ||
        url->target.find("/.well-known/") != std::string::npos) {
        section.error("issuer", "expected the provider's URL without a query or /.well-known/…");
    }
    settings.name = section.text("name").value_or(url->host);
    settings.metadata_url = section.text("metadata-url").value_or("");
    const auto metadata = parse_provider_url(settings.metadata_url);
    if (section.has("metadata-url") && !metadata)
        section.error("metadata-url", metadata.error().message);
}

std::string read_client_secret(const Section& section, const ReadFile& read_file) {
    const auto path = section.text("client-secret-file");
    if (!path) return section.text("client-secret").value_or("");
    if (section.has("client-secret")) {
        section.error("client-secret-file", "'client-secret' gives the secret already: keep one");
    }
    const auto secret = read_secret(*path, read_file);
    if (!secret) {
        section.error("client-secret-file", secret.error().message);
        return "";
    }
    if (!secret->doubt.empty()) section.note("client-secret-file", secret->doubt);
    const std::string_view text = trimmed(secret->text);
    if (text.empty()) section.error("client-secret-file", *path + ": the file is empty");
    return std::string(text);
}

std::vector<std::string> read_redirect_urls(const Section& section) {
    const auto items = section.texts("redirect-urls");
    if (items.empty()) {
        section.error("redirect-urls",
                      "expected the web page's URL in 'redirect-urls', such as "
                      "[https://dhcp.example/]");
    }
    for (const Section::Item& item : items) {
        const auto url = parse_http_url(item.text);
        if (url && !parse_provider_url(item.text)) {
            section.problems().warn(
                item.origin, item.path,
                "codes and sessions will cross the network unencrypted: use https");
        }
        if (url && url->target.ends_with('/') && url->target.find('?') == std::string::npos)
            continue;
        section.problems().error(
            item.origin, item.path,
            url ? "expected the URL of the web page itself, which ends with '/'"
                : url.error().message);
    }
    return texts_in(section, "redirect-urls");
}

std::vector<std::string> read_sign_on_scopes(const Section& section) {
    std::vector<std::string> scopes;
    if (section.has("scopes")) scopes.emplace_back("openid");
    for (const std::string& text : texts_in(section, "scopes")) {
        for (const std::string_view scope : split(text, ' ')) {
            if (!scope.empty() && std::ranges::count(scopes, scope) == 0)
                scopes.emplace_back(scope);
        }
    }
    return scopes;
}

SignOnGroup read_sign_on_group(const Section& entry) {
    SignOnGroup group{required_text(entry, "name", "the name of a group")};
    const std::string role =
        lower_case(required_text(entry, "role", "read-only, operator or admin"));
    for (const Role each : {Role::Operator, Role::Admin}) {
        if (role == name_of(each)) group.role = each;
    }
    if (!entry.has("subnets") && !entry.has("shared-networks")) return group;
    const auto limit =
        subnet_limit_of(texts_in(entry, "subnets"), texts_in(entry, "shared-networks"));
    if (!limit) entry.error("", limit.error().message);
    if (group.role == Role::Admin) {
        entry.error("role", "an admin cannot be limited to subnets: use operator");
    }
    group.limit = limit.value_or(SubnetLimit{});
    return group;
}

}  // namespace

Result<HttpUrl> parse_provider_url(std::string_view text) {
    auto url = parse_http_url(text);
    if (!url || url->https || is_loopback_host(url->host)) return url;
    return fail("expected a URL that begins with https://; http:// is only for loopback");
}

SignOnSettings read_sign_on(const Section& section, const ReadFile& read_file) {
    SignOnSettings settings;
    read_issuer(section, settings);
    settings.client_id = required_text(section, "client-id", "the id that the provider has given");
    settings.client_secret = read_client_secret(section, read_file);
    const std::string method = lower_case(section.text("client-authentication").value_or("auto"));
    if (method != "auto") settings.sends_secret_in_form = method == "post";
    settings.redirect_urls = read_redirect_urls(section);
    settings.scopes = read_sign_on_scopes(section);
    settings.user_claim = section.text("user-claim").value_or("");
    settings.groups_claim = section.text("groups-claim").value_or(settings.groups_claim);
    for (const Section& entry : section.list("groups"))
        settings.groups.push_back(read_sign_on_group(entry));
    if (settings.groups.empty() || settings.groups.size() > kSignOnGroupsMax) {
        section.error("groups", "expected 1 to " + std::to_string(kSignOnGroupsMax) +
                                    " 'groups', each with its 'name' and 'role'");
    }
    settings.authorities = read_trust_anchor(section, read_file);
    settings.proxy = read_http_proxy(section);
    return settings;
}

}  // namespace leasehold
