// What transcripts cannot show of the commands about leases: clients that are quicker, and answers
// that are too long.
#include <gtest/gtest.h>

#include <new>

#include "control/envelope.h"
#include "control/requests/requests.h"
#include "tests/control/small_frontend.h"
#include "tests/support/borrowed.h"

namespace leasehold {
namespace {

/// Somebody else writes right before the next commit.
class ContestedStore : public LeaseStore {
  public:
    explicit ContestedStore(LeaseStore& store) : store_(store) {}

    std::function<void()> before_commit;
    bool is_lost = false;
    std::optional<Outcome> reported_outcome;  ///< replaces that of the next commit
    std::vector<Lease> remembered;

    bool remember(const Lease& lease) override {
        remembered.push_back(lease);
        return true;
    }
    Result<std::vector<Facts>> look_up(std::span<const Question> questions) override {
        return store_.look_up(questions);
    }
    Result<std::vector<Outcome>> commit(std::span<const Writes> batch) override {
        if (const auto act = std::exchange(before_commit, {})) act();
        if (is_lost) return fail("the database is gone");
        auto outcomes = store_.commit(batch);
        if (const auto other = std::exchange(reported_outcome, {})) outcomes->front() = *other;
        return outcomes;
    }
    Result<Page<Lease>> list(const LeaseFilter& filter, const Cursor& cursor) override {
        if (is_lost) return fail("the database is gone");
        return store_.list(filter, cursor);
    }
    Result<Changes> changed_since(const Mark& mark) override { return store_.changed_since(mark); }
    Result<std::size_t> reclaim(Share share, std::size_t max, std::uint32_t hold) override {
        return store_.reclaim(share, max, hold);
    }

  private:
    LeaseStore& store_;
};

struct Desk {
    test::SmallFrontend frontend;
    ContestedStore store{frontend.leases};

    Desk() {
        frontend.file =
            R"({"Dhcp4": {"subnet4": [{"id": 1, "subnet": "10.0.0.0/8"}]},
                "Dhcp6": {"subnet6": [{"id": 1, "subnet": "2001:db8::/48"}]}})";
        EXPECT_TRUE(frontend.reload());
    }
    Json ask(const std::string& command, const Json& arguments) {
        StoreAccess access{{test::borrowed(store)}, frontend};
        const Json request{{"command", command}, {"arguments", arguments}};
        return Json::parse(*answer_unix(request.dump(), {"ops"}, frontend, &access));
    }
    /// What a frontend writes for client n.
    void lease(std::uint32_t address, std::uint8_t client, const std::string& context = "") {
        Lease lease;
        lease.address = Ip::v4(address);
        lease.subnet_id = 1;
        lease.hwaddr = {2, 0, 0, 0, 0, client};
        lease.valid_lifetime = 3600;
        lease.user_context = context;
        lease.owner = owner_key(lease.kind, 1, 0,
                                {ClientId::Kind::HardwareAddress, {1, 2, 0, 0, 0, 0, client}});
        const Writes writes{{}, {{lease}}};
        EXPECT_EQ(frontend.leases.commit({&writes, 1})->front().kind, Outcome::Kind::Applied);
    }
};

constexpr std::uint32_t kTen = 0x0a000000;

TEST(LeaseCommands, RefuseWhatNoClientCanUse) {
    Desk desk;
    const Json four{{"ip-address", "10.255.255.255"}, {"hw-address", "02:00:00:00:00:01"}};
    EXPECT_EQ(desk.ask("lease4-add", four)["text"],
              "10.255.255.255 is the broadcast address of 10.0.0.0/8, which no client can use");
    const Json six{{"ip-address", "ff02::"}, {"prefix-len", 64},   {"type", "IA_PD"},
                   {"subnet-id", 1},         {"duid", "00:03:01"}, {"iaid", 1}};
    EXPECT_EQ(
        desk.ask("lease6-add", six)["text"],
        "ff02::/64 is a link-local, multicast or unspecified prefix, which no client can use");
}

TEST(LeaseCommands, GiveWayToAClientThatIsQuicker) {
    Desk desk;
    desk.store.before_commit = [&] { desk.lease(kTen + 1, 1); };
    const Json answer =
        desk.ask("lease4-add", {{"ip-address", "10.0.0.1"}, {"hw-address", "02:00:00:00:00:02"}});
    EXPECT_EQ(answer["result"], 4) << answer;
    EXPECT_EQ(desk.ask("lease4-get", {{"ip-address", "10.0.0.1"}})["arguments"]["hw-address"],
              "02:00:00:00:00:01");
}

