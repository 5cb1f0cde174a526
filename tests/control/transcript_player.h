#pragma once
// Finds the files of tests/transcripts, and plays their steps on a small frontend.

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

#include "control/requests/requests.h"
#include "events/backlog_watch.h"
#include "store/access/audit_store.h"
#include "tests/control/small_frontend.h"
#include "tests/store/bed.h"

namespace leasehold::test {

inline const std::filesystem::path kTranscriptFolder = "tests/transcripts";

inline std::vector<std::filesystem::path> transcript_files(
    const std::filesystem::path& folder = kTranscriptFolder) {
    std::vector<std::filesystem::path> files;
    for (const auto& entry : std::filesystem::directory_iterator(folder)) {
        if (entry.path().extension() == ".json") files.push_back(entry.path());
    }
    std::ranges::sort(files);
    return files;
}

inline std::string stem_of(const std::filesystem::path& file) { return file.stem().string(); }

/// A text stands for itself.
inline std::string request_text(const Json& request) {
    return request.is_string() ? request.get<std::string>() : request.dump();
}

/// Gives the frontend the report tables of an SQLite database, with a few rows from 2026-01-01.
inline void add_reports(SmallFrontend& frontend, std::unique_ptr<Bed>& bed) {
    bed = make_bed(BedKind::Sqlite);
    frontend.report_tables = bed->store().all;
    frontend.stores.reports = frontend.report_tables.reports;
    frontend.stores.devices = frontend.report_tables.devices;
    frontend.stores.other_servers = frontend.report_tables.other_servers;
    frontend.stores.relays = frontend.report_tables.relays;
    ReportStore& tables = *frontend.stores.reports;
    const DatabaseTime now{frontend.host_time().us};
    const std::vector<SharedLine> lines{
        {LineTopic::Event, now, 1, LogSeverity::Warn, "b", "LEASEHOLD_CLUSTER_DIED", "", "",
         "c is gone"},
        {LineTopic::Refusal, now, 2, LogSeverity::Warn, "b", "ALLOC_ENGINE_V4_ALLOC_FAIL",
         "hw-address=02:00:00:00:00:09", "laptop", "no address is free"}};
    EXPECT_TRUE(tables.add_lines(lines));
    EXPECT_TRUE(tables.add_samples(std::vector<PoolSample>{
        {LeaseKind::V4, 1, now, 3, 10}, {LeaseKind::V4, 1, now + kPoolSamplePeriod, 2, 10}}));
    bed->sql(
        "INSERT INTO lease_change VALUES ('192.0.2.10', 1, '2026-01-01 00:00:07.500', 3, 4, 32, 1, "
        "0, 0, '02:00:00:00:00:01', NULL, 'printer', 3, 600, 0, x'', x'', 'b')");
    bed->sql("INSERT INTO relay_heard VALUES ('192.0.2.1', 'gone', 0, 5000000, 1)");
    bed->sql("INSERT INTO relay_heard VALUES ('192.0.2.1', 'west', 7000000, 900000000, 60)");
    bed->sql("INSERT INTO relay_subnet VALUES ('192.0.2.1', 1, 0), ('192.0.2.1', 99, 0)");
    bed->sql("INSERT INTO other_server VALUES (4, x'c0000263', 1, 0, 7000000, x'', x'c0000264')");
    bed->sql(
        "INSERT INTO device VALUES (x'04c000020a', 4, 1, 2, 0, 0, 7000000, 32, 3, x'7063', "
        "x'7063', x'020000000001', x'', x'', x'', x'', x'', x'')");
}

/// The same for the account kim, with a token, a session and an entry of the audit trail.
inline void add_accounts(SmallFrontend& frontend, std::unique_ptr<Bed>& bed) {
    add_reports(frontend, bed);
    frontend.stores.accounts = frontend.report_tables.accounts;
    frontend.stores.audit = frontend.report_tables.audit;
    const DatabaseTime now{frontend.host_time().us};
    const std::string created = std::to_string(now.us);
    const std::string rest =
        ", 1, x'', '192.0.2.7', " + created + ", 0, 0x7fffffffffffffff, 0, NULL)";
    bed->sql("INSERT INTO account VALUES ('kim', 1, 2, 'hash', " + created + ", NULL, 0, 0, 0)");
    bed->sql("INSERT INTO credential VALUES (x'01', 1, 'kim', 1, 'backup'" + rest +
             ", (x'02', 2, 'kim', 1, NULL" + rest);
    EXPECT_TRUE(frontend.stores.audit->add(std::vector<AuditEntry>{{.id = 1,
                                                                    .user = "kim",
                                                                    .action = "log-in",
                                                                    .outcome = "done",
                                                                    .at = now,
                                                                    .last_at = now}}));
}

/// The lease database becomes an SQLite file, with the row of a frontend that was last seen in
/// 1970.
inline void add_crashed(const std::string& name, SmallFrontend& frontend,
                        std::unique_ptr<Bed>& bed) {
    bed = make_bed(BedKind::Sqlite);
    bed->sql("INSERT INTO frontend VALUES ('" + name + "', 1, '', '', 0, '', 1, 0, 0)");
    const auto path = std::get<std::string>(bed->sql("PRAGMA database_list").rows.at(0).at(2));
    frontend.file = R"({"Dhcp4": {"lease-database": {"type": "sqlite", "name": ")" + path +
                    R"("}}, "Dhcp6": {}})";
    EXPECT_TRUE(frontend.reload());
}

