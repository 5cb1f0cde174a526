#include "server/dns/login_gate.h"

#include <sys/stat.h>

#include "server/runtime/clock.h"

namespace leasehold {

std::string keytab_version_of(const GssPeers& peers) {
    struct stat file{};
    if (stat(kerberos_file_of(peers.keytab).c_str(), &file) != 0) return "";
    return std::to_string(file.st_ino) + " " + std::to_string(file.st_ctim.tv_sec) + " " +
           std::to_string(file.st_ctim.tv_nsec);
}

Result<void> LoginGate::pass(const GssServer& server, const std::function<Result<void>()>& log_in) {
    std::shared_ptr<Account> account;
    {
        const std::scoped_lock lock(mutex_);
        auto& entry = accounts_[server.peers.client_principal + "\n" + server.peers.keytab];
        if (!entry) entry = std::make_shared<Account>();
        account = entry;
    }
    const std::scoped_lock lock(account->mutex);
    const MonotonicTime now = monotonic_now();
    const std::string version = keytab_version_of(server.peers);
    if (now < account->refused_until && version == account->keytab_version) {
        return std::unexpected(account->refusal);
    }
    auto done = log_in();
    if (!done && done.error().kind == Error::Kind::Refused) {
        account->refusal = done.error();
        account->keytab_version = version;
        account->refused_until = now + server.timing.retry_interval;
    }
    return done;
}

void LoginGate::forget() {
    const std::scoped_lock lock(mutex_);
    accounts_.clear();
}

}  // namespace leasehold
