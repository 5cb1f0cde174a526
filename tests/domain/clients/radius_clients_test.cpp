#include "domain/clients/radius_clients.h"

#include <gtest/gtest.h>

#include "domain/hooks/radius_settings.h"
#include "domain/hooks/verdict.h"
#include "domain/lease_marks.h"
#include "domain/v4/engine4.h"

namespace leasehold {
namespace {

class RadiusSessionTest : public testing::Test {
  protected:
    RadiusSessionTest() {
        RadiusSettings settings;
        settings.accounting_servers.list.emplace_back();
        settings.exempt_subnets = {2};
        config.radius = std::make_shared<const RadiusSettings>(settings);
        row.address = Ip::v4(0xc000020a);
        row.subnet_id = 1;
        row.owner = Bytes(16, 1);
        row.expires_at = now + seconds(60);
        row.write_id = 77;
        row.user_context = with_session(R"({"room":7})", AccountingSession{"earlier"});
    }

    /// The lease that is written over `row`, after `change` has edited it.
    template <class Change>
    Lease written(const Change& change, const Verdict* verdict = nullptr) const {
        Lease next = row;
        next.write_id = 0;
        change(next);
        store_session(config, verdict, {now, {}, {row}}, next);
        return next;
    }
    Lease written() const {
        return written([](Lease&) {});
    }

    static constexpr const char* kNewId = "192.0.2.10@100.007";
    DatabaseTime now = DatabaseTime{} + seconds(1'520'420'500) + milliseconds(7);
    Config config;
    Lease row;
};

TEST_F(RadiusSessionTest, LastsThroughRenewalsAndCommandsThatReplaceTheContext) {
    EXPECT_EQ(written().user_context, row.user_context);
    EXPECT_EQ(session_of(written([](Lease& next) { next.user_context.clear(); })).id, "earlier");
}

TEST_F(RadiusSessionTest, BeginsAnewAfterAnEndOrAnOffer) {
    const Lease live = row;
    row.expires_at = now;
    EXPECT_EQ(session_of(written()).id, kNewId);
    EXPECT_EQ(written().write_id, 77U) << "a second frontend's claim must conflict";
    EXPECT_NE(written().user_context.find(R"("room":7)"), std::string::npos);
    row = live;
    row.write_id = kFixedOfferMark.put_on(77);
    EXPECT_EQ(session_of(written()).id, kNewId);
    row = live;
    EXPECT_EQ(session_of(written([](Lease& next) { next.owner.back() = 2; })).id, kNewId);
}

TEST_F(RadiusSessionTest, KeepsTheClassOfTheAcceptThatBeganIt) {
    const Verdict verdict{.radius = RadiusAdvice{"", {0, 0xff}}};
    EXPECT_TRUE(session_of(written([](Lease&) {}, &verdict)).echo.empty());
    row.expires_at = now;
    EXPECT_EQ(session_of(written([](Lease&) {}, &verdict)).echo, (Bytes{0, 0xff}));
}

TEST_F(RadiusSessionTest, IsNotGivenToALeaseInItsCourseNorInAnExemptSubnet) {
    row.expires_at = now;
    EXPECT_EQ(written([](Lease& next) { next.subnet_id = 2; }).user_context, R"({"room":7})");
    row.expires_at = now + seconds(60);
    row.user_context.clear();
    EXPECT_EQ(written().user_context, "");
}

TEST_F(RadiusSessionTest, SurvivesAContextThatAToolHasSpoilt) {
    for (const char* context :
         {"[", R"({"ISC":{"radius":7}})", R"({"ISC":{"radius":{"session-id":1}}})"}) {
        row.user_context = context;
        EXPECT_TRUE(session_of(row).id.starts_with("192.0.2.10@0.")) << context;
    }
}

TEST(RadiusReselection, JudgesAddressPoolsAndStaysInTheSubnetOfTheFramedAddress) {
    RadiusSettings settings;
    settings.access.reselects_by_pool = settings.access.reselects_by_address = true;
    Config config;
    config.radius = std::make_shared<const RadiusSettings>(settings);
    Subnet subnet;
    subnet.prefix = {Ip::v4(0xc0000200), 24};
    subnet.pools.emplace_back().classes = {"silver"};
    subnet.pd_pools.emplace_back();
    const auto verdict = std::make_shared<Verdict>(Verdict{.radius = RadiusAdvice{"gold"}});
    Request4 request;
    request.config = &config;
    request.subnet = &subnet;
    request.verdict = verdict;
    const auto no_other = [](const Config::SubnetTest&) -> const Subnet* { return nullptr; };
    EXPECT_EQ(reselected_subnet(request, no_other), nullptr);
    verdict->host.emplace().address = Ip::v4(0xc0000209);
    EXPECT_EQ(reselected_subnet(request, no_other), &subnet);
}

TEST(JoinedVerdict, GivesTheHooksReservationTheFramedAddressInEitherOrder) {
    Verdict of_radius = Verdict::blank(Authority::Radius), of_hook;
    of_radius.classes = {"gold"};
    of_radius.host.emplace().address = Ip::v4(9);
    of_radius.failure = "away";
    of_hook.classes = {"office", "gold"};
    of_hook.host.emplace().hostname = "pc";
    Verdict expected = of_hook;
    expected.host->address = Ip::v4(9);
    expected.failure = "away";
    expected.radius = RadiusAdvice{};
    const auto one = std::make_shared<const Verdict>(of_radius);
    const auto other = std::make_shared<const Verdict>(of_hook);
    EXPECT_EQ(*joined_verdict(one, other), expected);
    EXPECT_EQ(*joined_verdict(other, one), expected);
    EXPECT_TRUE(joined_verdict(other, dropping_verdict(Authority::Radius, "no"))->drop);
}

}  // namespace
}  // namespace leasehold
