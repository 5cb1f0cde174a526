// dhcpd's lease file as it is found: rewritten, cut, saved elsewhere, or none at all; by the reader
// and by the real program.

#include "admin/import/isc/isc_source.h"

#include <sys/stat.h>

#include <thread>

#include "tests/admin/admin_words.h"
#include "tests/support/files.h"
#include "tests/support/scratch_folder.h"

namespace leasehold {
namespace {

constexpr const char* kConfiguration =
    R"({"Dhcp4": {"subnet4": [{"id": 9, "subnet": "192.0.2.0/24",
                              "pools": [{"pool": "192.0.2.10 - 192.0.2.200"}]}]}})";

std::string lease(unsigned last_octet, const std::string& more = "") {
    const std::string octet = std::to_string(last_octet);
    return "lease 192.0.2." + octet +
           " {\n  ends never;\n  hardware ethernet 02:00:00:00:00:" + octet + ";\n" + more + "}\n";
}

class IscFileTest : public testing::Test {
  protected:
    IscFileTest() {
        PlannedSubnet subnet;
        subnet.id = 9;
        subnet.prefix = Prefix::from_text("192.0.2.0/24").value();
        plan_ = SubnetPlan({subnet});
    }
    std::string path(const std::string& name) const { return folder_.path() + "/" + name; }
    void write(const std::string& name, const std::string& text) const {
        std::ofstream(path(name), std::ios::binary) << text;
    }
    Result<IscSource> open(const std::string& text) const {
        write("dhcpd.leases", text);
        return InputFile::open(path("dhcpd.leases")).and_then([&](InputFile file) {
            return IscSource::open(std::move(file), plan_);
        });
    }
    /// The last octets of what is read.
    std::string read(const std::string& text) const {
        auto source = open(text);
        if (!source) return source.error().message;
        std::string octets;
        const auto page = source->next_page().value();
        for (const SourceLease& one : page)
            octets +=
                (octets.empty() ? "" : " ") + std::to_string(one.lease.address.number() & 255);
        return octets;
    }

    test::ScratchFolder folder_;
    SubnetPlan plan_;
};

TEST_F(IscFileTest, IgnoresTheDuidOfADhcpv4Server) {
    const std::string duid = "server-duid 00:03:00:01:02:00:00:00:00:0b;\n";
    EXPECT_TRUE(open(duid + lease(10)).value().server_duid().empty());
    const std::string lease6 =
        "ia-na 01:00:00:00:00:03:00:01:02:00:00:00:00:01 {\n"
        "  iaaddr 2001:db8::5 { binding state active; ends never; }\n}\n";
    EXPECT_EQ(open(duid + lease6).value().server_duid().size(), 10U);
}

TEST_F(IscFileTest, PutsEachLeaseIntoItsSubnetInTheOrderOfAddresses) {
    auto source = open(
        "lease 203.0.113.1 { ends never; }\n"
        "lease 192.0.2.2 { ends epoch 5; binding state abandoned; uid 01:02; }\n"
        "lease 192.0.2.3 { ends never; }\n"
        "lease 192.0.2.1 { ends never; hardware token-ring 02:00:00:00:00:01; }\n");
    ASSERT_TRUE(source) << source.error().message;
    const auto page = source->next_page().value();
    ASSERT_EQ(page.size(), 4U);
    EXPECT_EQ(page[0].lease.subnet_id, 9U);
    EXPECT_EQ(page[0].lease.owner, (Bytes{4, 0, 0, 0, 9, 0, 0, 0, 0, 1, 6, 2, 0, 0, 0, 0, 1}));
    EXPECT_TRUE(page[1].lease.owner.empty()) << "abandoned";
    EXPECT_EQ(page[1].skipped, "");
    EXPECT_EQ(page[2].skipped, "it names no client");
    EXPECT_EQ(page[3].skipped, "no subnet of the configuration holds it");
    EXPECT_TRUE(source->next_page().value().empty());
    EXPECT_EQ(source->next_page().value(), page) << "and anew";
}

TEST_F(IscFileTest, SaysThatADelegatedPrefixNeedsAPool) {
    auto source = open("ia-pd 11:00:00:00:00:03 {\n  iaprefix 2001:db8::/56 { ends never; }\n}\n");
    ASSERT_TRUE(source) << source.error().message;
    EXPECT_EQ(source->next_page().value().at(0).skipped,
              "no 'pd-pools' of the configuration hold it");
}