TEST(LeaseCommands, FreeAnAddressThatTheRepairHoldsAsDeclined) {
    Desk desk;
    Lease held;
    held.kind = LeaseKind::Na;
    held.address = *Ip::from_text("2001:db8::5");
    held.prefix_length = 128;
    held.subnet_id = 1;
    held.valid_lifetime = 3600;
    held.state = LeaseState::Declined;
    const Writes writes{{}, {{held}}};
    ASSERT_EQ(desk.frontend.leases.commit({&writes, 1})->front().kind, Outcome::Kind::Applied);
    const Json lease{{"ip-address", "2001:db8::5"}, {"duid", "00:03:00:01:02"}, {"iaid", 1}};
    EXPECT_EQ(desk.ask("lease6-add", lease)["result"], 4);
    EXPECT_EQ(desk.ask("lease6-del", {{"ip-address", "2001:db8::5"}})["result"], 0);
    EXPECT_EQ(desk.ask("lease6-add", lease)["result"], 0);
}

TEST(LeaseCommands, RememberAReleasedPrefixBeforeTheyOverwriteIt) {
    Desk desk;
    Json lease{
        {"ip-address", "2001:db8:100::"}, {"type", "IA_PD"}, {"prefix-len", 56}, {"subnet-id", 1},
        {"duid", "00:03:00:01:02"},       {"iaid", 1}};
    ASSERT_EQ(desk.ask("lease6-add", lease)["result"], 0);
    ASSERT_EQ(desk.ask("lease6-del", {{"ip-address", "2001:db8:100::"}})["result"], 0);
    lease["prefix-len"] = 64;
    std::vector<Lease> remembered;
    desk.store.before_commit = [&] { remembered = desk.store.remembered; };
    EXPECT_EQ(desk.ask("lease6-add", lease)["result"], 0);
    ASSERT_EQ(remembered.size(), 1U);
    EXPECT_EQ(remembered.front().prefix_length, 56);
}

/// A client has 2001:db8:100::/56, and the desk is about to shrink that.
struct ShrinkingDesk : Desk {
    Json lease{
        {"ip-address", "2001:db8:100::"}, {"type", "IA_PD"}, {"prefix-len", 56}, {"subnet-id", 1},
        {"duid", "00:03:00:01:02"},       {"iaid", 1}};

    ShrinkingDesk() { EXPECT_EQ(ask("lease6-add", lease)["result"], 0); }
    Json shrink(unsigned length) {
        lease["prefix-len"] = length;
        return ask("lease6-update", lease);
    }
    Json length() {
        return ask("lease6-get", {{"ip-address", lease["ip-address"]}})["arguments"]["prefix-len"];
    }
    /// Whether another client gets this address or prefix, with the exclusion of RFC 6603.
    bool gives(const char* text, const char* excluded = nullptr) {
        const Prefix prefix = *Prefix::from_text(text);
        Claim claim;
        claim.lease.kind = prefix.length == 128 ? LeaseKind::Na : LeaseKind::Pd;
        claim.lease.address = prefix.address;
        claim.lease.prefix_length = prefix.length;
        claim.lease.valid_lifetime = 3600;
        claim.lease.owner = to_bytes(prefix.address.bytes());
        if (excluded != nullptr) claim.excluded = *Prefix::from_text(excluded);
        const Writes writes{{}, {claim}};
        return frontend.leases.commit({&writes, 1})->front().kind == Outcome::Kind::Applied;
    }
};

TEST(LeaseCommands, EndALivePrefixBeforeTheyFreeAPartOfIt) {
    ShrinkingDesk desk;
    bool was_held = false;
    desk.store.before_commit = [&] {
        desk.store.before_commit = [&] {
            was_held = desk.length().is_null() && !desk.gives("2001:db8:100:80::/64");
        };
    };
    EXPECT_EQ(desk.shrink(64)["text"], "IPv6 lease updated.");
    EXPECT_TRUE(was_held);
    EXPECT_EQ(desk.length(), 64);
    EXPECT_TRUE(desk.gives("2001:db8:100:80::/64"));
}

TEST(LeaseCommands, SayHowToFinishAShrinkThatFailedHalfway) {
    ShrinkingDesk desk;
    desk.store.before_commit = [&] {
        desk.store.before_commit = [&] { desk.store.is_lost = true; };
    };
    EXPECT_EQ(
        desk.shrink(64)["text"],
        "the lease of 2001:db8:100::/56 may have ended without a new one (the database is "
        "gone): send the command again with 'force-create', or free the prefix with lease6-del");
    EXPECT_FALSE(desk.gives("2001:db8:100:80::/64"));
    desk.store.is_lost = false;
    desk.lease["force-create"] = true;
    EXPECT_EQ(desk.shrink(64)["result"], 0);
    EXPECT_EQ(desk.length(), 64);
}

