// The expected entries are those of Kea 3.0.4, as tests/system/scripts/ records them.

#include "events/kea/legal_entries.h"

#include <gtest/gtest.h>

#include "events/kea/legal_files.h"
#include "tests/events/kea/sample_events.h"

namespace leasehold::sample_events {
namespace {

using Lines = std::vector<std::string>;

Lines logged(const std::vector<LeaseEvent>& events, const LegalLogSettings& settings = {}) {
    const Family family = events.at(0).lease.address.is_v4() ? Family::V4 : Family::V6;
    Lines lines;
    for (const LegalEntry& entry : legal_entries(events, settings, config_of(family))) {
        lines.insert(lines.end(), entry.lines.begin(), entry.lines.end());
    }
    return lines;
}

LegalLogSettings with_format(const char* format, Family family = Family::V4) {
    return {.request_format = Expression::parse(format, ExpressionType::Text, family, {}).value()};
}

TEST(LegalEntries, NamesTheDeviceAndItsLineInIpv4) {
    Lease lease = lease4();
    lease.user_context = R"({"rack":[1,"a, \"b\":"],"x":{}})";
    const std::string device =
        " a device with hardware address: hwtype=1 02:00:00:00:00:05, client-id: 6d:6f:64:65:6d "
        "(modem) connected via relay at address: 192.0.2.3, identified by circuit-id: "
        "70:6f:72:74:31 (port1) and remote-id: 00:ff:01 and subscriber-id: 6a:6f:65 (joe)";
    EXPECT_EQ(logged(events_of(cause_of(query4(MessageType4::Request)),
                               {{LeaseEventKind::Released, lease4("10.0.1.9")},
                                {LeaseEventKind::Assigned, lease}})),
              (Lines{"Address: 10.0.1.5 has been assigned for 1 hrs 0 mins 0 secs to" + device +
                         R"(, context: { "rack": [ 1, "a, \"b\":" ], "x": {  } })",
                     "Address: 10.0.1.9 has been released from" + device}));
}

TEST(LegalEntries, NamesTheDeviceAndItsLineInIpv6) {
    Lease lease = lease6(LeaseKind::Pd);
    lease.valid_lifetime = kInfiniteLifetime;
    EXPECT_EQ(
        logged(
            events_of(cause_of(query6(MessageType6::Renew)), {{LeaseEventKind::Renewed, lease}})),
        Lines{"Prefix: 2001:db8:100:300::/56 has been assigned for infinite duration to a device "
              "with DUID: 00:03:00:01:02:00:00:00:00:05 and hardware address: hwtype=1 "
              "02:00:00:00:00:05 (from DUID) connected via relay at address: fe80::c for client "
              "on link address: 2001:db8:1::2, hop count: 0, identified by remote-id: "
              "00:00:7e:d9:0a:0b and subscriber-id: 6a:6f:65 (joe), connected at location "
              "interface-id: 70:6f:72:74:31 (port1)"});
}

TEST(LegalEntries, NamesTheAdministratorForCommands) {
    Lease lease = lease4();
    lease.valid_lifetime = 90'061;
    EXPECT_EQ(
        logged(events_of({.command = "lease4-add"},
                         {{LeaseEventKind::Expired, lease}, {LeaseEventKind::Assigned, lease}}),
               with_format("'only for clients'")),
        Lines{
            "Administrator added a lease of address: 10.0.1.5 to a device with hardware address: "
            "02:00:00:00:00:05, client-id: 6d:6f:64:65:6d (modem) for 1 days 1 hrs 1 mins 1 secs"});
    EXPECT_EQ(logged(events_of({.command = "lease6-del"},
                               {{LeaseEventKind::Released, lease6(LeaseKind::Pd)}})),
              Lines{"Administrator deleted the lease for address: 2001:db8:100:300::"});
}

