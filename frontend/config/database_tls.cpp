#include "config/database_tls.h"

#include <string>
#include <utility>

#include "config/document/value.h"

namespace leasehold {
namespace {

/// In the order of SslMode.
constexpr std::string_view kSslModeNames[] = {"disable", "prefer", "require", "verify-ca",
                                              "verify-full"};

}  // namespace

std::optional<SslMode> ssl_mode_of(std::string_view word) {
    for (std::size_t i = 0; i < std::size(kSslModeNames); ++i) {
        if (equal_ignoring_case(word, kSslModeNames[i])) return static_cast<SslMode>(i);
    }
    return std::nullopt;
}

std::string_view name_of(SslMode mode) { return kSslModeNames[std::to_underlying(mode)]; }

std::optional<TlsConflict> find_tls_conflict(const DatabaseTls& tls) {
    if (tls.mode == SslMode::Disable) {
        const std::pair<const char*, const std::string*> given[] = {
            {"trust-anchor", &tls.trust_anchor},
            {"cert-file", &tls.cert_file},
            {"key-file", &tls.key_file},
            {"cipher-list", &tls.cipher_list}};
        for (const auto& [key, value] : given) {
            if (value->empty()) continue;
            return TlsConflict{key, "has no use with 'ssl-mode: disable': remove one of them"};
        }
    }
    if (tls.mode >= SslMode::VerifyCa && tls.trust_anchor.empty()) {
        return TlsConflict{"ssl-mode", "needs 'trust-anchor', the file of the CA to verify by"};
    }
    if (tls.cert_file.empty() != tls.key_file.empty()) {
        return TlsConflict{tls.cert_file.empty() ? "key-file" : "cert-file",
                           "'cert-file' and 'key-file' go together: give both"};
    }
    return std::nullopt;
}

std::optional<SslMode> DatabaseTls::effective_mode() const {
    if (mode) return mode;
    const bool given = !trust_anchor.empty() || !cert_file.empty() || !cipher_list.empty();
    if (!given) return std::nullopt;
    return trust_anchor.empty() ? SslMode::Require : SslMode::VerifyCa;
}

}  // namespace leasehold
