// The rights of callers with an account, and what their commands leave in the audit trail.
#include <gtest/gtest.h>

#include "control/requests/command_table.h"
#include "store/access/audit_store.h"
#include "tests/control/access/gate_lab.h"
#include "tests/control/small_frontend.h"

namespace leasehold::test {
namespace {

class FrontendWithRevocations : public SmallFrontend {
  public:
    void note_account_change(const Revocations& made) override { revocations.add(made, now); }

    RevocationMemory revocations;
};

class AccountCommands : public GateLab {
  public:
    AccountCommands() { frontend.stores.accounts = stores.accounts; }

    Json command(const std::string& name, const Json& arguments) {
        const Json request{{"command", name}, {"arguments", arguments}};
        const Json answer =
            Json::parse(answer_http(request.dump(), caller, frontend, &frontend.access)->body);
        return answer.is_array() ? answer[0] : answer;
    }
    int result_of(const std::string& name, const Json& arguments) {
        return command(name, arguments).at("result").get<int>();
    }

    /// The account `on_standby`, after a failover has lost these updates and they were repeated.
    Account after_losing(std::initializer_list<const char*> updates) {
        bed->sql("DELETE FROM account WHERE name = 'lee'");
        EXPECT_EQ(result_of("account-add", on_standby), 0);
        bed->sql("CREATE TABLE standby AS SELECT * FROM account");
        for (const char* update : updates) {
            Json arguments = Json::parse(update);
            arguments["name"] = "lee";
            EXPECT_EQ(result_of("account-update", arguments), 0);
        }
        bed->sql("REPLACE INTO account SELECT * FROM standby");
        bed->sql("DROP TABLE standby");
        Revocations lost = frontend.revocations.latest(frontend.now);
        // SQLite's clock may give two updates the same time.
        std::int64_t order = 0;
        for (DatedAccountChange& made : lost.changed) made.at = {++order};
        EXPECT_TRUE(store().repeat(lost));
        return store().find("lee").value().value();
    }

