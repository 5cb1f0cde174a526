// The rights of callers with an account, and what their commands leave in the audit trail.
#include <gtest/gtest.h>

#include "control/accounts/account_call.h"
#include "control/requests/command_table.h"
#include "tests/control/access/gate_lab.h"
#include "tests/control/small_frontend.h"

namespace leasehold::test {
namespace {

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

    SmallFrontend frontend;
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
    EXPECT_EQ(result_of("token-list", {{"name", "lee"}}), 1);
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

TEST_F(AccountCommands, RepeatOnlyRestrictionsAfterAFailover) {
    const SubnetLimit shop{{}, {"shop"}};
    const auto repeated = [&](const AccountChange& change) {
        EXPECT_TRUE(store().update(kim(), {Role::Operator, "", true, shop}));
        bed->sql("UPDATE account SET role_set_at = 0, limit_set_at = 0");
        const AccountChange part = repeatable_part(change, kim());
        EXPECT_TRUE(store().repeat({.changed = {{"kim", kim().id, part, {1}}}}));
        return std::pair(kim().role, kim().limit.value_or(SubnetLimit()));
    };
    EXPECT_EQ(repeated({Role::Admin}), std::pair(Role::Operator, shop));
    EXPECT_EQ(repeated({Role::ReadOnly, "", true}), std::pair(Role::ReadOnly, shop));
    const SubnetLimit office{{}, {"office"}};
    EXPECT_EQ(repeated({.sets_limit = true, .limit = office}), std::pair(Role::Operator, office));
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
