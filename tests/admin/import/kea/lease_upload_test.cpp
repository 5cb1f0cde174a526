// lease-dump, lease-upload and import kea-csv, by the real program.

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "admin/import/input_file.h"
#include "admin/import/kea/kea_csv.h"
#include "admin/import/kea/kea_files.h"
#include "store/leases/lease_loader.h"
#include "tests/admin/admin_words.h"
#include "tests/support/private_process.h"
#include "tests/support/scratch_folder.h"

namespace leasehold {
namespace {

using test::text_of_file;

/// All that is to live lives until then.
constexpr std::int64_t kNow = 4'000'000'000;  // in 2096
constexpr std::int64_t kDay = 24 * 3600;

void write_file(const std::string& path, const std::string& text) {
    std::ofstream(path, std::ios::binary) << text;
}

std::string header4() { return std::string(kea_csv_header(KeaFamily::V4)) + "\n"; }
std::string header6() { return std::string(kea_csv_header(KeaFamily::V6)) + "\n"; }

/// A line of kea-leases4.csv: 10.0.0.n for client n, until this second.
std::string line4(unsigned n, std::int64_t end, const std::string& lifetime = "3600",
                  const std::string& rest = "1,0,0,host,0,") {
    const std::string last = std::to_string(n);
    return "10.0." + std::to_string(n / 256) + '.' + std::to_string(n % 256) + ",02:00:00:00:" +
           to_hex(Bytes{static_cast<std::uint8_t>(n / 256), static_cast<std::uint8_t>(n % 256)},
                  ':') +
           ",," + lifetime + ',' + std::to_string(end) + ',' + rest + "\n";
}

/// Everything that a lease file can say, once each.
std::string all_kinds4(std::int64_t now) {
    const std::string hour = std::to_string(now + 3600);
    return header4() + line4(1, now + 3600) + line4(2, now + kDay, "86400", "7,1,1,a.b,0,{}") +
           line4(3, 4'294'967'295, "4294967295") + line4(4, 5'000'000'000) +
           line4(5, now - 60, "3600", "1,0,0,,2,") + line4(6, now - 60, "3600", "1,0,0,,3,") +
           "10.0.0.7,,,600," + hour + ",1,0,0,,1,\n" + "10.0.0.8,02:00:00:00:00:08," +
           to_hex(Bytes(255, 0xfe), ':') + ",3600," + hour +
           ",1,0,1,x\xc3\xbc,0,{ \"a\": 1&#x2c \"b\": \"&#x26&#x0a\" }\n";
}

std::string all_kinds6(std::int64_t now) {
    const std::string hour = std::to_string(now + 3600);
    return header6() + "2001:db8::1,00:01:02:03,3600," + hour +
           ",1,1800,0,7,128,0,0,h,02:00:00:00:00:01,0,,1,0\n" + "2001:db8::2,00:00:00,600," + hour +
           ",1,300,0,0,128,0,0,,,1,,,\n" +
           "2001:db8:1::,00:01:02:03,4294967295,4294967295,1,"
           "4294967295,2,7,56,0,0,,,0,{},,\n";
}

class LeaseFile : public testing::Test {
  protected:
    void SetUp() override { ASSERT_EQ(run("db-init", database_.config()).exit_code, 0); }

    std::string path(const std::string& name) const { return folder_.path() + "/" + name; }
    ProgramResult upload(const std::string& text, const std::string& family = "-4") const {
        write_file(path("in.csv"), text);
        return run("lease-upload", database_.config(), {family, "-i", path("in.csv")});
    }
    std::string dump() const {
        const ProgramResult done =
            run("lease-dump", database_.config(), {"-4", "-o", path("out.csv"), "-y"});
        EXPECT_EQ(done.exit_code, 0) << done;
        return text_of_file(path("out.csv"));
    }