/// Does what a step asks for before its request.
inline void prepare_step(const Json& step, SmallFrontend& frontend, std::unique_ptr<Bed>& bed) {
    if (step.contains("hosts")) {
        bed = make_bed(BedKind::Sqlite);
        frontend.hosts.emplace_back(bed->session());
    }
    if (step.contains("file")) frontend.file = step["file"].get<std::string>();
    if (step.contains("database")) {
        const auto tag = step["database"].get<std::string>();
        EXPECT_TRUE(frontend.reload());
        const auto now = [&frontend] { return DatabaseTime{frontend.host_time().us}; };
        frontend.use_config_control(std::make_shared<MemoryConfigStore>(now),
                                    {{Family::V4, tag}, {Family::V6, tag}});
        EXPECT_TRUE(frontend.pull());
    }
    if (step.contains("seconds")) {
        frontend.now = frontend.now + seconds(step["seconds"].get<int>());
    }
    frontend.counted[0].second = step.value("received", frontend.counted[0].second);
    if (step.contains("dns")) {
        frontend.enable_dns(step["dns"] == "zones" ? std::optional(example_zones()) : std::nullopt);
    }
    if (step.contains("subscribed")) {
        BacklogWatch watch("a", [&] { return frontend.now; }, [](auto, const auto&...) {});
        if (step["subscribed"] == true)
            watch.configure(durable_subscribers(frontend.configs(), "a"));
        watch.tick(frontend.stores);
        frontend.events = watch.status();
    }
    if (step.contains("reports")) add_reports(frontend, bed);
    if (step.contains("crashed")) add_crashed(step["crashed"].get<std::string>(), frontend, bed);
    if (step.contains("pair")) frontend.join_pair();
    if (step.contains("waiting")) frontend.partner_dies(step["waiting"].get<std::size_t>());
    if (step.contains("accounts")) add_accounts(frontend, bed);
}

/// Returns the HTTP status, which is 200 for a unix socket, and the answer.
inline HttpAnswer send_step(const Json& step, SmallFrontend& frontend) {
    Caller by{"a test"};
    if (step.contains("account")) {
        by.user = step["account"].get<std::string>();
        by.account_id = 1;
        by.method = AuthMethod::Password;
    }
    if (step.contains("role")) {
        const auto* const role = std::ranges::find(kRoleNames, step["role"].get<std::string>());
        EXPECT_NE(role, std::end(kRoleNames));
        by.role = static_cast<Role>(role - std::begin(kRoleNames));
    }
    HttpAnswer answer =
        step.contains("unix")
            ? HttpAnswer{200,
                         *answer_unix(request_text(step["unix"]), by, frontend, &frontend.access)}
            : *answer_http(request_text(step.at("http")), by, frontend, &frontend.access);
    answer.body += frontend.rest_of_answer();
    return answer;
}

}  // namespace leasehold::test
