// From leases and reservations to the answers of device-list, on every SQL database.
#include "server/devices/device_indexer.h"

#include "base/text.h"
#include "tests/control/edits/editing.h"
#include "tests/store/bed.h"

namespace leasehold::test {

namespace {

constexpr auto kListedSite = R"(
Dhcp4:
  subnet4:
    - id: 1
      subnet: 10.1.0.0/16
      reservations:
        - {hw-address: "00:1b:a9:00:00:07", ip-address: 10.1.0.7, hostname: Plotter, comment: Büro Süd}
        - {hw-address: "02:00:00:00:00:08", hostname: roamer, comment: "sql://kim:hunter2@db"}
Dhcp6:
  subnet6: [{id: 1, subnet: "2001:db8::/64"}]
)";

class DeviceList : public ::testing::TestWithParam<BedKind> {
  public:
    DeviceList() {
        frontend.file = kListedSite;
        EXPECT_TRUE(frontend.reload());
        makers.add("MA-L,001BA9,\"Brother industries, LTD.\",Nagoya\n");
    }

    Json send(const std::string& command, const Json& arguments) {
        const Json request{{"command", command}, {"arguments", arguments}};
        const Json answer =
            Json::parse(answer_unix(request.dump(), {"ops"}, frontend, &access).value_or(""));
        EXPECT_NE(answer["result"], 1) << answer;
        return answer.value("arguments", Json());
    }
    void lease(int host, const std::string& hwaddr, const std::string& name,
               const Json& context = Json::object()) {
        send("lease4-add", {{"ip-address", "10.1.0." + std::to_string(host)},
                            {"hw-address", hwaddr},
                            {"hostname", name},
                            {"user-context", context}});
    }
    void follow() {
        for (DeviceIndexer* indexer : {&four, &six}) {
            indexer->read_configuration(frontend.configs());
            EXPECT_EQ(indexer->read_hosts(frontend.hosts), true);
            for (int step = 0; step < 2; ++step) {
                const auto done = indexer->follow();
                EXPECT_TRUE(done) << done.error().message;
            }
        }
    }
    static void walk(DeviceIndexer& indexer) {
        int steps = 0;
        while (!indexer.walk().value()) ASSERT_LT(++steps, 10);
    }
    static std::string column(const Json& page, const char* key = "hostname") {
        return join(page.at("devices"), " ", [&](const Json& one) { return one.value(key, "-"); });
    }
    std::string listed(const Json& arguments, const char* key = "hostname") {
        return column(send("device-list", arguments), key);
    }
    Json only(const std::string& text) {
        const Json devices = send("device-list", {{"text", text}}).at("devices");
        EXPECT_EQ(devices.size(), 1U) << devices;
        return devices.at(0);
    }