    ScratchDatabase database_{DatabaseType::Sqlite};
    test::ScratchFolder folder_;
};

// Round the dialects, and back to the first.
TEST(LeaseFiles, ComeBackAsTheyWentInOnEveryDialect) {
    const test::ScratchFolder folder;
    const std::string file = folder.path() + "/leases.csv";
    const ScratchDatabase sqlite(DatabaseType::Sqlite), postgres(DatabaseType::Postgres),
        mariadb(DatabaseType::MySql);
    const std::int64_t now = std::stoll(sqlite.value("SELECT strftime('%s','now')"));
    for (const ScratchDatabase* database : {&sqlite, &postgres, &mariadb}) {
        ASSERT_EQ(run("db-init", database->config()).exit_code, 0);
        for (const auto& [family, text] :
             {std::pair("-4", all_kinds4(now)), std::pair("-6", all_kinds6(now))}) {
            write_file(file, text);
            for (const char* became : {"added", "kept: there already"}) {
                const ProgramResult done =
                    run("lease-upload", database->config(), {family, "-i", file});
                EXPECT_EQ(done.exit_code, 0) << done;
                EXPECT_EQ(done.errors, "");
                expect_says(done.output, {became});
                const ProgramResult dumped =
                    run("lease-dump", database->config(), {family, "-o", file, "-y"});
                EXPECT_EQ(dumped.exit_code, 0) << dumped;
                // One identifier of IPv4 has 255 octets.
                const bool warns = dumped.errors.find("more than 128 octets") != std::string::npos;
                EXPECT_EQ(warns, text.starts_with(header4())) << dumped;
                EXPECT_EQ(text_of_file(file), text);
            }
        }
    }
}

TEST_F(LeaseFile, OverwritesNothingWithoutBeingTold) {
    write_file(path("out.csv"), "precious");
    const auto ask = [&](const std::string& answer) {
        auto words = command("lease-dump", database_.config(), {"-4", "-o", path("out.csv")});
        words.insert(words.begin(), {"sh", "-c", "echo " + answer + " | \"$0\" \"$@\"",
                                     program_folder() + "/leasehold-admin"});
        words.erase(words.begin() + 4);
        return run_program(words);
    };
    for (const char* no : {"n", "", "maybe"}) {
        expect_refused(ask(no), {"exists and was left as it is"});
        EXPECT_EQ(text_of_file(path("out.csv")), "precious");
    }
    EXPECT_EQ(ask("y").exit_code, 0);
    EXPECT_EQ(text_of_file(path("out.csv")), header4());
}

TEST_F(LeaseFile, NeedsAFamilyAFileAndASchema) {
    expect_refused(run("lease-dump", database_.config(), {"-o", "x"}), {"-4 or -6"});
    expect_refused(run("lease-dump", database_.config(), {"-4"}), {"-o FILE"});
    expect_refused(run("lease-upload", database_.config(), {"-4"}), {"-i FILE"});
    expect_refused(run("lease-upload", database_.config(), {"-i", path("none")}), {path("none")});
    expect_refused(run("import kea-csv", database_.config(), {"-i", path("none")}), {path("none")});
    expect_refused(run("lease-dump", database_.config(), {"-4", "-o", "/nowhere/x"}),
                   {"/nowhere/x", "there is no folder /nowhere", "(-o)"});
    expect_refused(run("lease-dump", database_.config(), {"-4", "-o", folder_.path()}),
                   {"is a folder"});
    write_file(path("in.csv"), header6());
    expect_refused(run("lease-upload", database_.config(), {"-4", "-i", path("in.csv")}),
                   {"IPv6, not IPv4"});
    write_file(path("in.csv"), "a,b\n");
    expect_refused(run("lease-upload", database_.config(), {"-4", "-i", path("in.csv")}),
                   {"in.csv:1:", "not the header"});
    database_.clear();
    database_.session();
    expect_refused(run("lease-dump", database_.config(), {"-4", "-o", path("x")}), {"db-init"});
    expect_refused(run("lease-upload", database_.config(), {"-4", "-i", path("in.csv")}),
                   {"in.csv:1"});
}

TEST_F(LeaseFile, NamesTheServerThatAFileIsOf) {
    struct Case {
        std::string text, said;
    };
    const std::string dnsmasq = "this is a lease file of dnsmasq: leasehold-admin import dnsmasq";
    const std::string client = "this is a lease file of dhclient, which is a client";
    const std::string windows = "this is a list of Windows DHCP: leasehold-admin import windows";
    const Case cases[] = {
        {"duid 00:01:00:01\n", "in:1: " + dnsmasq},
        {"lease {\n  interface \"eth0\";\n  fixed-address 192.0.2.10;\n}\n", "in:1: " + client},
        {"default-duid \"\\000\\001\";\nlease6 {\n}\n", "in:1: " + client},
        {"\n4000000000 02:00:00:00:00:01 192.0.2.10 printer *\n", "in:2: " + dnsmasq},
        {"[ {\n  \"arguments\": {\n", "in:1: this is JSON, such as Kea answers"},
        {"\"IPAddress\",\"ScopeId\",\"ClientId\"\r\n", "in:1: " + windows},
        {"<?xml version=\"1.0\"?>\n<DHCPServer>\n</DHCPServer>\n", "in:2: " + windows},
    };
    const auto imported = [&](const std::string& source) {
        return run("import " + source, database_.config(),
                   {"-i", path("in"), "--config", path("config")});
    };
    write_file(path("config"), "Dhcp4: { subnet4: [ {id: 1, subnet: 192.0.2.0/24} ] }");
    for (const Case& one : cases) {
        write_file(path("in"), one.text);
        expect_refused(imported("kea-csv"), {one.said});
        expect_refused(imported("isc-leases"), {one.said});
    }
    write_file(path("in"), "lease 192.0.2.10 {\n}\n");
    expect_refused(imported("kea-csv"), {"in:1: this is a lease file of dhcpd", "isc-leases"});
    write_file(path("in"), header4());
    expect_refused(imported("isc-leases"), {"in:1: this is a lease file of Kea", "kea-csv"});
}

TEST_F(LeaseFile, SaysEveryWrongLineAndLoadsTheRest) {
    const ProgramResult done =
        upload(header4() + line4(1, kNow + kDay) + "rubbish\n" + line4(2, kNow + kDay) +
               line4(3, kNow + kDay, "x") + line4(4, kNow + kDay, "3600", "1,0,0,,0,{\xff}") +
               line4(5, kNow + kDay));
    EXPECT_EQ(done.exit_code, 1) << done;
    expect_says(done.errors, {"in.csv:3: 1 value, expected 11", "in.csv:5: valid_lifetime is",
                              "in.csv:6: 10.0.0.4 was refused: user-context is not UTF-8"});
    expect_says(done.output, {"4 leases", "3 added", "1 refused", "2 lines could not be read"});
    EXPECT_EQ(dump(),
              header4() + line4(1, kNow + kDay) + line4(2, kNow + kDay) + line4(5, kNow + kDay));
}

TEST_F(LeaseFile, CountsWhatEndedLongAgoAndIsContent) {
    const std::string text = header4() + line4(1, kNow + kDay) + line4(2, 1'600'000'000);
    const ProgramResult done = upload(text);
    EXPECT_EQ(done.exit_code, 0) << done;
    EXPECT_EQ(done.errors, "");
    expect_says(done.output, {"2 leases", "1 added", "1 left out: ended more than a year ago"});
    EXPECT_EQ(dump(), header4() + line4(1, kNow + kDay));
    const ProgramResult again = run("import kea-csv", database_.config(), {"-i", path("in.csv")});
    EXPECT_EQ(again.exit_code, 0) << again;
}

TEST_F(LeaseFile, SaysWhoWasInTheWay) {
    ASSERT_EQ(upload(header4() + line4(1, kNow + kDay)).exit_code, 0);
    std::string theirs = line4(2, kNow + kDay);
    theirs.replace(0, 8, "10.0.0.1");
    std::string second = line4(1, kNow + kDay);
    second.replace(0, 8, "10.0.0.9");
    const ProgramResult done = upload(header4() + theirs + second);
    EXPECT_EQ(done.exit_code, 1) << done;
    EXPECT_EQ(upload(header4() + second).exit_code, 0) << "nobody loses anything";
    expect_says(done.errors,
                {"in.csv:2: 10.0.0.1 was not taken: leased until 2096-10-03 07:06:40 UTC",
                 "in.csv:3: 10.0.0.9 is held for nobody: the client has 10.0.0.1"});
    expect_says(done.output, {"1 not taken", "1 held for nobody", "1 client cannot keep"});
}

TEST_F(LeaseFile, SaysWhichPrefixesOverlap) {
    const auto line = [](const std::string& prefix, int length, int client) {
        return prefix + ",00:01:02:0" + std::to_string(client) + ",3600," +
               std::to_string(kNow + kDay) + ",1,1800,2,7," + std::to_string(length) +
               ",0,0,,,0,,,\n";
    };
    const ProgramResult done =
        upload(header6() + line("2001:db8::", 48, 1) + line("2001:db8:0:100::", 56, 2), "-6");
    EXPECT_EQ(done.exit_code, 1) << done;
    expect_says(done.errors,
                {"in.csv:3: 2001:db8:0:100:: was not taken: overlaps with 2001:db8::/48, leased"});
    expect_says(done.output, {"1 added", "1 not taken", "1 client cannot keep"});
}

TEST_F(LeaseFile, ShowsWithoutChangingWithDryRun) {
    write_file(path("in.csv"), header4() + line4(1, kNow + kDay) + "rubbish\n");
    const ProgramResult done =
        run("lease-upload", database_.config(), {"-4", "-i", path("in.csv"), "--dry-run"});
    EXPECT_EQ(done.exit_code, 1);
    expect_says(done.output, {"1 lease would be loaded", "nothing was changed"});
    EXPECT_EQ(dump(), header4());
}

// What a memfile server appends: the last line of an address counts.
TEST_F(LeaseFile, ReadsAKeasFileWithItsCleanupFilesInOrder) {
    const std::string base = path("kea-leases4.csv");
    write_file(base + ".2",
               header4() + line4(1, kNow + kDay) + line4(2, kNow + kDay) + line4(9, kNow + kDay));
    write_file(base + ".1", header4() + line4(2, kNow + 2 * kDay) + line4(3, kNow + kDay) +
                                line4(3, kNow + 2 * kDay));
    write_file(base, header4() + line4(1, kNow + 3600) + line4(4, kNow + kDay) +
                         line4(3, kNow + kDay, "0") + line4(4, kNow + 2 * kDay));
    const ProgramResult done = run("import kea-csv", database_.config(), {"-i", base});
    EXPECT_EQ(done.exit_code, 0) << done;
    expect_says(done.output, {".2\n", ".1\n", "4 leases", "4 added", "1 lease deleted by Kea"});
    const std::string now_there = header4() + line4(1, kNow + 3600) + line4(2, kNow + 2 * kDay) +
                                  line4(4, kNow + 2 * kDay) + line4(9, kNow + kDay);
    EXPECT_EQ(dump(), now_there);

    // A cleanup that was done but not put in place: it has what .2 and .1 had.
    write_file(base + ".completed", header4() + line4(7, kNow + kDay));
    const ProgramResult again = run("import kea-csv", database_.config(), {"-i", base});
    EXPECT_EQ(again.exit_code, 0) << again;
    EXPECT_EQ(again.output.find(".2\n"), std::string::npos);
    expect_says(again.output, {".completed\n", "3 leases", "1 added", "2 kept"});
}

TEST(KeaLeaseFiles, AreOpenedAgainIfKeaRenamesThemMeanwhile) {
    const test::ScratchFolder folder;
    const std::string path = folder.path() + "/kea-leases4.csv";
    write_file(path, header4() + line4(1, kNow));
    bool renamed = false;
    const auto files = open_kea_lease_files(path, [&](const std::string& name) {
        if (!renamed) {
            std::filesystem::rename(path, path + ".1");
            write_file(path, header4());
        }
        renamed = true;
        return InputFile::open(name);
    });
    ASSERT_TRUE(files) << files.error().message;
    ASSERT_EQ(files->size(), 2U);
    EXPECT_EQ(files->front().path(), path + ".1");
    EXPECT_EQ(files->front().size(), (header4() + line4(1, kNow)).size());
    EXPECT_EQ(files->back().size(), header4().size());
}

TEST_F(LeaseFile, MayBeAPipe) {
    const std::string text = header4() + line4(1, kNow + kDay) + line4(2, kNow + kDay);
    write_file(path("in.csv"), text);
    const auto by_shell = [&](const std::string& before, const std::string& words,
                              const std::vector<std::string>& more, const std::string& after) {
        auto all = command(words, database_.config(), more);
        all[0] = program_folder() + "/" + all[0];
        all.insert(all.begin(), {"sh", "-c", before + "\"$0\" \"$@\"" + after});
        return run_program(all);
    };
    const ProgramResult loaded =
        by_shell("cat " + path("in.csv") + " | ", "lease-upload", {"-4", "-i", "/dev/stdin"}, "");
    EXPECT_EQ(loaded.exit_code, 0) << loaded;
    expect_says(loaded.output, {"2 leases", "2 added"});
    const ProgramResult dumped = by_shell("", "lease-dump", {"-4", "-o", "/dev/stdout"}, " | cat");
    EXPECT_EQ(dumped.output, text);
    expect_says(dumped.errors, {"successfully dumped"});
    EXPECT_TRUE(std::filesystem::is_symlink("/dev/stdout")) << "it was replaced";
    write_file(path("out.csv"), "# two dumps\n");
    EXPECT_EQ(
        by_shell("", "lease-dump", {"-4", "-o", "/dev/stdout"}, " >>" + path("out.csv")).exit_code,
        0);
    EXPECT_EQ(text_of_file(path("out.csv")), "# two dumps\n" + text);
}

TEST_F(LeaseFile, KeepsALinkToTheFile) {
    write_file(path("real.csv"), "old");
    std::filesystem::create_symlink(path("real.csv"), path("out.csv"));
    EXPECT_EQ(dump(), header4());
    EXPECT_TRUE(std::filesystem::is_symlink(path("out.csv")));
}

// What spreadsheets and editors make of Kea's file.
TEST_F(LeaseFile, IsReadAsOtherProgramsSaveIt) {
    const std::string context = R"(1,0,0,host,0,{ "comment": "room 4" })";
    const std::string line = line4(1, kNow + kDay, "3600", context);
    const std::string plain = header4() + line;
    const auto each = [](const std::string& text, char what, const std::string& with) {
        std::string out;
        for (const char c : text) out += c == what ? with : std::string(1, c);
        return out;
    };
    /// Every value in quotes.
    const auto quoted = [&](const std::string& separator) {
        return "\"" +
               each(each(each(plain, '"', "\"\""), ',', "\"" + separator + "\""), '\n', "\"\r\n\"");
    };
    const std::string in_quotes = quoted(",").substr(0, quoted(",").size() - 1);
    const std::string european = quoted(";").substr(0, quoted(";").size() - 1);
    /// Only what needs them.
    const std::string few_quotes =
        header4() + line4(1, kNow + kDay, "3600", R"(1,0,0,host,0,"{ ""comment"": ""room 4"" }")");
    const std::string gaps = each(plain, '\n', ",,\n") + ",,,,,,,,,,,,\n";
    for (const std::string& text :
         {"\xef\xbb\xbf" + plain, each(plain, '\n', "\r\n"), in_quotes, few_quotes, european,
          each(plain, ',', "\t"), each(plain, ',', ", "), "Leases of 2026\n\n" + plain,
          "sep=,\n" + plain, gaps}) {
        const ProgramResult done = upload(text);
        EXPECT_EQ(done.exit_code, 0) << text << done;
        EXPECT_EQ(dump(), plain) << text;
        database_.run("DELETE FROM lease");
    }
}

TEST_F(LeaseFile, IsRefusedWithTheCauseWhereItCannotBeRead) {
    const std::string text = header4() + line4(1, kNow + kDay);
    std::string old_mac = text;
    std::ranges::replace(old_mac, '\n', '\r');
    expect_refused(upload(old_mac), {"CR alone"});
    expect_refused(upload("\xff\xfe" + text), {"UTF-16", "save it as UTF-8"});
    expect_refused(upload("\x1f\x8b" + text), {"compressed", "zcat"});
    const ProgramResult torn =
        upload(header4() + line4(1, kNow + kDay, "3600", "1,0,0,,0,\"{ \"\"a\"\":\n1 }\""));
    EXPECT_EQ(torn.exit_code, 1);
    expect_says(torn.errors, {"in.csv:2: user_context is", "its quote does not end on this line"});
    const ProgramResult coloured =
        upload(header4() + line4(1, kNow + kDay, "3600", "1,0,0,,0,\x1b[2J"));
    expect_says(coloured.errors, {"user_context is \"\\x1b[2J\""});
    const ProgramResult rounded =
        upload(header4() + "10.0.0.1,02:00:00:00:00:01,,3600,1.8E+09,1,0,0,host,0,\n");
    EXPECT_EQ(rounded.exit_code, 1);
    expect_says(rounded.errors,
                {"in.csv:2: expire is \"1.8E+09\"", "a spreadsheet may have rounded it"});
}

// One line has no room for two, however long it is.
TEST_F(LeaseFile, OfAHugeLineIsRefusedAtOnce) {
    const std::string huge(FileLineReader::kLineMax * 8, 'x');
    expect_refused(upload(huge), {"in.csv:1", "more than 1 MiB"});
    const ProgramResult done =
        upload(header4() + line4(1, kNow + kDay) + huge + "\n" + line4(2, kNow + kDay));
    EXPECT_EQ(done.exit_code, 1) << done;
    expect_says(done.output, {"2 leases", "1 line could not be read"});
    expect_says(done.errors, {"in.csv:3: a line of more than 1 MiB"});
}

TEST_F(LeaseFile, IsLongerThanABatch) {
    std::string text = header4();
    for (unsigned n = 1; n <= 1300; ++n) text += line4(n, kNow + kDay);
    expect_says(upload(text).output, {"1300 leases", "1300 added"});
    EXPECT_EQ(dump(), text);
}

}  // namespace
}  // namespace leasehold