TEST_F(IscFileTest, TakesTheLastEntryOfAnAddress) {
    auto source = open(lease(2, "  client-hostname \"a\";\n") + lease(1) +
                       lease(2, "  client-hostname \"b\";\n"));
    ASSERT_TRUE(source) << source.error().message;
    EXPECT_EQ(source->entries(), 3U);
    const auto page = source->next_page().value();
    ASSERT_EQ(page.size(), 2U);
    EXPECT_EQ(page[1].lease.hostname, "b");
}

TEST_F(IscFileTest, ReadsTheFileAsOthersSaveIt) {
    const std::string plain = "# written by dhcpd\n" + lease(11) + lease(12);
    EXPECT_EQ(read(plain), "11 12");
    EXPECT_EQ(read("\xef\xbb\xbf" + lease(11) + lease(12)), "11 12") << "a byte-order mark";
    std::string windows;
    for (const char c : plain) windows += c == '\n' ? "\r\n" : std::string(1, c);
    EXPECT_EQ(read(windows), "11 12");
    EXPECT_NE(read("\xff\xfel").find("save it as UTF-8"), std::string::npos);
}

TEST_F(IscFileTest, LosesNoOtherEntryToOneThatIsBroken) {
    auto source =
        open(lease(11) + "lease 192.0.2.12 {\n  ends never;\n" + lease(13) +
             "lease 192.0.2.14 {\n  uid \"a;\n}\n" + lease(15) + "lease 192.0.2.16 {\n  st");
    ASSERT_TRUE(source) << source.error().message;
    EXPECT_EQ(source->next_page().value().size(), 3U);
    ASSERT_EQ(source->unreadable(), 3U);
    EXPECT_EQ(source->problems()[0].line, 5);
    EXPECT_EQ(source->problems()[2].line, 18);
    const std::string long_one(IscSource::kEntryMax, 'a');
    source = open(lease(11) + "lease 192.0.2.12 { uid \"" + long_one + "\"; }\n" + lease(13));
    ASSERT_TRUE(source) << source.error().message;
    EXPECT_EQ(source->next_page().value().size(), 2U);
    EXPECT_EQ(source->problems().at(0).what, "an entry of more than 1 MiB");
}

TEST_F(IscFileTest, RefusesAFileWithoutAnyLease) {
    for (const char* text :
         {"", "# nothing yet\nauthoring-byte-order little-endian;\n", "\xef\xbb\xbf",
          "lease 192.0.2.x {\n}\n",
          "default-lease-time 600;\nhost a { hardware ethernet 02:00:00:00:00:01; }\n"})
        EXPECT_NE(read(text).find("holds no lease of dhcpd"), std::string::npos) << text;
    EXPECT_NE(read("option domain-name \"a\";\nsubnet 192.0.2.0 netmask 255.255.255.0 {\n}\n")
                  .find("line 1: 'option' is no part of a lease file"),
              std::string::npos);
}

/// By leasehold-admin, into SQLite.
class IscImport : public IscFileTest {
  protected:
    void SetUp() override {
        write("leasehold.json", kConfiguration);
        ASSERT_EQ(run("db-init", database_.config()).exit_code, 0);
    }
    ProgramResult import_file(const std::string& text) {
        write("dhcpd.leases", text);
        return import_path(path("dhcpd.leases"));
    }
    ProgramResult import_path(const std::string& file) {
        return run("import isc-leases", database_.config(),
                   {"-i", file, "--config", path("leasehold.json")});
    }
    std::string leases() { return database_.value("SELECT count(*) FROM lease"); }

    ScratchDatabase database_{DatabaseType::Sqlite};
};

TEST_F(IscImport, BringsLeasesAndHosts) {
    const std::string host =
        "host node01 {\n  dynamic;\n  hardware ethernet 02:00:00:00:10:01;\n"
        "  fixed-address 192.0.2.100;\n}\n";
    const ProgramResult done = import_file(lease(11) + host);
    EXPECT_EQ(done.exit_code, 0) << done;
    expect_says(done.output,
                {"Everything is here", "Reservations: 1 read, 1 added", "'hosts-databases'"});
    EXPECT_EQ(leases(), "1");
    EXPECT_EQ(database_.value("SELECT address FROM reservation WHERE subnet_id = 9"),
              "192.0.2.100");
    EXPECT_EQ(import_file(lease(11) + host).exit_code, 0) << "again";
}