    Json on_standby = Json::parse(R"({"name": "lee", "role": "operator",
        "subnets": ["10.1.0.0/16", "2001:db8::/48"], "shared-networks": ["shop"]})");
    FrontendWithRevocations frontend;
    Caller caller = with_password("kim", kPassword).caller;
};

TEST_F(AccountCommands, GiveATokenNoMoreThanItsMakerHas) {
    caller.role = Role::Operator;
    EXPECT_EQ(result_of("token-add", {{"name", "a"}, {"role", "admin"}}), 1);
    const std::string token = command("token-add", {{"name", "a"}})["arguments"]["token"];
    caller = ask(east, {.authorization = "Bearer " + token}).caller;
    EXPECT_EQ(caller.role, Role::Operator);
    EXPECT_EQ(result_of("token-add", {{"name", "b"}}), 403);
    EXPECT_EQ(result_of("token-list", Json::object()), 0);
    EXPECT_TRUE(command("token-list", {{"name", "lee"}})
                    .value("text", "")
                    .ends_with("'name' was ignored."));
}

TEST_F(AccountCommands, KeepAllButAdminsToTheirOwnAccount) {
    ASSERT_EQ(result_of("account-add", {{"name", "robot"}, {"role", "read-only"}}), 0);
    caller.role = Role::Operator;
    Caller namesake_in_file = caller;
    namesake_in_file.account_id = 0;
    for (const CommandRow& row : account_command_rows()) {
        EXPECT_TRUE(refusal(&row, caller, {{"account", "robot"}})) << row.name;
        EXPECT_TRUE(refusal(&row, namesake_in_file, {{"account", "kim"}})) << row.name;
    }
    caller = namesake_in_file;
    EXPECT_EQ(result_of("token-add", {{"name", "a"}}), 1);
    EXPECT_EQ(result_of("password-set", {{"password", "another long phrase"}}), 1);
}

TEST_F(AccountCommands, ChangeAPasswordOnlyWithTheCurrentOne) {
    const std::string session = log_in("kim", kPassword).session;
    const Json wanted{{"password", "another long phrase"}};
    const Caller by_password = std::exchange(caller, ask(east, {.session = session}).caller);
    EXPECT_EQ(result_of("password-set", wanted), 403);
    caller = by_password;
    EXPECT_EQ(result_of("password-set", wanted), 0);
    EXPECT_EQ(denial_of_session(west, session), Denial::Session);
    EXPECT_FALSE(log_in("kim", "another long phrase").denial);
}

TEST_F(AccountCommands, RecordNoPasswordWhereverItWasPut) {
    for (const Role role : {Role::Admin, Role::ReadOnly}) {
        caller.role = role;
        for (const Json& arguments :
             {Json{{"name", "a"}, {"role", "admin"}, {"password", kPassword}},
              Json{{"name", "a"}, {"new", kPassword}}, Json{kPassword},
              Json{{"name", "kim:plum"}}}) {
            std::string all = command("account-add", arguments).dump();
            const AuditEntry entry = frontend.trail.take().at(0);
            all += entry.arguments + entry.text + frontend.logged.back();
            EXPECT_EQ(all.find("plum"), std::string::npos) << all;
        }
    }
}

TEST_F(AccountCommands, RefuseASenderWhoWasDemotedMeanwhile) {
    ASSERT_TRUE(store().update(kim(), {Role::Operator}));
    EXPECT_EQ(result_of("account-add", {{"name", "a"}, {"role", "admin"}}), 1);
}

TEST_F(AccountCommands, LimitATokenWithinItsAccount) {
    const Json branch{{"name", "a"}, {"subnets", {"10.1.0.0/16"}}};
    const std::string token = command("token-add", branch)["arguments"]["token"];
    const Caller script = ask(east, {.authorization = "Bearer " + token}).caller;
    EXPECT_EQ(script.role, Role::Operator);
    EXPECT_EQ(script.limits.size(), 1U);
    ASSERT_EQ(result_of("account-update",
                        {{"name", "kim"}, {"role", "operator"}, {"shared-networks", {"shop"}}}),
              0);
    EXPECT_NE(frontend.trail.take().back().arguments.find("shop"), std::string::npos);
    EXPECT_EQ(ask(west, {.authorization = "Bearer " + token}).caller.limits.size(), 2U);
    bed->sql("UPDATE account SET role_id = 2");
    pass(kAccountAgeMax);
    EXPECT_EQ(with_password("kim", kPassword).caller.role, Role::Operator);
}

TEST_F(AccountCommands, RepeatNoRoleThatTheStandbyLacks) {
    EXPECT_EQ(after_losing({R"({"role": "read-only"})"}).role, Role::ReadOnly);
    EXPECT_EQ(after_losing({R"({"role": "read-only"})", R"({"role": "admin"})"}).role,
              Role::Operator);
    on_standby["role"] = "read-only";
    EXPECT_EQ(after_losing({R"({"role": "admin"})", R"({"role": "operator"})"}).role,
              Role::ReadOnly);
}

TEST_F(AccountCommands, RepeatNoSubnetThatTheStandbyLacks) {
    constexpr auto kUnchanged = "subnet 10.1.0.0/16\nsubnet 2001:db8::/48\nshared-network shop\n";
    const std::pair<const char*, const char*> cases[] = {
        {R"({"role": "admin"})", kUnchanged},
        {R"({"all-subnets": true})", kUnchanged},
        {R"({"subnets": ["10.0.0.0/8", "::/0"], "shared-networks": ["shop", "lab"]})", kUnchanged},
        {R"({"subnets": ["10.1.2.0/24", "10.2.0.0/16"]})", "subnet 10.1.2.0/24\n"},
        {R"({"subnets": ["2001:db8::/48"]})", "subnet 2001:db8::/48\n"},
        {R"({"shared-networks": ["lab"]})", "\n"}};
    for (const auto& [lost, limit] : cases)
        EXPECT_EQ(stored_text_of(after_losing({lost}).limit), limit) << lost;
}

TEST_F(AccountCommands, RepeatNoRestrictionThatWasLiftedAgain) {
    on_standby = {{"name", "lee"}, {"role", "admin"}};
    const Account lee = after_losing(
        {R"({"role": "operator", "shared-networks": ["lab"]})", R"({"role": "admin"})"});
    EXPECT_EQ(lee.role, Role::Admin);
    EXPECT_EQ(lee.limit, std::nullopt);
}

TEST_F(AccountCommands, FindTheEntriesOfAUserWithAVeryLongName) {
    frontend.stores.audit = stores.audit;
    const std::string name(300, 'k');
    const AuditEntry entry = storable_entry({.id = 1, .user = name});
    ASSERT_TRUE(stores.audit->add({&entry, 1}));
    EXPECT_EQ(result_of("audit-log", {{"user", name}}), 0);
    EXPECT_EQ(result_of("audit-log", {{"user", entry.user}}), 0);
}

TEST_F(AccountCommands, RecordArgumentsSoThatASearchFindsAnyLetter) {
    ASSERT_EQ(result_of("token-add", {{"name", "a"}, {"shared-networks", {"Zürich"}}}), 0);
    EXPECT_NE(frontend.trail.take().at(0).arguments.find("Zürich"), std::string::npos);
    EXPECT_NE(frontend.logged.back().find("Z\\u00fcrich"), std::string::npos);
}

TEST_F(AccountCommands, SearchALongTrailInPieces) {
    frontend.stores.audit = stores.audit;
    bed->sql(
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION SELECT i + 1 FROM n WHERE i < 50000) INSERT INTO "
        "audit_record SELECT i, 0, i, i, '', '', '', '', '', '', '', '', '' FROM n");
    const Json first = command("audit-log", {{"user", "9999"}})["arguments"];
    EXPECT_TRUE(first.at("entries").empty());
    const Json second =
        command("audit-log", {{"user", "9999"}, {"from", first.at("next")}})["arguments"];
    EXPECT_EQ(second.at("entries").size(), 1U);
    EXPECT_FALSE(second.contains("next"));
}

