#include "tests/config/parsing.h"

namespace leasehold {
namespace {

using config_test::errors;
using config_test::loaded;
using config_test::notes;

std::string hook(const std::string& library, const std::string& parameters = "") {
    return "Dhcp4:\n"
           "  lease-database: {type: postgresql, name: kea, user: kea}\n"
           "  hooks-libraries:\n"
           "    - library: " +
           library + "\n" +
           (parameters.empty() ? "" : "      parameters: { " + parameters + " }\n");
}

std::string ha(const std::string& keywords) {
    return hook("libdhcp_ha.so", "high-availability: [ { " + keywords + " } ]");
}

TEST(ConfigHooks, AcceptsLibrariesThatKeaShips) {
    EXPECT_EQ(notes(hook("/usr/lib64/kea/hooks/libdhcp_lease_cmds.so")), "");
    for (const std::string name :
         {"cb_cmds", "class_cmds", "subnet_cmds", "mysql_cb", "pgsql_cb"}) {
        EXPECT_EQ(notes(hook("libdhcp_" + name + ".so")), "");
    }
    EXPECT_EQ(notes(hook("/usr/lib64/kea/hooks/libdhcp_perfmon.so")),
              "test.conf:4: Dhcp4/hooks-libraries[0]/library: "
              "'/usr/lib64/kea/hooks/libdhcp_perfmon.so' is accepted: its commands are not "
              "built yet\n");
    EXPECT_EQ(notes(hook("libdhcp_pgsql.so")), "");
    loaded(hook("libdhcp_lease_query.so", "requesters: [ 192.0.2.1 ], prefix-lengths: [ 72, 64 ]"));
}

TEST(ConfigHooks, RefusesLibrariesThatWouldChangeAnswers) {
    EXPECT_EQ(errors(hook("libdhcp_user_chk.so")),
              "test.conf:4: Dhcp4/hooks-libraries[0]/library: 'libdhcp_user_chk.so' is not built "
              "yet, and it changes which clients are served, or with what: remove this entry\n");
}

TEST(ConfigHooks, RefusesUnknownLibrariesByName) {
    EXPECT_EQ(errors(hook("/opt/libmine.so")),
              "test.conf:4: Dhcp4/hooks-libraries[0]/library: '/opt/libmine.so' is not a library "
              "that Kea ships, and others cannot be loaded: remove this entry\n");
    EXPECT_EQ(errors("Dhcp4: { hooks-libraries: [ {} ] }"),
              "test.conf:1: Dhcp4/hooks-libraries[0]: a hook library needs 'library'\n");
}

TEST(ConfigHooks, ChecksTheParametersOfHighAvailability) {
    EXPECT_EQ(
        errors(ha("mode: cold-standby, hearbeat-delay: 1, sync-leases: maybe, this-server-name: a, "
                  "peers: [ {name: a, url: 'http://192.0.2.1/', role: primary} ]")),
        "test.conf:5: Dhcp4/hooks-libraries[0]/parameters/high-availability[0]/mode: "
        "expected one of load-balancing, hot-standby, passive-backup, got cold-standby\n"
        "test.conf:5: "
        "Dhcp4/hooks-libraries[0]/parameters/high-availability[0]/hearbeat-delay: unknown "
        "keyword in high-availability; did you mean 'heartbeat-delay'?\n"
        "test.conf:5: Dhcp4/hooks-libraries[0]/parameters/high-availability[0]/sync-leases: "
        "expected true or false, got maybe\n");
}

TEST(ConfigHooks, NotesUnknownParametersOfLibraries) {
    EXPECT_EQ(notes(hook("libdhcp_flex_id.so", "identifer-expression: x")),
              "test.conf:5: Dhcp4/hooks-libraries[0]/parameters/identifer-expression: unknown "
              "keyword in the parameters of a hook library; did you mean "
              "'identifier-expression'?\n");
}

TEST(ConfigHooks, RefusesAFlexibleIdentifierThatIsNoText) {
    EXPECT_EQ(errors(hook("libdhcp_flex_id.so", "identifier-expression: \"pkt4.msgtype ==\"")),
              "test.conf:5: Dhcp4/hooks-libraries[0]/parameters/identifier-expression: column 16: "
              "expected a value or a condition, got the end\n");
}

/// What is said of an entry of flex_option, without the place that all have.
std::string flex_option_errors(const std::string& entry) {
    std::string said = errors(hook("libdhcp_flex_option.so", "options: [ { " + entry + " } ]"));
    const std::string place = "test.conf:5: Dhcp4/hooks-libraries[0]/parameters/options[0]";
    for (std::size_t at = 0; (at = said.find(place)) != std::string::npos;) {
        said.erase(at, place.size());
    }
    return said;
}

TEST(ConfigHooks, RefusesAFlexibleOptionThatCannotAct) {
    EXPECT_EQ(flex_option_errors("code: 67, add: \"'a' ==\""),
              "/add: column 7: expected a value or a condition, got the end\n");
    EXPECT_EQ(flex_option_errors("code: 67, remove: \"'a'\""),
              "/remove: column 1: expected a condition, got a text\n");
    EXPECT_EQ(flex_option_errors("code: 67"),
              ": expected one of 'add', 'supersede' and 'remove'\n");
    EXPECT_EQ(flex_option_errors("code: 67, add: \"'a'\", supersede: \"'a'\""),
              ": expected one of 'add', 'supersede' and 'remove'\n");
    EXPECT_EQ(flex_option_errors("add: \"'a'\""), ": an option needs 'name' or 'code'\n");
    EXPECT_EQ(flex_option_errors("code: 51, supersede: '0xffffffff'"),
              ": option 51 follows from the lease and the message: no expression can change it\n");
    EXPECT_EQ(flex_option_errors("code: 230, csv-format: true, add: \"'a'\""),
              "/csv-format: the type of option 230 is not known: define it (option-def), or let "
              "the expression give its octets, with csv-format false\n");
    EXPECT_EQ(flex_option_errors("code: 67, supercede: \"'a'\", add: \"'a'\""),
              "/supercede: unknown keyword in an option; did you mean 'supersede'?\n");
    EXPECT_EQ(errors(hook("libdhcp_flex_option.so", "comment: none")),
              "test.conf:5: Dhcp4/hooks-libraries[0]/parameters: 'options' is missing: it says "
              "which options are changed, and how\n");
}

TEST(ConfigHooks, RefusesAFlexibleSubOptionWithoutItsPlace) {
    EXPECT_EQ(flex_option_errors("code: 43, add: \"'a'\", sub-options: []"),
              "/add: an option with 'sub-options' has no action of its own\n");
    EXPECT_EQ(flex_option_errors("code: 15, sub-options: [ { code: 1, add: \"'a'\" } ]"),
              "/sub-options: option 15 is of type string, not a list of sub-options\n");
    EXPECT_EQ(flex_option_errors("code: 125, sub-options: [ { code: 1, add: \"'a'\" } ]"),
              "/sub-options[0]: a sub-option of option 125 needs the 'space' of its enterprise, as "
              "vendor-4491\n");
    EXPECT_EQ(flex_option_errors("code: 230, sub-options: [ { code: 1, add: \"'a'\" } ]"),
              "/sub-options[0]: the sub-option needs a 'space': what option 230 holds is not "
              "known\n");
    EXPECT_EQ(flex_option_errors("code: 43, sub-options: [ { code: 1, add: \"'a'\" }, "
                                 "{ code: 1, add: \"'b'\" } ]"),
              "/sub-options[1]: sub-option 1 of option 43 has an entry already\n");
}

std::string pinging(const std::string& parameters, const std::string& of_the_subnet) {
    return hook("libdhcp_ping_check.so", parameters) +
           "  shared-networks:\n"
           "    - name: floor\n"
           "      user-context: { ping-check: { min-ping-requests: 3 } }\n"
           "      subnet4:\n"
           "        - { id: 1, subnet: 192.0.2.0/24 }\n"
           "        - { id: 2, subnet: 198.51.100.0/24, user-context: { ping-check: { " +
           of_the_subnet + " } } }\n";
}

TEST(ConfigHooks, ReadsPingsOfTheSubnetOverThoseOfItsNetworkAndOfTheServer) {
    const Config config =
        loaded(pinging("reply-timeout: 250, ping-cltt-secs: 5", "enable-ping-check: false"));
    EXPECT_EQ(config.subnets.at(0).ping_check, (PingCheck{true, 3, 250, 5}));
    EXPECT_EQ(config.subnets.at(1).ping_check, (PingCheck{false, 3, 250, 5}));
    EXPECT_EQ(loaded(pinging("", "")).subnets.at(0).ping_check, (PingCheck{true, 3, 100, 60}));
}

TEST(ConfigHooks, RefusesPingsThatNobodyCouldAnswer) {
    EXPECT_EQ(errors(pinging("reply-timeout: 0", "min-ping-requests: none")),
              "test.conf:5: Dhcp4/hooks-libraries[0]/parameters/reply-timeout: expected an integer "
              "from 1 to 10000, got 0\n"
              "test.conf:11: Dhcp4/shared-networks[0]/subnet4[1]/user-context/ping-check/"
              "min-ping-requests: expected an integer from 1 to 100, got none\n");
}

}  // namespace
}  // namespace leasehold
