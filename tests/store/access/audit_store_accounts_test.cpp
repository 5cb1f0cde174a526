// Accounts, credentials and the audit trail, on every SQL database.
#include <gtest/gtest.h>

#include <future>

#include "store/access/account_statements.h"
#include "store/access/account_store.h"
#include "store/access/audit_store.h"
#include "store/access/audited_session.h"
#include "store/cells.h"
#include "store/events/event_store.h"
#include "store/reports/report_store.h"
#include "tests/store/blocked_session.h"
#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

class AccessContract : public Contract {
  protected:
    AccountStore& accounts() { return *store_.all.accounts; }
    AuditStore& trail() { return *store_.all.audit; }
    std::int64_t rows_in(const std::string& table) {
        return number_of(bed_->sql("SELECT COUNT(*) FROM " + table).rows.at(0).at(0));
    }
    std::vector<std::int64_t> entry_ids(const AuditQuery& query) {
        std::vector<std::int64_t> ids;
        std::ranges::transform(trail().entries(query).value(), std::back_inserter(ids),
                               &AuditEntry::id);
        return ids;
    }
};

using EntryIds = std::vector<std::int64_t>;

TEST_P(AccessContract, KeepsAnAccountWithItsCredentials) {
    EXPECT_EQ(accounts().add_account("kim", Role::Admin, "hash"), true);
    EXPECT_EQ(accounts().add_account("kim", Role::ReadOnly, "other"), false);
    const Account kim = accounts().accounts().value().at(0);
    Credential token{{1}, CredentialKind::Token, "kim", kim.id, "backup", Role::Operator};
    EXPECT_EQ(accounts().add_token(token), true);
    token.digest = {2};
    EXPECT_EQ(accounts().add_token(token), false);
    Credential session{{3}, CredentialKind::Session, "kim", kim.id};
    session.lifetime = session.idle_time = seconds(3600);
    ASSERT_TRUE(accounts().add_cookie(session));
    const std::vector<Bytes> digests{{1}, {2}, {3}};
    ASSERT_TRUE(accounts().mark_used(digests));
    ASSERT_TRUE(accounts().mark_used({}));
    EXPECT_TRUE(accounts().valid_credentials({}).value().empty());
    EXPECT_TRUE(accounts().accounts_named({}).value().empty());
    EXPECT_EQ(accounts().credentials_of(kim, session.kind).value().at(0).lifetime, seconds(3600));

    ASSERT_TRUE(accounts().update(kim, {Role::Operator}));
    EXPECT_EQ(accounts().find("kim").value()->password_hash, "hash");
    EXPECT_EQ(accounts().valid_credentials(digests).value().size(), 2U);
    ASSERT_TRUE(accounts().update(kim, {.password_hash = "new"}));
    EXPECT_EQ(accounts().find("kim").value()->role, Role::Operator);
    EXPECT_EQ(rows_in("credential"), 1);
    EXPECT_GT(accounts().valid_credentials(digests).value().at(0).used_at.us, 0);
    ASSERT_TRUE(accounts().remove(kim));
    EXPECT_EQ(rows_in("credential") + rows_in("account"), 0);
}

TEST_P(AccessContract, KeepsALimitUntilItIsChanged) {
    const SubnetLimit shop{{}, {"shop"}};
    EXPECT_EQ(accounts().add_account("kim", Role::Operator, "hash", shop), true);
    const auto kim = [&] { return accounts().accounts().value().at(0); };
    ASSERT_TRUE(accounts().update(kim(), {Role::ReadOnly, "new"}));
    EXPECT_EQ(kim().limit, shop);
    ASSERT_TRUE(accounts().update(kim(), {.sets_limit = true}));
    EXPECT_EQ(kim().limit, std::nullopt);
    ASSERT_TRUE(accounts().update(kim(), {.sets_limit = true, .limit = shop}));
    EXPECT_EQ(kim().limit, shop);
    ASSERT_TRUE(accounts().update(kim(), {Role::Admin}));
    EXPECT_EQ(kim().limit, std::nullopt);
    ASSERT_TRUE(
        accounts().add_cookie({.digest = {1}, .user = "lee", .account_id = -7, .limit = shop}));
    EXPECT_EQ(accounts().valid_credentials(std::vector<Bytes>{{1}}).value().at(0).limit, shop);
}