    const std::unique_ptr<Bed> bed = make_bed(GetParam());
    SmallFrontend frontend;
    StoreAccess access{bed->store().all, frontend};
    Makers makers;
    DeviceIndexer four{Family::V4, access.stores, makers}, six{Family::V6, access.stores, makers};
};

TEST_P(DeviceList, FindsAnyPartOfAnyValue) {
    lease(20, "0a:1b:2c:3d:4e:5f", "kims-laptop",
          json_for("{`comment`: `on loan`, `ISC`: {`relay-agent-info`: {`sub-options`: "
                   "`0x01054769312f39`}}}"));
    bed->sql(GetParam() == BedKind::Sqlite ? "UPDATE lease SET remote_id = x'73772d37'"
                                           : "UPDATE lease SET remote_id = 'sw-7'");
    send("lease6-add", json_for("{`ip-address`: `2001:db8::a:5`, `iaid`: 1, `hostname`: `six`, "
                                "`duid`: `00:03:00:01:00:1b:a9:00:00:09`}"));
    follow();
    for (const char* text :
         {"S-LAP", "1.0.20", "010.001.000.020", "3D:4E:5F", "0a-1b-2c", "2c3d.4e",
          "a:1b:2c:3d:4e:5f", "gi1/9", "'Gi1/9'", "0x4769", "sw-7", "loan", "10.1.0.20/30"})
        EXPECT_EQ(listed({{"text", text}}), "kims-laptop") << text;
    EXPECT_EQ(listed({{"text", "BÜRO"}}), "plotter");
    EXPECT_EQ(listed({{"text", "brother"}}), "plotter six");
    EXPECT_EQ(listed({{"text", "2001:0DB8:0::A:5"}}), "six");
    EXPECT_EQ(listed({{"type", "IA_NA"}, {"subnet-id", 1}}), "six");
    for (const char* text : {"%", "k_ms", "'", "hunter2", "10.1.0.8/29"})
        EXPECT_EQ(listed({{"text", text}}), "") << text;
    EXPECT_EQ(only("laptop")["private"], true);
    EXPECT_EQ(only("plotter")["private"], false);
}

TEST_P(DeviceList, FindsHewlettPackardByItsInitials) {
    makers.add("MA-L,001F29,Hewlett Packard,Houston\n");
    lease(20, "00:1f:29:00:00:20", "laser");
    follow();
    EXPECT_EQ(listed({{"text", "hp"}}), "laser");
}

TEST_P(DeviceList, PagesBothWaysInEveryOrder) {
    int host = 20;
    for (const char* name : {"b", "", "a", "b", ""}) {
        lease(host, "02:00:00:00:01:" + std::to_string(99 - host), name);
        ++host;
    }
    follow();
    EXPECT_EQ(listed({{"sort", "name"}}), "a b b plotter roamer - -");
    EXPECT_EQ(listed({{"sort", "name"}, {"descending", true}}), "roamer plotter b b a - -");
    EXPECT_EQ(listed({{"sort", "hw-address"}}), "plotter roamer - b a - b");
    for (const char* sort : {"address", "name", "hw-address", "maker", "kind", "since"}) {
        for (const bool descending : {false, true}) {
            const auto turn = [&](Json arguments) {
                arguments.update({{"sort", sort}, {"descending", descending}, {"limit", 3}});
                Json page = send("device-list", arguments);
                page.erase("time");
                return page;
            };
            const Json first = turn(Json::object()), second = turn({{"after", first.at("next")}});
            const Json third = turn({{"after", second.at("next")}});
            EXPECT_EQ(
                column(first, "key") + " " + column(second, "key") + " " + column(third, "key"),
                listed({{"sort", sort}, {"descending", descending}}, "key"));
            EXPECT_FALSE(third.contains("next"));
            EXPECT_EQ(third.at("count"), 7);
            EXPECT_EQ(turn({{"before", third.at("previous")}}), second);
            EXPECT_EQ(turn({{"before", second.at("previous")}}), first);
        }
    }
}

TEST_P(DeviceList, RemembersTheLastUseOfAReservation) {
    follow();
    EXPECT_EQ(listed({{"state", "unused"}}), "plotter roamer");
    EXPECT_EQ(only("plotter")["used"], false);
    lease(7, "00:1b:a9:00:00:07", "");
    lease(8, "02:00:00:00:00:08", "");
    follow();
    EXPECT_EQ(listed({{"state", "unused"}}), "");
    EXPECT_EQ(only("büro")["state"], "leased");
    bed->sql("DELETE FROM lease");
    EXPECT_EQ(only("büro")["state"], "ended");
    walk(four);
    EXPECT_EQ(listed({{"state", "unused"}}), "plotter");
    EXPECT_EQ(only("büro")["used"], true);
    lease(7, "02:00:00:00:00:09", "squatter");
    follow();
    EXPECT_EQ(listed({{"text", "10.1.0.7"}}, "state"), "leased reserved");
}

TEST_P(DeviceList, TellsAReleaseAtOnce) {
    lease(20, "02:00:00:00:00:20", "leaver");
    follow();
    EXPECT_FALSE(only("leaver").contains("released"));
    bed->sql("UPDATE lease SET state = 3");
    EXPECT_EQ(only("leaver")["released"], true);
}

TEST_P(DeviceList, KeepsAVendorClassOnlyForItsClient) {
    lease(20, "02:00:00:00:00:20", "pc");
    const DeviceSighting seen{device_key(Ip::v4(0x0a010014)),
                              sighted_client_hash(Bytes{1, 2, 0, 0, 0, 0, 0x20}), "MSFT 5.0\xff"};
    ASSERT_TRUE(access.stores.devices->add_sightings({&seen, 1}));
    follow();
    walk(four);
    EXPECT_EQ(only("windows")["vendor-class"], "MSFT 5.0\\xff");
    bed->sql("DELETE FROM lease");
    lease(20, "02:00:00:00:00:21", "next");
    ASSERT_TRUE(access.stores.devices->add_sightings({&seen, 1}));
    follow();
    EXPECT_FALSE(only("next").contains("kind"));
}

TEST_P(DeviceList, TakesNoHoldOfARestoreForADeviceOrAConflict) {
    lease(7, "02:00:00:00:00:20", "");
    bed->sql(
        R"(UPDATE lease SET owner = NULL, state = 1, user_context = '{"by": "after-restore"}')");
    follow();
    EXPECT_EQ(listed({{"state", "declined"}}), "");
    EXPECT_EQ(send("pool-map", {{"type", "V4"}, {"subnet-id", 1}})["addresses"][7]["state"],
              "reserved");
}

TEST_P(DeviceList, CatchesUpAfterAStormAndSaysSoMeanwhile) {
    const auto state = [&] {
        const Json page = send("device-list", {{"limit", 1}});
        return std::pair(page.at("complete").get<bool>(), page.at("count").get<std::size_t>());
    };
    follow();
    walk(four);
    walk(six);
    EXPECT_EQ(state(), std::pair(true, 2UL));
    constexpr std::uint32_t kClients = 20 * kBatchMax;
    std::vector<Writes> batch;
    for (std::uint32_t number = 0; number < kClients; ++number) {
        Lease lease;
        lease.address = Ip::v4(0x0a010100 + number);
        lease.valid_lifetime = 3600;
        lease.owner = owner_key(LeaseKind::V4, 0, number, {ClientId::Kind::HardwareAddress, {1}});
        batch.push_back({{}, {{lease}}});
        if (batch.size() == kBatchMax) access.leases.commit(std::exchange(batch, {})).value();
    }
    EXPECT_EQ(four.follow(), false);
    EXPECT_FALSE(state().first);
    walk(four);
    EXPECT_EQ(state(), std::pair(true, kClients + 2UL));
    bed->sql("DELETE FROM lease");
    walk(four);
    EXPECT_EQ(state().second, 2U);
}

TEST_P(DeviceList, KeepsStoredReservationsUntilItHasReadThem) {
    frontend.hosts.emplace_back(bed->session());
    Json hosts =
        json_for("[{`subnet-id`: 1, `hw-address`: `02:00:00:00:00:30`, `hostname`: `stored`}]");
    send("reservation-bulk-apply", {{"reservations", hosts}, {"block", true}});
    follow();
    DeviceIndexer successor(Family::V4, access.stores, makers);
    successor.read_configuration(frontend.configs());
    ASSERT_TRUE(successor.follow());
    walk(successor);
    EXPECT_EQ(listed({{"state", "blocked"}}), "stored");
    send("reservation-bulk-apply", {{"deleted-reservations", hosts}});
    follow();
    EXPECT_EQ(listed({{"state", "reserved"}}), "plotter roamer");
}

INSTANTIATE_TEST_SUITE_P(, DeviceList,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb));

}  // namespace

}  // namespace leasehold::test
