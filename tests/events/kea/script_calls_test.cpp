// The expected calls and variables are those of Kea 3.0.4, as tests/system/scripts/ records them.

#include "events/kea/script_calls.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "events/kea/exchange_events.h"
#include "tests/events/kea/sample_events.h"

namespace leasehold::sample_events {
namespace {

using Kind = LeaseEventKind;

std::vector<ScriptCall> calls_of(const std::vector<LeaseEvent>& events) {
    return script_calls(events,
                        config_of(events.at(0).lease.address.is_v4() ? Family::V4 : Family::V6), 3);
}

std::string points_of(const std::vector<ScriptCall>& calls) {
    std::string text;
    for (const ScriptCall& call : calls) text += (text.empty() ? "" : " ") + call.hook_point;
    return text;
}

/// The variables with this prefix, without it, sorted.
std::string variables_of(ScriptCall call, const std::string& prefix) {
    std::ranges::sort(call.variables);
    std::string text;
    for (const std::string& variable : call.variables) {
        if (variable.starts_with(prefix))
            text += (text.empty() ? "" : " ") + variable.substr(prefix.size());
    }
    return text;
}

TEST(ScriptCalls, GivesARenewalOfIpv4AllVariablesOfKea) {
    const auto calls =
        calls_of(events_of(cause_of(query4(MessageType4::Request)), {{Kind::Renewed, lease4()}}));
    ASSERT_EQ(points_of(calls), "lease4_renew leases4_committed");
    const std::string lease =
        "ADDRESS=10.0.1.5 CLIENT_ID=6d:6f:64:65:6d CLTT=1769860800 HOSTNAME= "
        "HWADDR=02:00:00:00:00:05 HWADDR_TYPE=1 STATE=default SUBNET_ID=1 VALID_LIFETIME=3600";
    EXPECT_EQ(variables_of(calls[0], "LEASE4_"), lease);
    EXPECT_EQ(variables_of(calls[0], "SUBNET4_"),
              "ID=1 NAME=10.0.1.0/24 PREFIX=10.0.1.0 PREFIX_LEN=24");
    EXPECT_EQ(variables_of(calls[0], "PKT4_"),
              "CLIENT_ID=6d:6f:64:65:6d HWADDR=02:00:00:00:00:05 HWADDR_TYPE=1");
    EXPECT_EQ(variables_of(calls[1], "LEASES4_AT0_"), lease);
    EXPECT_EQ(variables_of(calls[1], "DELETED_"), "LEASES4_SIZE=0");
    EXPECT_EQ(
        variables_of(calls[1], "QUERY4_"),
        "CIADDR=0.0.0.0 FLAGS=0 GIADDR=192.0.2.3 HOPS=1 HWADDR=02:00:00:00:00:05 HWADDR_TYPE=1 "
        "IFACE_INDEX=3 IFACE_NAME=eth0 LOCAL_ADDR=198.51.100.11 LOCAL_HWADDR= "
        "LOCAL_HWADDR_TYPE= LOCAL_PORT=67 OPTION_82=0x0105706F727431020300FF0106036A6F65 "
        "OPTION_82_SUB_OPTION_1=0x706F727431 OPTION_82_SUB_OPTION_2=0x00FF01 RELAYED=true "
        "REMOTE_ADDR=192.0.2.3 REMOTE_HWADDR= REMOTE_HWADDR_TYPE= REMOTE_PORT=67 SECS=0 "
        "SIADDR=0.0.0.0 TXID=7 TYPE=DHCPREQUEST YIADDR=0.0.0.0");
}

TEST(ScriptCalls, ListsAddressesBeforePrefixes) {
    const auto calls = calls_of(events_of(
        cause_of(query6(MessageType6::Rebind)),
        {{Kind::Renewed, lease6(LeaseKind::Pd)}, {Kind::Assigned, lease6(LeaseKind::Na)}}));
    ASSERT_EQ(points_of(calls), "lease6_rebind leases6_committed");
    EXPECT_EQ(variables_of(calls[0], "PKT6_IA_"), "IAID=2 IA_T1=0 IA_T2=0 IA_TYPE=25");
    EXPECT_EQ(variables_of(calls[1], "LEASES6_AT0_TYPE"), "=IA_NA");
    EXPECT_EQ(variables_of(calls[1], "LEASES6_AT1_"),
              "ADDRESS=2001:db8:100:300:: CLTT=1769860800 DUID=00:03:00:01:02:00:00:00:00:05 "
              "HOSTNAME= HWADDR=02:00:00:00:00:05 HWADDR_TYPE=1 IAID=2 PREFERRED_LIFETIME=3000 "
              "PREFIX_LEN=56 STATE=default SUBNET_ID=1 TYPE=IA_PD VALID_LIFETIME=3600");
    EXPECT_EQ(variables_of(calls[1], "QUERY6_"),
              "CLIENT_ID=00:03:00:01:02:00:00:00:00:05 IFACE_INDEX=3 IFACE_NAME=eth0 "
              "LOCAL_ADDR=2001:db8:1::1 LOCAL_PORT=547 OPTION_18=0x706F727431 "
              "OPTION_37=0x00007ED90A0B OPTION_38=0x6A6F65 PROTO=UDP REMOTE_ADDR=2001:db8:1::2 "
              "REMOTE_HWADDR= REMOTE_HWADDR_TYPE= REMOTE_PORT=547 TXID=7 TYPE=REBIND");
}

TEST(ScriptCalls, ShowsAnEndingLeaseBeforeAndAfter) {
    const auto released =
        calls_of(events_of(cause_of(query4(MessageType4::Release)), {{Kind::Released, lease4()}}));
    ASSERT_EQ(points_of(released), "lease4_release leases4_committed");
    EXPECT_EQ(variables_of(released[0], "LEASE4_STATE"), "=default");
    EXPECT_EQ(variables_of(released[1], "DELETED_LEASES4_AT0_STATE"), "=released");
    EXPECT_EQ(variables_of(released[1], "DELETED_LEASES4_AT0_VALID_LIFETIME"), "=0");

    const auto declined = calls_of(events_of(cause_of(query6(MessageType6::Decline)),
                                             {{Kind::Declined, lease6(LeaseKind::Na)}}));
    ASSERT_EQ(points_of(declined), "lease6_decline leases6_committed");
    EXPECT_EQ(variables_of(declined[0], "LEASE6_DUID"), "=00:03:00:01:02:00:00:00:00:05");
    EXPECT_EQ(variables_of(declined[1], "LEASES6_AT0_DUID"), "=00:00:00");
    EXPECT_EQ(variables_of(declined[1], "LEASES6_AT0_STATE"), "=declined");
}

TEST(ScriptCalls, DoesNotDeleteAnAddressThatIsGivenAgain) {
    const auto deleted = [](const char* old) {
        const auto calls =
            calls_of(events_of(cause_of(query4(MessageType4::Request)),
                               {{Kind::Released, lease4(old)}, {Kind::Assigned, lease4()}}));
        return variables_of(calls.at(0), "DELETED_LEASES4_SIZE");
    };
    EXPECT_EQ(deleted("10.0.1.9"), "=1");
    EXPECT_EQ(deleted("10.0.1.5"), "=0");
}

TEST(ScriptCalls, CallsForExpiriesButNotForCommandsOrPings) {
    EXPECT_EQ(points_of(calls_of({{Kind::Expired, kNoon, 1, "f", lease4()}})), "lease4_expire");
    EXPECT_EQ(points_of(calls_of({{Kind::Recovered, kNoon, 1, "f", lease6(LeaseKind::Na)}})),
              "lease6_expire lease6_recover");
    EXPECT_EQ(points_of(calls_of({{Kind::Renewed, kNoon, 1, "f", lease4()}})), "");
    EXPECT_EQ(
        points_of(calls_of(events_of({.command = "lease4-add"}, {{Kind::Assigned, lease4()}}))),
        "");
    EXPECT_EQ(points_of(calls_of(events_of(cause_of(query4(MessageType4::Discover)),
                                           {{Kind::Declined, lease4()}}))),
              "");
}

TEST(ScriptCalls, GivesATestNoLease) {
    const auto calls = calls_of({{Kind::Test, kNoon, 1, "f", lease4()}});
    ASSERT_EQ(points_of(calls), "leases4_committed");
    EXPECT_EQ(variables_of(calls[0], ""), "DELETED_LEASES4_SIZE=0 LEASES4_SIZE=0");
}

TEST(ScriptCalls, ReportsARegistrationAndItsEnd) {
    const auto calls = [](Kind kind) {
        return calls_of(events_of(cause_of(query6(MessageType6::AddrRegInform)),
                                  {{kind, lease6(LeaseKind::Na)}}));
    };
    ASSERT_EQ(points_of(calls(Kind::Assigned)), "addr6_register leases6_committed");
    EXPECT_EQ(variables_of(calls(Kind::Assigned)[0], "OLD_"), "");
    EXPECT_EQ(variables_of(calls(Kind::Renewed).at(0), "OLD_LEASE6_ADDRESS"), "=2001:db8:1::103");
    EXPECT_EQ(variables_of(calls(Kind::Released).at(0), "NEW_LEASE6_VALID_LIFETIME"), "=0");
}

TEST(ScriptCalls, KeepsAClientsTextInOneValue) {
    Lease lease = lease4();
    lease.hostname = std::string("a\0PATH=b", 8);
    const auto calls = calls_of({{Kind::Expired, kNoon, 1, "f", lease}});
    EXPECT_EQ(variables_of(calls.at(0), "LEASE4_HOSTNAME"), "=aPATH=b");
}

TEST(ScriptCalls, CallsWhereNothingIsWrittenAsKeaDoes) {
    const auto points = [](MessageType4 type, EventKind kind, const Writes& writes = {}) {
        Request4 request;
        request.packet = query4(type);
        Grant grant;
        grant.event = {kind, lease4().address, {}};
        grant.facts = {kNoon, {lease4()}, {}};
        const auto part =
            unwritten_part(request, cause_of(request.packet).query, {&grant, 1}, writes);
        return part ? points_of(script_calls(*part, config_of(Family::V4), 3)) : "";
    };
    EXPECT_EQ(points(MessageType4::Request, EventKind::Reused), "lease4_renew leases4_committed");
    EXPECT_EQ(points(MessageType4::Request, EventKind::Refused), "leases4_committed");
    EXPECT_EQ(points(MessageType4::Discover, EventKind::Offered), "lease4_renew");
    EXPECT_EQ(points(MessageType4::Request, EventKind::NotForUs), "");
    EXPECT_EQ(points(MessageType4::Inform, EventKind::Informed), "");
    EXPECT_EQ(points(MessageType4::Request, EventKind::Renewed, {{}, {{lease4()}}}), "");
}

TEST(ExchangeEvents, KeepsAnExchangeTogetherAcrossAnExpiry) {
    auto events = events_of({}, {{Kind::Assigned, lease4()},
                                 {Kind::Expired, lease4()},
                                 {Kind::Assigned, lease4()},
                                 {Kind::Expired, lease4()},
                                 {Kind::Assigned, lease4()}});
    events[1].cause = events[3].cause = nullptr;
    events[3].write_id = events[4].write_id = 2;
    EXPECT_EQ(first_exchange_size(events), 3U);
    EXPECT_EQ(first_exchange_size(std::span(events).subspan(3)), 1U);
}

}  // namespace
}  // namespace leasehold::sample_events
