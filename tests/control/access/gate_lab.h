#pragma once
// Gatekeepers over one SQLite database, in virtual time. The test's thread does their slow work.

#include "codec/base64.h"
#include "control/access/gatekeeper.h"
#include "store/open/sql_stores.h"
#include "tests/store/bed.h"

namespace leasehold::test {

inline std::string basic_header(const std::string& user, const std::string& password) {
    return "Basic " + to_base64(as_bytes(user + ":" + password));
}

class GateLab : public ::testing::Test {
  public:
    static constexpr auto kPassword = "plum tree at dawn";

    GateLab() {
        socket.accounts = true;
        socket.clients = {{"ops", "1234", Role::Operator}};
        EXPECT_EQ(store().add_account("kim", Role::Admin, hash_password(kPassword).value()), true);
    }

    AccountStore& store() const { return *(is_away ? absent : stores).accounts; }
    Account kim() const { return store().find("kim").value().value(); }

    void work(Gatekeeper& gate) {
        if (gate.cache().has_work()) {
            gate.cache().end_read(read_account_records(&store(), gate.cache().begin_read(now)));
        }
        if (gate.book().has_work()) {
            const CredentialWrites writes = gate.book().begin_write();
            gate.book().end_write(writes, write_credentials(store(), writes), now);
        }
        if (const auto job = gate.passwords().next_job()) {
            ++hashes;
            gate.passwords().finish(job, verify_password(job->hash, job->password), now);
        }
    }

    AccessVerdict ask(Gatekeeper& gate, AccessAttempt attempt) {
        attempt.socket = &socket;
        attempt.began = now = now + milliseconds(1);
        for (; now < attempt.began + seconds(8); now = now + milliseconds(10)) {
            if (!hangs) work(gate);
            if (const auto verdict = gate.check(attempt, now)) return *verdict;
        }
        ADD_FAILURE() << "no verdict";
        return {};
    }

    AccessVerdict with_password(const std::string& user, const std::string& password,
                                std::uint32_t address = 1) {
        return ask(east,
                   {.address = Ip::v4(address), .authorization = basic_header(user, password)});
    }
    AccessVerdict log_in(const std::string& user, const std::string& password,
                         const std::string& browser = "") {
        return ask(east, {.purpose = AccessPurpose::LogIn,
                          .address = Ip::v4(1),
                          .authorization = basic_header(user, password),
                          .browser = browser,
                          .is_from_page = true});
    }
    std::optional<Denial> denial_of_session(Gatekeeper& gate, const std::string& session) {
        return ask(gate, {.session = session}).denial;
    }
    std::string new_token(Role role, Duration lifetime = {}) const {
        const std::string name = random_secret(), secret = "lht_" + name;
        EXPECT_EQ(store().add_token({.digest = secret_digest({secret}),
                                     .user = "kim",
                                     .account_id = kim().id,
                                     .token_name = name,
                                     .role = role,
                                     .lifetime = lifetime}),
                  true);
        return secret;
    }

    /// For the gatekeepers and the database alike.
    void pass(Duration time) {
        work(east);
        work(west);
        now = now + time;
        const std::string less = " - " + std::to_string(time.us);
        bed->sql("UPDATE credential SET created_at = created_at" + less + ", used_at = used_at" +
                 less + ", expires_at = expires_at" + less);
    }

    const std::unique_ptr<Bed> bed = make_bed(BedKind::Sqlite);
    const Stores stores = bed->store().all, absent = absent_stores("the database is away");
    bool is_away = false, hangs = false;
    ControlSocketConfig socket;
    Gatekeeper east, west;
    MonotonicTime now{seconds(1000).us};
    int hashes = 0;
};

}  // namespace leasehold::test