TEST_P(AccessContract, RepeatsAChangeUnlessALaterOneWasMade) {
    EXPECT_EQ(accounts().add_account("kim", Role::Admin, "hash"), true);
    const auto kim = [&] { return accounts().accounts().value().at(0); };
    const Account before = kim();
    DatedAccountChange demotion = accounts().update(before, {Role::Operator}).value();
    demotion.change.role = Role::ReadOnly;
    demotion.at = demotion.at - seconds(1);
    ASSERT_TRUE(accounts().repeat({.changed = {demotion}}));
    EXPECT_EQ(kim().role, Role::Operator);
    // A new password in between does not cancel it.
    bed_->sql("UPDATE account SET role_set_at = 0");
    ASSERT_TRUE(accounts().update(before, {.password_hash = "new"}));
    ASSERT_TRUE(accounts().add_cookie({.digest = {1}, .user = "ops"}));
    ASSERT_TRUE(accounts().repeat(
        {.changed = {demotion}, .removed = {{"kim", before.id ^ 2}}, .ended = {{1}}}));
    EXPECT_EQ(kim().role, Role::ReadOnly);
    EXPECT_EQ(kim().password_hash, "new");
    ASSERT_TRUE(accounts().repeat({.removed = {before}}));
    EXPECT_EQ(rows_in("credential") + rows_in("account"), 0);
}

TEST_P(AccessContract, DemotesAnAdminWhoseLimitIsRepeated) {
    EXPECT_EQ(accounts().add_account("kim", Role::Admin, "hash"), true);
    const auto kim = [&] { return accounts().accounts().value().at(0); };
    const AccountChange to_shop{.sets_limit = true, .limit = SubnetLimit{{}, {"shop"}}};
    ASSERT_TRUE(accounts().repeat({.changed = {{"kim", kim().id, to_shop, {2}}}}));
    EXPECT_EQ(kim().role, Role::Operator);
    // Another frontend may still repeat the earlier demotion.
    ASSERT_TRUE(accounts().repeat({.changed = {{"kim", kim().id, {Role::ReadOnly}, {1}}}}));
    EXPECT_EQ(kim().role, Role::ReadOnly);
}

TEST_P(AccessContract, KeepsTheLimitOfAnAdminWhosePromotionIsRepeated) {
    const SubnetLimit shop{{}, {"shop"}};
    EXPECT_EQ(accounts().add_account("kim", Role::Admin, "hash", shop), true);
    const auto kim = [&] { return accounts().accounts().value().at(0); };
    ASSERT_TRUE(accounts().repeat({.changed = {{"kim", kim().id, {Role::Admin}, {1}}}}));
    EXPECT_EQ(kim().role, Role::Operator);
    EXPECT_EQ(kim().limit, shop);
}

class AccountRace : public AccessContract {};

TEST_P(AccountRace, ARepeatKeepsAConcurrentDemotion) {
    EXPECT_EQ(accounts().add_account("kim", Role::Admin, "hash"), true);
    const Account kim = accounts().accounts().value().at(0);
    const auto other = bed_->session(), observer = bed_->session();
    const auto read_only = static_cast<std::int64_t>(Role::ReadOnly);
    ASSERT_TRUE(other->begin());
    ASSERT_TRUE(
        other->run(statements::kAccountRoleSet, scalars_of({kim.name, kim.id, 1L, 1L, read_only})));
    auto repeat = std::async(std::launch::async, [&] {
        return accounts().repeat({.changed = {{kim.name, kim.id, {Role::Operator}, {2}}}});
    });
    wait_for_blocked_session(*observer, GetParam());
    ASSERT_TRUE(other->commit());
    // If the machine stalls, the lock lasts, and the store rightly gives up.
    const Result<void> done = repeat.get();
    EXPECT_TRUE(done || done.error().kind == Error::Kind::Busy);
    EXPECT_EQ(accounts().accounts().value().at(0).role, Role::ReadOnly);
}