// The store reports such a conflict when it gives up on a commit, whose first try may have worked.
TEST(LeaseCommands, FreeNothingIfTheEndOfAShrinkingPrefixIsInDoubt) {
    ShrinkingDesk desk;
    desk.store.reported_outcome = Outcome{Outcome::Kind::Conflict, {}, "the row is locked"};
    const Json answer = desk.shrink(64);
    EXPECT_EQ(answer["result"], 1);
    EXPECT_EQ(
        answer["text"],
        "the lease of 2001:db8:100::/56 may have ended without a new one (the row is locked): "
        "send the command again with 'force-create', or free the prefix with lease6-del");
    EXPECT_FALSE(desk.gives("2001:db8:100:80::/64"));
    EXPECT_EQ(desk.ask("lease6-del", {{"ip-address", "2001:db8:100::"}})["result"], 0);
    EXPECT_TRUE(desk.gives("2001:db8:100:80::/64"));
}

TEST(LeaseCommands, KeepAPrefixThatIsRewrittenJustBeforeItShrinks) {
    ShrinkingDesk desk;
    desk.store.before_commit = [&] { EXPECT_EQ(desk.shrink(56)["result"], 0); };
    EXPECT_EQ(desk.shrink(64)["result"], 4);
    EXPECT_EQ(desk.length(), 56);
}

