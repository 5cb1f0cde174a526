// rehearse, by the real program: its files, its database and its exit codes.

#include <fstream>

#include "tests/admin/admin_words.h"
#include "tests/admin/rehearse/old_traffic.h"

namespace leasehold::test {
namespace {

/// Client 1 extends its lease of 192.0.2.20, for ever, so that it is live whenever the test runs.
std::string captured_renewal(bool as_pcapng) {
    Packet4 request = client_message(MessageType4::Request, 1);
    request.ciaddr = in_subnet(20);
    Writer out;
    const auto words = [&](std::initializer_list<std::uint32_t> all) {
        for (const std::uint32_t word : all) out.u32(word);
    };
    constexpr std::uint32_t kRawIp = 101;
    if (as_pcapng) {
        words({0x0a0d0d0a, 28, 0x1a2b3c4d, 0x10000, ~0U, ~0U, 28, 1, 20, kRawIp << 16U, 0, 20});
    } else {
        words({0xa1b2c3d4, 0x20004, 0, 0, 0xffff, kRawIp});
    }
    for (const Packet4& packet : {request, old_reply(request, 20, ~0U)}) {
        const Bytes frame = as_ip_packet(packet);
        const auto size = static_cast<std::uint32_t>(frame.size());
        if (as_pcapng) words({6, size + 32, 0});
        words({400'000, 0, size, size});
        out.bytes(frame);
        if (as_pcapng) out.u32(size + 32);
    }
    return to_string(out.view());
}

class RehearseTest : public testing::TestWithParam<DatabaseType> {
  protected:
    void SetUp() override { ASSERT_EQ(run("db-init", database_.config()).exit_code, 0); }

    std::string file(const std::string& name, const std::string& content) {
        std::ofstream(folder_.path() + "/" + name) << content;
        return folder_.path() + "/" + name;
    }
    void expect_exit(int code, const std::string& words, std::vector<std::string> more,
                     const std::vector<std::string>& parts = {}) {
        more.insert(more.end(), {"--config", file("new.yaml", config_)});
        const ProgramResult result = run(words, database_.config(), more);
        EXPECT_EQ(result.exit_code, code) << result;
        expect_says(result.output + result.errors, parts);
    }

    ScratchFolder folder_;
    ScratchDatabase database_{GetParam()};
    std::string config_ = moved_config("", "valid-lifetime: 4294967295,");
};

TEST_P(RehearseTest, FindsALeaseUntilItIsImported) {
    const std::string capture = file("old.pcapng", captured_renewal(true));
    expect_exit(2, "rehearse", {"-i", capture}, {"that the database lacks", "192.0.2.20"});
    EXPECT_EQ(database_.value("SELECT count(*) FROM lease"), "0");
    const std::string leases = file("leases", "0 02:00:00:00:00:01 192.0.2.20 * *\n");
    expect_exit(0, "import dnsmasq-leases", {"-i", leases});
    expect_exit(0, "rehearse", {"-i", capture}, {"Found no difference."});
    expect_exit(2, "rehearse", {"-i", file("cut", captured_renewal(false) + "x")},
                {"no difference, but a part"});
    expect_exit(0, "rehearse", {"--hw-address", "02:00:00:00:00:01", "--relay", "192.0.2.1"},
                {"192.0.2.20 "});
}

TEST_P(RehearseTest, TakesObjectsAndReservationsFromTheDatabase) {
    const std::string objects = file("objects.yaml", config_);
    config_ =
        "Dhcp4: {config-control: {use-lease-database: true},"
        " hosts-databases: [{type: postgresql, name: leasehold, user: leasehold}]}";
    expect_exit(0, "config import", {objects});
    database_.run(
        "INSERT INTO reservation (subnet_id, identifier_type, identifier, address) "
        "VALUES (1, 'circuit-id', '70:31', '192.0.2.200')");
    expect_exit(0, "rehearse",
                {"--hw-address=02:00:00:00:00:01", "--relay=192.0.2.1", "--option=circuit-id=p1"},
                {"192.0.2.200", "from reservation circuit-id="});
}

TEST_P(RehearseTest, NamesASettingThatTheDatabaseOverrides) {
    const std::string objects = file("objects.yaml", config_);
    config_ = "Dhcp4: {config-control: {use-lease-database: true}, valid-lifetime: 600}";
    expect_exit(0, "config import", {objects});
    expect_exit(0, "rehearse", {"--hw-address=02:00:00:00:00:01", "--relay=192.0.2.1"},
                {"Using revision 1 ", "overrides the file: 1 setting, such as "});
}

TEST_P(RehearseTest, FindsAPrefixByTheIaidInOption25) {
    config_ =
        "Dhcp6: {subnet6: [{id: 1, subnet: '2001:db8::/64',"
        " pd-pools: [{prefix: 'fd00::', prefix-len: 32, delegated-len: 56}]}]}";
    const std::string leases = file("leases",
                                    "ia-pd 02:00:00:00:00:03:00:01:02:00:00:00:00:01 {"
                                    " iaprefix fd00:0:7:700::/56 { binding state active;"
                                    " preferred-life 60; max-life 60; ends never; } }\n");
    expect_exit(0, "import isc-leases", {"-i", leases});
    expect_exit(0, "rehearse",
                {"--duid=00030001020000000001", "--relay=2001:db8::1",
                 "--option=25=0x000000020000000000000000"},
                {"fd00:0:7:700::/56"});
}

TEST_P(RehearseTest, SaysWhatIsWrongWithItsInput) {
    const std::string whole = captured_renewal(false);
    expect_exit(2, "rehearse", {"-i", file("cut", whole + "x")}, {"damaged after 2 packets"});
    expect_exit(1, "rehearse", {"-i", file("half", whole.substr(0, 400))}, {"nothing in the"});
    expect_exit(1, "rehearse", {"-i", file("text", config_)}, {"expected a pcap or pcapng"});
    expect_exit(1, "rehearse", {"-i", "x", "--ignore", "ruters"}, {"got 'ruters'"});
    expect_exit(1, "rehearse", {"-i", "x", "--server-address", "192.0.2.1/33"}, {"192.0.2.1/24"});
    expect_exit(1, "rehearse", {}, {"either a capture"});
}

INSTANTIATE_TEST_SUITE_P(On, RehearseTest,
                         testing::Values(DatabaseType::Sqlite, DatabaseType::Postgres,
                                         DatabaseType::MySql),
                         kind_of_database);

}  // namespace
}  // namespace leasehold::test
