// A frontend repeats its latest revocations after a failover has undone them.
#include <gtest/gtest.h>

#include "tests/control/access/gate_lab.h"

namespace leasehold::test {
namespace {

using RepeatedRevocations = GateLab;

TEST_F(RepeatedRevocations, EndASessionThatAFailoverHasBroughtBack) {
    const std::string session = log_in("kim", kPassword).session;
    bed->sql("CREATE TABLE standby AS SELECT * FROM credential");
    EXPECT_FALSE(
        ask(east, {.purpose = AccessPurpose::LogOut, .session = session, .is_from_page = true})
            .denial);
    bed->sql("INSERT OR IGNORE INTO credential SELECT * FROM standby");
    bed->sql("DROP TABLE standby");
    ASSERT_EQ(denial_of_session(west, session), std::nullopt);
    east.book().note_failovers(1, now);
    is_away = true;
    work(east);
    is_away = false;
    pass(kAccountAgeMax);
    EXPECT_EQ(denial_of_session(west, session), Denial::Session);
    EXPECT_FALSE(east.book().has_work());
}

TEST_F(RepeatedRevocations, IncludeALogOutDuringAnOutage) {
    const std::string session = log_in("kim", kPassword).session;
    bed->sql("CREATE TABLE standby AS SELECT * FROM credential");
    is_away = true;
    ask(west, {.purpose = AccessPurpose::LogOut, .session = session, .is_from_page = true});
    is_away = false;
    work(west);
    bed->sql("INSERT OR IGNORE INTO credential SELECT * FROM standby");
    bed->sql("DROP TABLE standby");
    ASSERT_EQ(denial_of_session(east, session), std::nullopt);
    west.book().note_failovers(1, now);
    pass(kAccountAgeMax);
    EXPECT_EQ(denial_of_session(east, session), Denial::Session);
}

TEST_F(RepeatedRevocations, KeepARevokedTokenThroughManyInventedLogOuts) {
    east.book().note_change({.ended = {secret_digest({new_token(Role::Admin)})}}, now);
    for (std::size_t i = 0; i < 2 * kRevocationsKeptMax; ++i)
        east.book().end_session(std::to_string(i), /*is_verified=*/false, now);
    east.book().note_failovers(1, now);
    work(east);
    EXPECT_TRUE(store().credentials_of(kim(), CredentialKind::Token).value().empty());
}

TEST_F(RepeatedRevocations, KeepARemovalThroughManyLogOuts) {
    east.book().note_change({.removed = {kim()}}, now);
    east.book().note_change({.ended = std::vector<Bytes>(2 * kRevocationsKeptMax, {1})}, now);
    east.book().note_failovers(1, now);
    work(east);
    EXPECT_TRUE(store().accounts().value().empty());
}

}  // namespace
}  // namespace leasehold::test