TEST(LeaseCommands, KeepAPrefixWhoseSmallerLeaseCannotBeWritten) {
    ShrinkingDesk desk;
    ASSERT_TRUE(desk.gives("2001:db8:100:1::5/128", "2001:db8:100::/56"));
    EXPECT_EQ(desk.shrink(60)["result"], 4);
    desk.lease["user-context"] = {{"note", std::string(70'000, 'x')}};
    EXPECT_EQ(desk.shrink(64)["result"], 1);
    EXPECT_EQ(desk.length(), 56);
    desk.lease.erase("user-context");
    EXPECT_EQ(desk.shrink(64)["result"], 0);

    desk.lease["ip-address"] = "2001:db8:200:10::";
    desk.lease["prefix-len"] = 60;
    desk.lease["iaid"] = 2;
    ASSERT_EQ(desk.ask("lease6-add", desk.lease)["result"], 0);
    ASSERT_TRUE(desk.gives("2001:db8:200::/56", "2001:db8:200:10::/60"));
    EXPECT_EQ(desk.shrink(64)["result"], 4);
    EXPECT_EQ(desk.length(), 60);
}

TEST(LeaseCommands, AdmitThatAChangeWithoutMemoryIsInDoubt) {
    Desk desk;
    desk.store.before_commit = [] { throw std::bad_alloc(); };
    const Json answer =
        desk.ask("lease4-add", {{"ip-address", "10.0.0.1"}, {"hw-address", "02:00:00:00:00:02"}});
    EXPECT_EQ(answer["result"], 1);
    EXPECT_NE(desk.frontend.logged.at(0).find("may have taken effect"), std::string::npos);
}

TEST(LeaseCommands, MeanTheLeaseInUseOfADeviceThatHasTwo) {
    Desk desk;
    const std::string device = "02:00:00:00:00:01";
    desk.ask("lease4-add", {{"ip-address", "10.0.0.1"}, {"hw-address", device}, {"valid-lft", 60}});
    desk.ask("lease4-add",
             {{"ip-address", "10.0.0.2"}, {"hw-address", device}, {"client-id", "ff:01:02"}});
    const Json named{{"subnet-id", 1}, {"identifier-type", "hw-address"}, {"identifier", device}};
    EXPECT_EQ(desk.ask("lease4-get", named)["arguments"]["ip-address"], "10.0.0.2");
    EXPECT_EQ(desk.ask("lease4-del", named)["result"], 0);
    EXPECT_EQ(desk.ask("lease4-get", named)["arguments"]["ip-address"], "10.0.0.1");
}

TEST(LeaseCommands, RefuseAnUnknownArgumentAndAcceptThoseOfKea) {
    const auto added_with = [](const std::string& key) {
        return Desk().ask(
            "lease4-add",
            {{"ip-address", "10.0.0.1"}, {"hw-address", "02:00:00:00:00:01"}, {key, 60}});
    };
    EXPECT_EQ(added_with("valid-lifetime")["text"],
              "unsupported argument 'valid-lifetime': write 'valid-lft'");
    for (const char* key : {"host-name", "clientid", "expires", "remote", "id"})
        EXPECT_EQ(added_with(key)["result"], 1) << key;
    for (const char* key : {"cltt", "origin", "update-ddns"}) {
        EXPECT_EQ(added_with(key)["result"], 0) << key;
    }
    const Json bulk{{"deleted-leases", Json::array()}, {"lease", Json::array()}};
    EXPECT_EQ(Desk().ask("lease6-bulk-apply", bulk)["text"],
              "unsupported argument 'lease': write 'leases'");
    const Json entry{{"ip-address", "2001:db8::1"}, {"tyep", "IA_PD"}};
    EXPECT_EQ(Desk().ask("lease6-bulk-apply", {{"deleted-leases", Json::array({entry})}})["text"],
              "deleted-leases[0]: unsupported argument 'tyep': write 'type'");
}

TEST(LeaseCommands, SayThatReclaimingCoversBothFamilies) {
    const Json answer = Desk().ask("leases-reclaim", {{"remove", true}});
    EXPECT_EQ(answer["result"], 0);
    EXPECT_TRUE(answer.value("text", "").ends_with("both DHCPv4 and DHCPv6.")) << answer;
}

TEST(LeaseCommands, RefuseAPrefixWithoutItsType) {
    Desk desk;
    Json lease{{"ip-address", "2001:db8:0:100::"}, {"duid", "00:01:02"}, {"iaid", 1}};
    lease["prefix-len"] = 56;
    EXPECT_EQ(desk.ask("lease6-add", lease)["text"],
              R"('prefix-len' needs 'type': write "type": "IA_PD" for a prefix)");
    lease["prefix-len"] = 128;
    EXPECT_EQ(desk.ask("lease6-add", lease)["result"], 0);
}

TEST(LeaseCommands, TakeBackTheLeaseThatTheyShowed) {
    Desk desk;
    desk.lease(kTen + 1, 1);
    Json shown = desk.ask("lease4-get", {{"ip-address", "10.0.0.1"}})["arguments"];
    shown["update-ddns"] = false;
    EXPECT_EQ(desk.ask("lease4-update", shown)["result"], 0);
    EXPECT_EQ(desk.ask("lease4-del", shown)["result"], 0);
}

TEST(LeaseCommands, CopyALeaseWithoutEnd) {
    Desk desk;
    const std::int64_t now = desk.frontend.host_time().us / 1'000'000;
    Json lease{{"ip-address", "10.0.0.1"}, {"hw-address", "02:00:00:00:00:01"}};
    lease["expire"] = now * 1000;
    EXPECT_EQ(desk.ask("lease4-add", lease)["text"],
              "'expire' is too late: expected seconds since 1970");
    lease["valid-lft"] = kInfiniteLifetime;
    lease["expire"] = now - 86'400 + kInfiniteLifetime;
    EXPECT_EQ(desk.ask("lease4-add", lease)["result"], 0);
    EXPECT_EQ(desk.ask("lease4-get", lease)["arguments"]["valid-lft"], kInfiniteLifetime);
}

TEST(LeaseCommands, DeleteALeaseThatIsRenewedMeanwhile) {
    Desk desk;
    desk.lease(kTen + 1, 1);
    desk.store.before_commit = [&] { desk.lease(kTen + 1, 1); };
    EXPECT_EQ(desk.ask("lease4-del", {{"ip-address", "10.0.0.1"}})["result"], 0);
    EXPECT_EQ(desk.ask("lease4-get", {{"ip-address", "10.0.0.1"}})["result"], 3);
}

// The address went to another client between the search and the write.
TEST(LeaseCommands, DeleteNobodyElsesLease) {
    Desk desk;
    desk.lease(kTen + 1, 1);
    desk.store.before_commit = [&] {
        const Lease row = desk.frontend.leases.list({}, {})->rows.front();
        const Writes release{{{row.address, row.write_id, LeaseState::Released, false, 0}}, {}};
        EXPECT_TRUE(desk.frontend.leases.commit({&release, 1}));
        desk.lease(kTen + 1, 2);
    };
    EXPECT_EQ(desk.ask("lease4-del", {{"ip-address", "10.0.0.1"}})["result"], 3);
    EXPECT_EQ(desk.ask("lease4-get", {{"ip-address", "10.0.0.1"}})["result"], 0);
}

TEST(LeaseCommands, GiveALongAnswerInPieces) {
    Desk desk;
    const std::string context =
        R"({"password": "geheim", "x": ")" + std::string(60'000, 'x') + "\"}";
    for (std::uint8_t client = 1; client <= 170; ++client)
        desk.lease(kTen + client, client, context);
    const auto whole = [&](bool loses_database) {
        StoreAccess access{{test::borrowed(desk.store)}, desk.frontend};
        std::string text = *answer_unix(R"({"command": "lease4-get-all"})", {"ops", Role::ReadOnly},
                                        desk.frontend, &access);
        desk.store.is_lost = loses_database;
        for (std::string piece; !(piece = access.rest(access.stores)).empty(); text += piece) {
            EXPECT_LT(piece.size(), 2U << 20U);
        }
        EXPECT_EQ(text.find("geheim"), std::string::npos);
        return Json::parse(text);
    };
    const Json all = whole(false), cut = whole(true);
    EXPECT_EQ(all["text"], "170 IPv4 lease(s) found.");
    EXPECT_EQ(all["arguments"]["leases"].size(), 170U);
    EXPECT_EQ(cut["result"], 1);
    EXPECT_EQ(cut["text"], "the database is gone");
    EXPECT_FALSE(desk.ask("lease4-get-all", nullptr).contains("arguments"));
}

TEST(LeaseCommands, WalkThroughMoreThanAPage) {
    Desk desk;
    for (unsigned number = 1; number <= 2500; ++number) {
        const std::string hex = to_hex(Ip::v4(number).bytes(), ':');
        EXPECT_EQ(desk.ask("lease4-add", {{"ip-address", Ip::v4(kTen + number).text()},
                                          {"hw-address", "02:00:" + hex}})["result"],
                  0);
    }
    EXPECT_EQ(desk.ask("lease4-get-all", nullptr)["arguments"]["leases"].size(), 2500U);
    EXPECT_EQ(desk.ask("lease4-wipe", nullptr)["text"],
              "Deleted 2500 IPv4 lease(s) from subnet(s) 1");
}

TEST(LeaseCommands, AreLoggedWithWhoSentThem) {
    Desk desk;
    desk.ask("lease4-del", {{"ip-address", "10.0.0.1"}});
    desk.ask("lease4-get", {{"ip-address", "10.0.0.1"}});
    EXPECT_EQ(desk.frontend.logged,
              std::vector<std::string>{
                  R"(lease4-del {"ip-address":"10.0.0.1"} by ops: IPv4 lease not found.)"});
}

TEST(LeaseCommands, NameThemselvesAndTheirSenderInTheirEvents) {
    using enum LeaseEventKind;
    Desk desk;
    EventStore& outbox = *desk.frontend.stores.events;
    const auto expect_event = [&](const std::string& command, const Json& arguments,
                                  LeaseEventKind kind) {
        const SubscriberId id{command.starts_with("lease4") ? Family::V4 : Family::V6, command};
        ASSERT_TRUE(outbox.subscribe({id, ~LeaseEventKinds{0}}));
        desk.ask(command, arguments);
        const auto events = outbox.read(id, 10, 0).value();
        ASSERT_EQ(events.size(), 1U) << command;
        EXPECT_EQ(events[0].event.kind, kind) << command;
        ASSERT_NE(events[0].event.cause, nullptr) << command;
        EXPECT_EQ(*events[0].event.cause, (EventCause{.command = command, .caller = "ops"}));
    };
    const Json lease4{{"ip-address", "10.0.0.1"}, {"hw-address", "02:00:00:00:00:01"}};
    const Json lease6{
        {"ip-address", "2001:db8::1"}, {"duid", "00:03:00:01:02:00:00:00:00:01"}, {"iaid", 1}};
    expect_event("lease4-add", lease4, Assigned);
    expect_event("lease4-update", lease4, Renewed);
    expect_event("lease4-del", {{"ip-address", "10.0.0.1"}}, Released);
    expect_event("lease6-bulk-apply", {{"leases", Json::array({lease6})}}, Assigned);
    expect_event("lease6-wipe", {{"subnet-id", 1}}, Released);
}

TEST(LeaseCommands, WaitForTheStore) {
    test::SmallFrontend frontend;
    const std::string command = R"({"command": "lease4-get-all"})";
    EXPECT_FALSE(answer_unix(command, {}, frontend).has_value());
    EXPECT_FALSE(answer_http(command, {}, frontend).has_value());
}

}  // namespace
}  // namespace leasehold