TEST(AuditedCommands, LeaveOneEntryForEachWriteAndEachRefusal) {
    for (const CommandRow& row : commands()) {
        for (const Role role : {Role::ReadOnly, Role::Operator, Role::Admin}) {
            SCOPED_TRACE(std::string(row.name) + " " + std::string(name_of(role)));
            SmallFrontend frontend;
            const Caller caller{.name = "kim", .role = role, .user = "kim"};
            answer_http(Json{{"command", row.name}}.dump(), caller, frontend, &frontend.access);
            frontend.rest_of_answer();
            const auto entries = frontend.trail.take();
            ASSERT_EQ(entries.size(), row.writes() || role < row.role ? 1U : 0U);
            for (const AuditEntry& entry : entries) {
                EXPECT_EQ(entry.user + " " + entry.action, "kim " + std::string(row.name));
                EXPECT_EQ(entry.outcome == audit_outcome::kRefused, role < row.role);
                EXPECT_NE(entry.outcome, audit_outcome::kUnfinished);
            }
        }
    }
}

TEST(NewPasswords, MustBeLongAndNotObvious) {
    for (const char* weak : {"1", "äöüßéèêàâçñ", "aaaaaaaaaaaaaa", "Password1234", "123456789012",
                             "kimberly2027", "lht_abcdfhjlnpr", "two lines\nof text"}) {
        EXPECT_FALSE(hash_new_password("kimberly", weak)) << weak;
    }
    const std::string hash = hash_new_password("kim", "äöüßéèêàâçñ:").value();
    EXPECT_TRUE(hash.starts_with("$argon2id$v=19$m=19456,t=2,p=1$")) << hash;
    EXPECT_TRUE(verify_password(hash, "äöüßéèêàâçñ:"));
}

}  // namespace
}  // namespace leasehold::test