INSTANTIATE_TEST_SUITE_P(, AccountRace, ::testing::Values(BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

TEST_P(AccessContract, FindsTheSessionsOfASignedOnUserWhoHasChangedNames) {
    ASSERT_TRUE(accounts().add_cookie({{1}, CredentialKind::Session, "old", -7}));
    ASSERT_TRUE(accounts().add_cookie({{2}, CredentialKind::Session, "kim", -7}));
    ASSERT_TRUE(accounts().add_cookie({{3}, CredentialKind::Session, "lee", -8}));
    ASSERT_TRUE(accounts().add_cookie({{4}, CredentialKind::Session, "kim", 0}));
    ASSERT_TRUE(accounts().add_cookie({{5}, CredentialKind::Session, "kim ", -9}));
    EXPECT_EQ(accounts().signed_on_sessions("kim").value().size(), 2U);
}

TEST_P(AccessContract, SendsEntriesOnlyToTheSubscribersThatAskForThem) {
    EventStore& outbox = *store_.all.events;
    const SubscriberId siem{Family::V6, "siem"}, script{Family::V4, "run_script"};
    ASSERT_TRUE(outbox.subscribe({siem, bit_of(LeaseEventKind::Audit)}));
    ASSERT_TRUE(outbox.subscribe({script, ~LeaseEventKinds{0}}));
    ASSERT_TRUE(trail().add(std::vector<AuditEntry>{
        {.id = 1, .user = "kim", .frontend = "a", .text = "ok", .count = 3}}));
    EXPECT_TRUE(outbox.read(script, 10, 0).value().empty());
    const LeaseEvent event = outbox.read(siem, 10, 0).value().at(0).event;
    ASSERT_NE(event.entry, nullptr);
    EXPECT_EQ(event.entry->user + " " + event.frontend + " " + event.entry->text, "kim a ok");
    EXPECT_EQ(event.entry->count, 3);
}

TEST_P(AccessContract, BoundsTheSessionsOfAUser) {
    for (std::uint8_t i = 0; i <= kCredentialsMax; ++i) {
        ASSERT_TRUE(accounts().add_cookie({{i}, CredentialKind::Session, "ops"}));
    }
    EXPECT_EQ(rows_in("credential"), 100);
    EXPECT_TRUE(accounts().valid_credentials(std::vector<Bytes>{{0}}).value().empty());
    ASSERT_TRUE(accounts().end_all_sessions());
    EXPECT_EQ(rows_in("credential"), 0);
}

TEST_P(AccessContract, FiltersAndCountsEntriesAndNeverChangesThem) {
    std::vector<AuditEntry> entries{
        {.id = 1,
         .user = "Kim",
         .action = "lease4-del",
         .arguments = "50% 🙂",
         .outcome = "done",
         .at = {7}},
        storable_entry(
            {.id = 2, .user = std::string("\0\xff'", 3), .outcome = "refused", .at = {7}})};
    ASSERT_TRUE(trail().add(entries));
    entries[0].user = entries[0].outcome = "rewritten";
    entries[0].count = 5;
    ASSERT_TRUE(trail().add(entries));
    EXPECT_EQ(entry_ids({}), (EntryIds{2, 1}));
    EXPECT_EQ(entry_ids({"kim", "lease", "done", "% 🙂"}), EntryIds{1});
    EXPECT_EQ(entry_ids({.in_arguments = "_"}), EntryIds{});
    EXPECT_EQ(entry_ids({.before = {7}, .before_id = 2}), EntryIds{1});
    EXPECT_EQ(trail().time_back({8}, 1), DatabaseTime{7});
    EXPECT_EQ(entry_ids({.since = {8}}), EntryIds{});
    EXPECT_EQ(trail().entries({"kim"}).value().at(0).count, 5);
    EXPECT_EQ(
        rows_in("audit_trail WHERE user_name = 'Kim' AND outcome = 'done' AND occurrences = 5 "
                "AND happened < '1970-01-03' AND last_happened > '2020-01-01'"),
        1);
}

TEST_P(AccessContract, ExpiresOnlyWhatIsPastTheRetentionTime) {
    const auto days_old = [&](std::int64_t days) {
        const DatabaseTime at = store_.all.reports->now().value() - seconds(days * 86'400);
        return AuditEntry{.id = days, .at = at, .last_at = at};
    };
    ASSERT_TRUE(trail().add(std::vector{days_old(91), days_old(89), days_old(1)}));
    EXPECT_EQ(trail().retention_days(), 90);
    EXPECT_EQ(trail().expire(), false);
    EXPECT_EQ(entry_ids({}), (EntryIds{1, 89}));
    ASSERT_TRUE(trail().set_retention_days(400));
    ASSERT_TRUE(trail().set_retention_days(2));
    EXPECT_EQ(trail().expire(), false);
    EXPECT_EQ(rows_in("audit_record"), 2);
}

TEST_P(AccessContract, CommitsAChangeAndItsEntryTogether) {
    const DatabaseConfig database;
    const auto session = audited_session(bed_->session(), database);
    const auto values =
        scalars_of({std::string_view("kim"), 1L, 0L, std::string_view(""), std::string_view("")});
    const AuditScope scope({.id = 1}, database);
    ASSERT_TRUE(session->run(statements::kAccounts, {}));
    ASSERT_TRUE(session->begin());
    ASSERT_TRUE(session->run(statements::kAccountAdd, values));
    session->rollback();
    EXPECT_EQ(rows_in("account") + rows_in("audit_record"), 0);
    ASSERT_TRUE(session->run(statements::kAccountAdd, values));
    EXPECT_EQ(rows_in("account"), 1);
    EXPECT_EQ(entry_ids({.outcome = "unfinished"}), EntryIds{1});
}

TEST_P(AccessContract, CommitsAChangeWhoseEntryIsRejected) {
    const DatabaseConfig database;
    const Stores audited =
        sql_stores(audited_session(bed_->session(), database), Random(1), patient_options());
    bed_->sql("ALTER TABLE audit_record RENAME TO hidden");
    const AuditScope scope({.id = 1}, database);
    EXPECT_EQ(audited.accounts->add_account("kim", Role::Admin, ""), true);
    bed_->sql("ALTER TABLE hidden RENAME TO audit_record");
}

INSTANTIATE_TEST_SUITE_P(, AccessContract,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
