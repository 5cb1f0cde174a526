#include "control/http/credentials.h"

#include "base/text.h"
#include "codec/base64.h"

namespace leasehold {
namespace {

bool same(std::string_view left, std::string_view right) {
    // The time depends only on the length that the sender chose, which reveals nothing.
    unsigned difference = left.size() == right.size() ? 0 : 1;
    for (std::size_t i = 0; i < left.size(); ++i) {
        const char other = right.empty() ? '\0' : right[i % right.size()];
        difference |= static_cast<unsigned char>(left[i] ^ other);
    }
    return difference == 0;
}

}  // namespace

Credentials::Credentials(const std::vector<ControlClient>& clients, Role everybody)
    : everybody_(everybody) {
    for (const ControlClient& client : clients) {
        known_.push_back(
            {{client.user, client.role}, to_base64(as_bytes(client.user + ":" + client.password))});
    }
}

std::optional<Credentials::User> Credentials::admit(std::string_view authorization) const {
    if (known_.empty()) return User{"", everybody_};
    constexpr std::string_view kScheme = "basic ";
    if (lower_case(authorization.substr(0, kScheme.size())) != kScheme) return std::nullopt;
    const std::string_view given = trimmed(authorization.substr(kScheme.size()));
    std::optional<User> user;
    for (const Known& known : known_) {
        if (same(given, known.expected)) user = known.user;
    }
    return user;
}

}  // namespace leasehold
