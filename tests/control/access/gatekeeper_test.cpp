// Admission by password, token and session, on two frontends, with and without the database.
#include <gtest/gtest.h>

#include "tests/control/access/gate_lab.h"

namespace leasehold::test {
namespace {

TEST_F(GateLab, AdmitsEverybodyWhereNobodyIsNamed) {
    socket = {};
    socket.role = Role::Operator;
    const AccessVerdict verdict = ask(east, {.certificate = "/CN=stork"});
    EXPECT_FALSE(verdict.denial);
    EXPECT_EQ(verdict.caller.role, Role::Operator);
    EXPECT_EQ(verdict.caller.user, "/CN=stork");
}

TEST_F(GateLab, AdmitsAUserOfTheFileWithTheRoleOfItsPassword) {
    socket.clients.push_back({"ops", "a:b", Role::ReadOnly});
    hangs = true;
    EXPECT_EQ(with_password("ops", "1234").caller.role, Role::Operator);
    EXPECT_EQ(with_password("ops", "a:b").caller.role, Role::ReadOnly);
    EXPECT_FALSE(ask(east, {.authorization = "bAsIc   b3BzOjEyMzQ= "}).denial);
    for (const char* wrong : {"Basic", "Basic b3BzOjEyMzQ", "Basic b3BzOjEyMw==", "b3BzOjEyMzQ="}) {
        EXPECT_EQ(ask(east, {.authorization = wrong}).denial, Denial::Password) << wrong;
    }
    EXPECT_EQ(ask(east, {}).denial, Denial::Anonymous);
}

TEST_F(GateLab, HashesARightPasswordOnce) {
    for (int i = 0; i < 3; ++i) {
        EXPECT_EQ(with_password("Kim", kPassword).caller.account_id, kim().id);
        pass(seconds(60));
    }
    EXPECT_EQ(with_password("kim", "wrong").denial, Denial::Password);
    EXPECT_EQ(hashes, 1);
}

TEST_F(GateLab, AdmitsNoAccountWithoutTheKeywordOrAPassword) {
    ASSERT_EQ(store().add_account("robot", Role::Admin, ""), true);
    EXPECT_EQ(with_password("robot", "").denial, Denial::Password);
    const std::string session = log_in("kim", kPassword).session;
    socket.accounts = false;
    EXPECT_TRUE(with_password("kim", kPassword).denial);
    EXPECT_TRUE(denial_of_session(east, session));
    const AccessVerdict script = ask(east, {.authorization = "Bearer " + new_token(Role::Admin)});
    EXPECT_EQ(script.denial, Denial::Token);
    EXPECT_NE(script.detail.find("'accounts'"), std::string::npos);
}

TEST_F(GateLab, FollowsAChangedRoleAndARemoval) {
    const std::vector<AccessAttempt> ways{
        {.authorization = basic_header("kim", kPassword)},
        {.authorization = "Bearer " + new_token(Role::Admin)},
        {.authorization = basic_header("x", new_token(Role::Admin))},
        {.session = log_in("kim", kPassword).session}};
    for (const auto& way : ways) EXPECT_EQ(ask(west, way).caller.role, Role::Admin);
    ASSERT_TRUE(store().update(kim(), {Role::Operator}));
    pass(seconds(3));
    for (const auto& way : ways) EXPECT_EQ(ask(west, way).caller.role, Role::Operator);
    // A namesake inherits nothing, even if the credentials were left behind.
    bed->sql("DELETE FROM account");
    ASSERT_EQ(store().add_account("kim", Role::Admin, hash_password("other").value()), true);
    pass(seconds(3));
    for (const auto& way : ways) EXPECT_TRUE(ask(west, way).denial);
}

TEST_F(GateLab, LimitsATokenByItsRoleAndItsLifetime) {
    const AccessAttempt bearer{.authorization =
                                   "Bearer " + new_token(Role::Operator, seconds(600))};
    EXPECT_EQ(ask(east, bearer).caller.role, Role::Operator);
    socket.role = Role::ReadOnly;
    EXPECT_EQ(ask(east, bearer).caller.role, Role::ReadOnly);
    EXPECT_GT(store().credentials_of(kim(), CredentialKind::Token).value().at(0).used_at.us, 0);
    pass(seconds(600));
    EXPECT_EQ(ask(east, bearer).denial, Denial::Token);
}

TEST_F(GateLab, TakesNoSecretForOneOfAnotherKind) {
    const AccessVerdict in = log_in("kim", kPassword);
    const std::string token = new_token(Role::Admin);
    EXPECT_TRUE(denial_of_session(east, in.browser));
    EXPECT_TRUE(denial_of_session(east, token));
    EXPECT_TRUE(ask(east, {.authorization = "Bearer " + in.browser}).denial);
    EXPECT_TRUE(ask(east, {.authorization = "Bearer " + in.session}).denial);
    EXPECT_TRUE(log_in("kim", token).denial);
    EXPECT_TRUE(ask(east, {.purpose = AccessPurpose::LogIn, .session = in.session}).denial);
}

TEST_F(GateLab, EndsASessionEverywhereAtTheLogOut) {
    for (const auto& session : {log_in("kim", kPassword).session, log_in("ops", "1234").session}) {
        EXPECT_FALSE(denial_of_session(east, session));
        EXPECT_TRUE(ask(west, {.purpose = AccessPurpose::LogOut}).denial);
        EXPECT_FALSE(
            ask(west, {.purpose = AccessPurpose::LogOut, .session = session, .is_from_page = true})
                .denial);
        EXPECT_EQ(denial_of_session(west, session), Denial::Session);
        pass(seconds(3));
        EXPECT_EQ(denial_of_session(east, session), Denial::Session);
    }
}

TEST_F(GateLab, EndsASessionWithItsPassword) {
    const std::string of_account = log_in("kim", kPassword).session;
    const std::string of_file = log_in("ops", "1234").session;
    bed->sql("UPDATE account SET password_hash = 'other'");
    socket.clients[0].password = "other";
    EXPECT_EQ(denial_of_session(west, of_account), Denial::Session);
    EXPECT_EQ(denial_of_session(west, of_file), Denial::Session);
}

TEST_F(GateLab, EndsASessionAfterItsIdleTimeOrLifetime) {
    socket.session_idle_time = seconds(600);
    socket.session_lifetime = seconds(1000);
    for (const bool away : {false, true}) {
        is_away = away;
        const std::string idle = log_in("ops", "1234").session,
                          busy = log_in("ops", "1234").session;
        for (int i = 0; i < 2; ++i) {
            pass(seconds(400));
            EXPECT_FALSE(denial_of_session(east, busy));
        }
        EXPECT_EQ(denial_of_session(east, idle), Denial::Session);
        pass(seconds(400));
        EXPECT_EQ(denial_of_session(east, busy), Denial::Session);
    }
}

TEST_F(GateLab, AdmitsOnlyUsersOfTheFileWhileTheDatabaseIsAway) {
    const std::string of_account = log_in("kim", kPassword).session;
    const std::string of_file = log_in("ops", "1234").session;
    is_away = true;
    pass(seconds(3));
    EXPECT_EQ(with_password("kim", kPassword).denial, Denial::Unavailable);
    EXPECT_EQ(denial_of_session(east, of_account), Denial::Unavailable);
    EXPECT_FALSE(denial_of_session(east, of_file));
    EXPECT_FALSE(denial_of_session(east, log_in("ops", "1234").session));
    EXPECT_EQ(
        ask(east, {.purpose = AccessPurpose::LogOut, .session = of_file, .is_from_page = true})
            .denial,
        Denial::Unavailable);
    is_away = false;
    pass(seconds(1));
    EXPECT_FALSE(denial_of_session(east, of_account));
    EXPECT_EQ(denial_of_session(west, of_file), Denial::Session);
    EXPECT_FALSE(east.cache().error() || east.book().error());
}

TEST_F(GateLab, AdmitsAUserOfTheFileWhileTheDatabaseHangs) {
    hangs = true;
    east.cache().begin_read(now);
    EXPECT_FALSE(denial_of_session(east, log_in("ops", "1234", "an old cookie").session));
    EXPECT_EQ(with_password("kim", kPassword).denial, Denial::Unavailable);
}

TEST_F(GateLab, ChecksFewerThanAHundredGuessesInAnHour) {
    for (const char* user : {"ops", "nobody"}) {
        int checked = 0;
        for (const MonotonicTime end = now + seconds(3600); now < end; now = now + seconds(1)) {
            checked += with_password(user, std::to_string(now.us)).denial == Denial::Password;
        }
        EXPECT_GT(checked, 50);
        EXPECT_LT(checked, 100);
    }
}

TEST_F(GateLab, LetsNoStrangerLockOutAKnownBrowserOrAnotherAddress) {
    const std::string browser = log_in("kim", kPassword).browser;
    const std::string browser_of_other = log_in("ops", "1234").browser;
    for (int i = 0; i < 30; ++i) with_password("user" + std::to_string(i), "guess");
    EXPECT_FALSE(log_in("kim", kPassword).denial);
    for (int i = 0; i < 9; ++i) with_password("kim", std::to_string(i));
    EXPECT_EQ(log_in("kim", kPassword, browser_of_other).denial, Denial::Slowed);
    EXPECT_FALSE(log_in("kim", kPassword, browser).denial);
    EXPECT_FALSE(with_password("kim", kPassword, 2).denial);
}

TEST_F(GateLab, LetsTheRightPasswordWaitForItsTurn) {
    for (const auto& [user, password] : {std::pair("ops", "1234"), std::pair("kim", kPassword)}) {
        for (int i = 0; i < 8; ++i)
            EXPECT_EQ(with_password(user, std::to_string(i)).denial, Denial::Password);
        const MonotonicTime sent = now;
        EXPECT_FALSE(with_password(user, password).denial) << user;
        EXPECT_GT(now - sent, seconds(7));
    }
}

TEST_F(GateLab, NeverLocksOutAGeneratedPassword) {
    const std::string generated = "pV3-kq9XbT0wLm_7RzYa4cHd";
    socket.clients[0].password = generated;
    ASSERT_EQ(store().add_account("lee", Role::Admin, hash_password(generated).value()), true);
    for (const char* user : {"ops", "lee"}) {
        for (int i = 0; i < 9; ++i) with_password(user, std::to_string(i));
        const AccessVerdict refused = with_password(user, "weak");
        EXPECT_EQ(refused.denial, Denial::Slowed);
        const AccessVerdict wrong = with_password(user, generated + "x");
        EXPECT_EQ(wrong.denial, Denial::Slowed);
        EXPECT_LT(wrong.retry_after, refused.retry_after) << "it does not prolong the wait";
        EXPECT_FALSE(with_password(user, generated).denial) << user;
    }
}

TEST(GuessLimiter, TellsGeneratedPasswordsFromChosenOnes) {
    EXPECT_TRUE(looks_generated("3f9a0c7be1d24a6f8b5c90e3d7a1f264"));
    for (const char* chosen : {"Tr0ub4dor&3", "Administrator123456789", "a1a1a1a1a1a1a1a1a1a1a1",
                               "my dog is 3 years old", "Leasehold-Admin-2026!"})
        EXPECT_FALSE(looks_generated(chosen)) << chosen;
}

TEST_F(GateLab, SlowsGuessesForOneUserFromManyAddresses) {
    for (std::uint32_t address = 1; address <= 20; ++address) with_password("ops", "a", address);
    EXPECT_GT(with_password("ops", "b", 20).retry_after, seconds(30));
    socket.accounts = false;  // refusals take no time
    EXPECT_FALSE(with_password("ops", "1234", 9999).denial);
    const MonotonicTime began = now;
    for (std::uint32_t address = 21; address <= 150; ++address) with_password("ops", "a", address);
    EXPECT_GE(now - began, seconds(50)) << "one a second from the hundredth on";
    EXPECT_FALSE(with_password("ops", "1234", 9999).denial);
}

TEST_F(GateLab, ForgetsABrowserWithThePassword) {
    const std::string browser = log_in("ops", "1234").browser;
    EXPECT_EQ(log_in("ops", "1234", browser).browser, "");
    socket.clients[0].password = "other";
    EXPECT_NE(log_in("ops", "other", browser).browser, "");
}

TEST_F(GateLab, ReportsRejectedSessionsUntilOneCanBeStored) {
    bed->sql("CREATE TRIGGER no BEFORE INSERT ON credential BEGIN SELECT RAISE(ABORT, 'no'); END");
    EXPECT_EQ(log_in("kim", kPassword).denial, Denial::Unavailable);
    EXPECT_TRUE(log_in("ops", "1234").is_only_here);
    work(east);
    EXPECT_TRUE(east.book().error());
    bed->sql("DROP TRIGGER no");
    work(east);
    EXPECT_FALSE(east.book().error());
}

TEST_F(GateLab, KeepsRoomForRealLogOuts) {
    for (int i = 0; i < 2000; ++i) east.book().end_session(std::to_string(i), false, now);
    EXPECT_TRUE(east.book().end_session("real", true, now));
}

TEST(GuessLimiter, TellsOnlyAFamiliarAddressFromItsNeighbours) {
    GuessLimiter limiter;
    const Ip own = *Ip::from_text("2001:db8::1"), neighbour = *Ip::from_text("2001:db8::2");
    EXPECT_EQ(limiter.guesser_at("ops", own), limiter.guesser_at("ops", neighbour));
    limiter.count_success("ops", own);
    EXPECT_NE(limiter.guesser_at("ops", own), limiter.guesser_at("ops", neighbour));
}

TEST_F(GateLab, CountsARepeatedWrongPasswordOnce) {
    for (int i = 0; i < 20; ++i) {
        EXPECT_EQ(with_password("kim", "outdated").denial, Denial::Password);
        EXPECT_EQ(with_password("ops", "outdated").denial, Denial::Password);
    }
    EXPECT_EQ(hashes, 1);
    EXPECT_FALSE(with_password("ops", "1234").denial);
}

TEST_F(GateLab, SlowsParallelGuessesToo) {
    std::vector<AccessAttempt> attempts(40, {.socket = &socket, .began = now});
    for (auto& attempt : attempts) attempt.authorization = basic_header("kim", random_secret());
    for (int round = 0; round < 40; ++round) {
        for (auto& attempt : attempts) east.check(attempt, now);
        work(east);
    }
    EXPECT_EQ(hashes, 5);
}

TEST_F(GateLab, NamesNoUserThatDoesNotExist) {
    for (int i = 0; i < 8; ++i) {
        EXPECT_EQ(with_password("a-password-in-the-wrong-box", std::to_string(i)).caller.user, "");
    }
    EXPECT_EQ(with_password("kim", "wrong").caller.user, "kim");
}

TEST(GuessLimiter, ForgetsInventedNamesButNoRealUser) {
    GuessLimiter limiter;
    const auto fail_for = [&](const std::string& user, bool is_real) {
        limiter.count_failure({user, "here"}, {1}, is_real, {});
    };
    for (int i = 0; i < 20'000; ++i) fail_for(std::to_string(i), i == 100);
    EXPECT_GT(limiter.wait_of({"100", "here"}, {}), Duration{});
    EXPECT_EQ(limiter.wait_of({"101", "here"}, {}), Duration{});
}

}  // namespace
}  // namespace leasehold::test