TEST_F(IscImport, ReviewsItsHosts) {
    const auto host = [](const std::string& number, const std::string& address) {
        return "host h" + number + " { hardware ethernet 02:00:00:00:10:" + number +
               "; fixed-address " + address + "; }\n";
    };
    const ProgramResult stopped =
        import_file(lease(11) + host("01", "192.0.2.11") + host("02", "192.0.2.255"));
    EXPECT_EQ(stopped.exit_code, 1) << stopped;
    expect_says(stopped.errors, {"1 live lease reserved for another client: 192.0.2.11",
                                 "192.0.2.255 is the broadcast address", "Add --yes"});
    EXPECT_EQ(leases(), "1");
    EXPECT_EQ(database_.value("SELECT count(*) FROM reservation"), "0");
    const ProgramResult confirmed =
        run("import isc-leases", database_.config(),
            {"-i", path("dhcpd.leases"), "--config", path("leasehold.json"), "--yes"});
    EXPECT_EQ(confirmed.exit_code, 0) << confirmed;
    EXPECT_EQ(database_.value("SELECT count(*) FROM reservation"), "2");
}

// As a frontend does, which a second import meets.
TEST_F(IscImport, KnowsTheClientsOfASharedNetworkByItsLowestId) {
    write("leasehold.json", R"({"Dhcp4": {"shared-networks": [{"name": "n", "subnet4": [
        {"id": 0, "subnet": "198.51.100.0/24"}, {"id": 0, "subnet": "192.0.2.0/24"}]}]}})");
    EXPECT_EQ(import_file(lease(11)).exit_code, 0);
    EXPECT_EQ(database_.value("SELECT subnet_id || ' ' || hex(substr(owner, 2, 4)) FROM lease"),
              "2 00000001");
}

TEST_F(IscImport, NamesTheRemedyForAWrongConfiguration) {
    ASSERT_EQ(import_file(lease(11)).exit_code, 0);
    write("leasehold.json", R"({"Dhcp4": {"subnet4": [{"id": 7, "subnet": "192.0.2.0/24"}]}})");
    expect_says(import_file(lease(11)).output, {"keep the subnet ids of the first import"});
    write("leasehold.json", R"({"Dhcp4": {"config-control": {"use-lease-database": true}}})");
    expect_says(import_file(lease(11)).output, {"run `config import` first"});
}

TEST_F(IscImport, SaysWhatItLeavesOutWithAnExitCode) {
    // Another zone than UTC, another subnet, no end.
    const ProgramResult done =
        import_file(lease(11) + "lease 192.0.2.12 {\n  ends 1 2038/01/18 10:00:00 CET;\n}\n" +
                    "lease 203.0.113.1 {\n  ends never;\n}\nlease 192.0.2.13 {\n  ends");
    EXPECT_EQ(done.exit_code, 1) << done;
    expect_says(done.output, {"MISSING: its 'ends' is no date (first 192.0.2.12)",
                              "MISSING: no subnet of the configuration holds it"});
    expect_says(done.errors, {"dhcpd.leases:11: this entry has no end"});
    EXPECT_EQ(leases(), "1");
    // What has ended is missed by nobody.
    const std::string ended = "lease 203.0.113.1 {\n  ends 1 2025/01/18 10:00:00;\n}\n";
    EXPECT_EQ(import_file(lease(11) + ended).exit_code, 0);
    const ProgramResult cut = import_file(lease(11) + "lease 192.0.2.13 {\n  ends");
    EXPECT_EQ(cut.exit_code, 1) << cut;
    expect_says(cut.errors, {"what could be read is here", "1 warning"});
}

const std::string kInterim = R"(set ddns-fwd-name = "PC.example.org.";
    set ddns-txt = "00112233445566778899aabbccddeeff00";)";