TEST(LegalEntries, LeavesOutSubnetsThatOptOutAndEmptyEntries) {
    const auto events =
        events_of(cause_of(query4(MessageType4::Request)), {{LeaseEventKind::Assigned, lease4()}});
    EXPECT_EQ(logged(events, {.unlogged_subnets = {1}}), Lines{});
    EXPECT_EQ(logged(events, with_format("''")), Lines{});
}

TEST(LegalEntries, LetsOnlyTheFormatBeginALine) {
    Packet4 query = query4(MessageType4::Request);
    query.options.set(12, to_bytes(as_bytes("pc\n2026 forged\r")));
    const auto events = events_of(cause_of(query), {{LeaseEventKind::Assigned, lease4()}});
    EXPECT_EQ(
        logged(events,
               with_format("'a' + ifelse(option[12].exists, 0x0a09 + option[12].hex, '') + 0x0a")),
        (Lines{"a", "\tpc\\x0a2026 forged\\x0d"}));
}

TEST(LegalEntries, WritesTheStandardEntryIfAClientMakesTheFormatFail) {
    Packet4 query = query4(MessageType4::Request);
    query.options.set(12, hex("010203"));
    const auto events = events_of(cause_of(query), {{LeaseEventKind::Assigned, lease4()}});
    EXPECT_EQ(logged(events, with_format("addrtotext(option[12].hex)")), logged(events));
}

TEST(LegalEntries, ShowsAFormatOneAssociationAtATime) {
    const auto events = events_of(cause_of(query6(MessageType6::Request)),
                                  {{LeaseEventKind::Assigned, lease6(LeaseKind::Pd)},
                                   {LeaseEventKind::Assigned, lease6(LeaseKind::Na)}});
    EXPECT_EQ(
        logged(events, with_format("addrtotext(substring(option[3].option[5].hex, 0, 16)) + '|' + "
                                   "addrtotext(substring(option[25].option[26].hex, 9, 16))",
                                   Family::V6)),
        (Lines{"2001:db8:1::103|", "|2001:db8:100:300::"}));
}

TEST(LegalFileNames, CoverTheirPeriod) {
    using Unit = LegalLogSettings::TimeUnit;
    const auto next = [](const char* name, Unit unit, std::uint32_t count) {
        const LegalLogSettings settings{.unit = unit, .count = count};
        const auto start = start_of_legal_file(name, settings);
        return start ? legal_file_name(end_of_legal_file(*start, settings), settings) : "not ours";
    };
    EXPECT_EQ(next("kea-legal.20260131.txt", Unit::Day, 2), "kea-legal.20260202.txt");
    EXPECT_EQ(next("kea-legal.20260131.txt", Unit::Month, 1), "kea-legal.20260228.txt");
    EXPECT_EQ(next("kea-legal.20280229.txt", Unit::Year, 1), "kea-legal.20290228.txt");
    EXPECT_EQ(next("kea-legal.T00000000001769860800.txt", Unit::Second, 5),
              "kea-legal.T00000000001769860805.txt");
    for (const char* other :
         {"kea-legal.20260131.txt.gz", "kea-other.20260131.txt", "kea-legal.20261331.txt", "k"}) {
        EXPECT_EQ(next(other, Unit::Day, 1), "not ours") << other;
    }
}

TEST(LegalFileNames, MarkEveryLineButAnEntrysLast) {
    const LegalEntry entry{kNoon, "", {"a", "b"}};
    const LegalLogSettings settings{.timestamp_format = "%s.%Q %%Q", .marks_continuation = true};
    EXPECT_EQ(legal_line_start(entry, 0, settings), "1769860800.123.456 %Q-");
    EXPECT_EQ(legal_line_start(entry, 1, settings), "1769860800.123.456 %Q ");
    EXPECT_EQ(legal_timestamp(kNoon, std::string(200, 'x')).substr(0, 6), "2026-0");
}

}  // namespace
}  // namespace leasehold::sample_events
