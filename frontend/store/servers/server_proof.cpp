#include "store/servers/server_proof.h"

#include "base/loopback.h"

namespace leasehold {

bool needs_server_proof(const DatabaseConfig& database, const ConnectTarget& target) {
    if (database.tls.mode || !database.tls.trust_anchor.empty()) return false;
    if (target.host.name.starts_with('/')) return false;
    return !is_loopback_host(target.address.empty() ? target.host.name : target.address);
}

std::string server_proof_advice(const DatabaseConfig& database, MissingProof missing) {
    const std::string& prefix = database.option_prefix;
    const std::string anchor = prefix.empty() ? "'trust-anchor'" : prefix + "trust-anchor";
    std::string remedy = "Name its CA in " + anchor;
    std::string mode = "require";
    if (missing == MissingProof::Encryption) {
        remedy = "Turn on TLS at the server";
        mode = database.tls.effective_mode() ? "prefer" : "disable";  // see find_tls_conflict()
    }
    return "; a server on another host must encrypt and prove its identity before it gets the "
           "password. " +
           remedy + " (docs/operate/database.md). Or, if you trust the network, add " +
           (prefix.empty() ? "the line 'ssl-mode: " + mode +
                                 "' to this database's settings (in a URL: ?ssl-mode=" + mode + ")"
                           : prefix + "ssl-mode " + mode);
}

}  // namespace leasehold