const std::string kPointer = R"(set ddns-rev-name = "11.2.0.192.in-addr.arpa.";)";
constexpr const char* kNames =
    "SELECT hostname || ' ' || fqdn_forward || fqdn_reverse || user_context FROM lease";
constexpr const char* kInterimRow = R"(pc.example.org 11{"dhcpd-dns":{"name":"pc.example.org",)"
                                    R"("ptr":true,"txt":"00112233445566778899aabbccddeeff00"}})";

TEST_F(IscImport, NotesWhatDhcpdHasPutIntoDns) {
    const std::string standard = R"(set ddns-fwd-name = "a.b"; set ddns-dhcid = "\000\001\001)" +
                                 std::string(32, 'w') + "\";";
    const std::pair<std::string, std::string> cases[] = {
        {kInterim + kPointer + "client-hostname \"other\";", kInterimRow},
        {standard, R"(a.b 10{"dhcpd-dns":{"dhcid":"000101)" + std::string(64, '7') +
                       R"(","name":"a.b","ptr":false}})"},
        {kPointer + R"(set ddns-client-fqdn = "a.b";)",
         R"(a.b 01{"dhcpd-dns":{"name":"a.b","ptr":true}})"}};
    for (const auto& [statements, row] : cases) {
        expect_says(import_file(lease(11, statements)).output,
                    {"has put 1 name into DNS", "Everything is here"});
        EXPECT_EQ(database_.value(kNames), row);
    }
}

TEST_F(IscImport, SaysWhichNamesItCannotTakeOver) {
    const ProgramResult done =
        import_file(lease(10, kInterim + "binding state released;") + lease(11, kPointer) +
                    lease(12, kInterim + R"(set ddns-txt = "v=spf1";)") +
                    lease(13, kInterim + R"(set ddns-fwd-name = "\377.example.org";)"));
    expect_says(done.output,
                {"3 names in DNS cannot be taken over (first 192.0.2.11)", "except for"});
    EXPECT_EQ(done.output.find("has put"), std::string::npos);
    EXPECT_EQ(database_.value("SELECT count(*) FROM lease WHERE user_context <> ''"), "0");
    EXPECT_EQ(database_.value("SELECT count(*) FROM lease WHERE state = 0"), "3");
}

std::string lease_until(const std::string& year, const std::string& more = "") {
    return lease(11, "starts 1 2024/01/01 00:00:00; ends 1 " + year + "/01/01 00:00:00;" + more);
}

TEST_F(IscImport, KeepsTheNameThatOnlyOneFailoverPartnerKnows) {
    const std::string named = lease_until("2081", kInterim + kPointer);
    const std::string outside_dns = lease_until("2081", "client-hostname \"pc\";");
    const auto import_both = [&](const std::string& first, const std::string& second) {
        database_.run("DELETE FROM lease");
        for (const std::string& file : {first, second, first}) {
            const ProgramResult done = import_file(file);
            EXPECT_EQ(done.exit_code, 0) << done;
        }
        return database_.value(kNames);
    };
    for (const char* year : {"2080", "2081", "2082"}) {
        EXPECT_EQ(import_both(named, lease_until(year)), kInterimRow) << year;
        EXPECT_EQ(import_both(lease_until(year), named), kInterimRow) << year;
    }
    EXPECT_EQ(import_both(lease_until("2081"), outside_dns), "pc 00");
}

TEST_F(IscImport, DoesNotRenameALeaseThatAFrontendHasRenewed) {
    ASSERT_EQ(import_file(lease_until("2081")).exit_code, 0);
    database_.run(
        "UPDATE lease SET hostname = 'new', expires_at = changed_at + valid_lifetime * 1000000");
    expect_says(import_file(lease_until("2081", kInterim)).output, {"renewed here since"});
    EXPECT_EQ(database_.value(kNames), "new 00");
}

TEST_F(IscImport, ReadsAPipe) {
    const std::string pipe = path("pipe");
    ASSERT_EQ(mkfifo(pipe.c_str(), 0600), 0);
    std::thread writer([&] { std::ofstream(pipe, std::ios::binary) << lease(11) << lease(12); });
    const ProgramResult done = import_path(pipe);
    writer.join();
    EXPECT_EQ(done.exit_code, 0) << done;
    EXPECT_EQ(leases(), "2");
}

}  // namespace
}  // namespace leasehold
