#include "server/control/control_tls.h"

#include <sys/stat.h>

#include <string_view>

#include "domain/settings/process_settings.h"
#include "server/control/control_keys.h"

namespace leasehold {

namespace {

namespace asio = boost::asio;
using asio::ssl::context;

/// Without this, OpenSSL asks on the terminal for the passphrase of a key, and waits.
void ask_for_no_passphrase(context& tls) {
    SSL_CTX_set_default_passwd_cb(tls.native_handle(), [](char*, int, int, void*) { return -1; });
}

/// Checks that the key matches the certificate. By default, OpenSSL compares them only if they use
/// the same algorithm.
Result<void> check_key(const ControlSocketConfig& socket) {
    context tls(context::tls_server);
    ask_for_no_passphrase(tls);
    boost::system::error_code unreadable;
    // Load the key first. OpenSSL then accepts a mismatched certificate, and drops the key.
    tls.use_private_key_file(socket.key_file, context::pem, unreadable);
    if (!unreadable) tls.use_certificate_chain_file(socket.cert_file, unreadable);
    const bool matches = unreadable || SSL_CTX_check_private_key(tls.native_handle()) == 1;
    ERR_clear_error();
    if (matches) return {};
    return fail("cannot use key-file " + socket.key_file + ": it does not match cert-file " +
                socket.cert_file + ": give the key that this certificate was issued for");
}

}  // namespace

Result<void> check_control_keys(const ProcessSettings& process) {
    for (const ControlSocketConfig& socket : process.control_sockets) {
        if (socket.type != ControlSocketConfig::Type::Https) continue;
        if (auto matches = check_key(socket); !matches) return matches;
    }
    return {};
}

Result<std::shared_ptr<context>> control_tls(const ControlSocketConfig& socket) {
    if (const auto matches = check_key(socket); !matches) {
        return fail("control-sockets: " + matches.error().message);
    }
    auto made = std::make_shared<context>(context::tls_server);
    ask_for_no_passphrase(*made);
    boost::system::error_code error;
    const auto wrong = [&](const std::string& what, const std::string& file) {
        return fail("control-sockets: cannot use " + what + " " + file + ": " + error.message());
    };
    made->set_options(context::default_workarounds | context::no_tlsv1 | context::no_tlsv1_1,
                      error);
    struct stat found{};
    const std::string& anchor = socket.trust_anchor;
    const bool folder = stat(anchor.c_str(), &found) == 0 && S_ISDIR(found.st_mode);
    folder ? made->add_verify_path(anchor, error) : made->load_verify_file(anchor, error);
    if (error) return wrong("trust-anchor", anchor);
    made->use_certificate_chain_file(socket.cert_file, error);
    if (error) return wrong("cert-file", socket.cert_file);
    made->use_private_key_file(socket.key_file, context::pem, error);
    if (error) return wrong("key-file", socket.key_file);
    made->set_verify_mode(socket.cert_required
                              ? asio::ssl::verify_peer | asio::ssl::verify_fail_if_no_peer_cert
                              : asio::ssl::verify_none,
                          error);
    if (error) return wrong("trust-anchor", anchor);
    // With client certificates, OpenSSL resumes sessions only if they have an id context. Sessions
    // do not survive a reload, which creates a new TLS context with its own keys.
    constexpr std::string_view kSessions = "leasehold control";
    SSL_CTX_set_session_id_context(made->native_handle(),
                                   reinterpret_cast<const unsigned char*>(kSessions.data()),
                                   kSessions.size());
    return made;
}

}  // namespace leasehold
