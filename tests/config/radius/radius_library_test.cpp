#include <gtest/gtest.h>

#include "config/load.h"
#include "domain/config.h"
#include "domain/events/subscriber_settings.h"
#include "domain/hooks/radius_settings.h"

namespace leasehold {
namespace {

constexpr auto kRadiusServer = "servers: [{name: 192.0.2.18, secret: sesame}]";

/// `parameters` and `more` are entries of YAML maps.
LoadedConfig with_radius(const std::string& parameters,
                         const std::string& more = "subnet4: [{id: 1, subnet: 192.0.2.0/24}]") {
    const auto read_file = [](const std::string& path) -> Result<std::string> {
        if (path == "/secret") return "from a file\r\nfor people\n";
        if (path == "/dictionary") return "ATTRIBUTE Tariff 200 integer\nVALUE Tariff Gold 7\n";
        if (path == "/vendors") {
            return "VENDOR Acme 9\nBEGIN-VENDOR Acme\nATTRIBUTE Acme-Plan 1 integer\n"
                   "VALUE Acme-Plan Gold 7\nEND-VENDOR Acme\n";
        }
        if (path == "/spaced") return "sesame \n";
        if (path == "/utf16") return "\xff\xfe#";
        if (path == "/returns") return "# a comment\rATTRIBUTE Tariff 200 integer\r";
        return fail("no file '" + path + "'");
    };
    return parse_config("Dhcp4: {lease-database: {type: sqlite, name: /leases}, " + more +
                            ", hooks-libraries: [{library: libdhcp_radius.so, parameters: {" +
                            parameters + "}}]}",
                        "file", {.read_file = read_file});
}

std::string radius_access(const std::string& keywords) {
    return "access: {" + std::string(kRadiusServer) + ", " + keywords + "}";
}

std::string lines_of_problems(const std::vector<ConfigProblem>& problems) {
    std::string text;
    for (const ConfigProblem& problem : problems) text += problem.text() + "\n";
    return text;
}

TEST(ConfigRadius, ReadsEveryKeyword) {
    const LoadedConfig loaded = with_radius(R"(
        bindaddr: 192.0.2.1, canonical-mac-address: true, client-id-pop0: true,
        dictionary: /dictionary, identifier-type6: duid,
        client-id-printable: true, extract-duid: false, identifier-type4: hw-address,
        timeout: 2, retries: 1, deadtime: 0,
        reselect-subnet-address: true, reselect-subnet-pool: true,
        nas-ports: [{subnet-prefix: 192.0.2.0/24, port: 7}, {subnet-id: 5, port: 8}, {port: 9}],
        access: {servers: [{name: radius.example, secret-file: /secret}], on-failure: continue,
                 require-message-authenticator: false, max-pending-requests: 64, cache-time: 5,
                 reject-cache-time: 6, stale-time: 7, cache-size: 1,
                 attributes: [{name: Tariff, data: Gold}, {type: 77, raw: "165"}]},
        accounting: {servers: [{name: 192.0.2.18, port: 1646, secret: sesame}],
                     max-age: 60, max-backlog: 10,
                     attributes: [{name: NAS-IP-Address, data: 192.0.2.67}]})");
    ASSERT_EQ(lines_of_problems(loaded.errors), "");
    const Ip source = Ip::from_text("192.0.2.1").value();
    const RadiusSettings expected{
        .access = {.servers = {{{"radius.example", 1812, "from a file"}},
                               source,
                               seconds(2),
                               1,
                               {},
                               false},
                   .attributes = {{{"Tariff", 200, RadiusType::Integer}, radius_number(7)},
                                  {{"Connect-Info", 77}, {0x01, 0x65}}},
                   .identifier = IdentifierType::HwAddress,
                   .reselects_by_address = true,
                   .reselects_by_pool = true,
                   .cache_time = seconds(5),
                   .reject_cache_time = seconds(6),
                   .pending_max = 64,
                   .failures = {false, seconds(7), FailureRules::kMebibyte}},
        .accounting_servers = {{{"192.0.2.18", 1646, "sesame"}}, source, seconds(2), 1, {}},
        .accounting_attributes = {{{"NAS-IP-Address", 4, RadiusType::Ipv4Address},
                                   {192, 0, 2, 67}}},
        .canonical_mac_address = true,
        .pops_zeros = true,
        .prefers_text = true,
        .extracts_duid = false,
        .nas_ports = {{0, 9}, {1, 7}, {5, 8}}};
    EXPECT_EQ(*loaded.configs.v4->radius, expected);
    const SubscriberSettings& subscriber = *loaded.configs.v4->subscribers.at(0);
    EXPECT_EQ(*subscriber.radius, expected.accounting_servers);
    EXPECT_EQ(subscriber.backlog_max, 10U);
    EXPECT_EQ(subscriber.backlog_age_max_s, 60U);
}

TEST(ConfigRadius, ReadsTheParametersOfKea32) {
    const LoadedConfig loaded = with_radius(
        "protocol: UDP, use-message-authenticator: false, dictionary: /vendors, "
        "accounting: {enabled: false, " +
        std::string(kRadiusServer) + "}, " +
        radius_access("idle-timer-interval: 30, attributes: [{name: Acme-Plan, vendor: Acme, "
                      "data: Gold}, {type: 2, vendor: '3561', raw: '0102'}]"));
    ASSERT_EQ(lines_of_problems(loaded.errors), "");
    const RadiusSettings& settings = *loaded.configs.v4->radius;
    EXPECT_FALSE(settings.access.servers.requires_message_authenticator);
    EXPECT_TRUE(settings.accounting_servers.list.empty());
    const std::vector<ConfiguredAttribute> expected{
        {{"Acme-Plan", 1, RadiusType::Integer, 9}, radius_number(7)},
        {{"Attribute-2", 2, RadiusType::String, 3561}, {1, 2}}};
    EXPECT_EQ(settings.access.attributes, expected);
}

TEST(ConfigRadius, ExplainsEachMistakeWithoutRepeatingAPassword) {
    const std::string long_password = "sesame" + std::string(200, 'x');
    const std::pair<std::string, std::string> mistakes[] = {
        {"access: {servers: [{name: a}]}", "expected either 'secret-file' or 'secret'"},
        {"access: {servers: [{name: a, secret-file: /none}]}", "no file '/none'"},
        {"access: {servers: [{name: a, secret: ''}]}", "expected a secret, but it is empty"},
        {"access: {servers: [{name: 'a:1812', secret: b}]}", "without a port"},
        {"bindaddr: '::1', " + radius_access(""), "the same family as 'bindaddr'"},
        {"identifier-type4: flex-id, " + radius_access(""), "needs libdhcp_flex_id.so"},
        {"protocol: TLS", "a proxy such as radsecproxy"},
        {"tls: {" + std::string(kRadiusServer) + "}", "a proxy such as radsecproxy"},
        {radius_access("attributes: [{type: 1, vendor: Acme, data: a}]"), "an enterprise number"},
        {radius_access("attributes: [{type: 1, vendor: '9', data: " + std::string(248, 'x') + "}]"),
         "1 to 247 bytes"},
        {"acess: {}", "did you mean 'access'?"},
        {radius_access("attributes: [{name: Nothing, data: a}]"), "no attribute is called"},
        {radius_access("attributes: [{name: NAS-Port, type: 6, data: '1'}]"), "expected 5 for"},
        {radius_access("attributes: [{name: NAS-Port, data: sesame}]"), "expected a number"},
        {radius_access("attributes: [{type: 2, data: a, raw: '00'}]"), "exactly one of"},
        {radius_access("attributes: [{type: 2, data: '*****'}]"), "was hidden by config-get"},
        {radius_access("attributes: [{type: 2, data: " + long_password + "}]"), "1 to 128 bytes"},
        {"accounting: {attributes: [{type: 11, expr: pkt4.mac}]}", "accounting has no message"},
    };
    for (const auto& [parameters, advice] : mistakes) {
        const std::string errors = lines_of_problems(with_radius(parameters).errors);
        EXPECT_NE(errors.find(advice), std::string::npos) << parameters << ": " << errors;
        EXPECT_EQ(errors.find("sesame"), std::string::npos) << errors;
    }
}

TEST(ConfigRadius, StashesOption82IfTheRequestsDependOnIt) {
    const auto stashes = [](const std::string& expression) {
        const auto access = radius_access("attributes: [{type: 87, expr: '" + expression + "'}]");
        return with_radius(access).configs.v4->stash_agent_options;
    };
    EXPECT_TRUE(stashes("relay4[1].hex"));
    EXPECT_FALSE(stashes("option[12].hex"));
}

TEST(ConfigRadius, WarnsOfSettingsThatFailOnlyLater) {
    const auto warnings = [](const std::string& parameters, const std::string& more) {
        return lines_of_problems(with_radius(parameters, more).notes);
    };
    EXPECT_NE(warnings("accounting: {" + std::string(kRadiusServer) + "}", "subnet4: []")
                  .find("each frontend would send its own NAS-IP-Address"),
              std::string::npos);
}

TEST(ConfigRadius, SaysWhenAFileOrValueMayBeReadOtherwiseThanMeant) {
    const auto problems = [](const std::string& parameters) {
        const LoadedConfig loaded = with_radius(parameters);
        return lines_of_problems(loaded.errors) + lines_of_problems(loaded.notes);
    };
    const std::string by_type = radius_access("attributes: [{type: 200, data: '7'}]");
    for (const auto& [parameters, part] : std::vector<std::pair<std::string, std::string>>{
             {"access: {servers: [{name: radius, secret-file: /spaced}]}", "has a space"},
             {"dictionary: /utf16, " + by_type, "save it as UTF-8"},
             {by_type, "is sent as text"}}) {
        EXPECT_NE(problems(parameters).find(part), std::string::npos) << part;
    }
    EXPECT_EQ(problems("dictionary: /returns, " + by_type), "");
}

TEST(ConfigRadius, ExemptsSubnetsAndWholeSharedNetworks) {
    const std::string off = "user-context: {radius: {enabled: false}}";
    const std::string subnets = "subnet4: [{id: 1, subnet: 10.1.0.0/24, " + off +
                                "}, {id: 2, subnet: 10.2.0.0/24}, {id: 3, subnet: 10.3.0.0/24, "
                                "user-context: {radius: {enabled: true}}}], shared-networks: "
                                "[{name: a, " +
                                off + ", subnet4: [{id: 4, subnet: 10.4.0.0/24}]}]";
    const auto exempt = [&](const std::string& more) {
        return with_radius(more + radius_access(""), subnets).configs.v4->radius->exempt_subnets;
    };
    EXPECT_EQ(exempt(""), (std::set<std::uint32_t>{1, 4}));
    EXPECT_EQ(exempt("enabled: false, "), (std::set<std::uint32_t>{1, 2, 4}));
    const std::string in_part =
        "shared-networks: [{name: a, subnet4: [{id: 4, subnet: 10.4.0.0/24, " + off + "}]}]";
    EXPECT_NE(lines_of_problems(with_radius(radius_access(""), in_part).errors)
                  .find("switch RADIUS on or off in the network's user-context"),
              std::string::npos);
}

}  // namespace
}  // namespace leasehold
