// The parameters of libddns_gss_tsig.so.
#include "tests/config/parsing.h"

namespace leasehold {
namespace {

constexpr auto kPrincipals = "server-principal: DNS/dc@A.TEST, client-principal: dhcp@A.TEST, ";
constexpr auto kOneServer = "servers: [{id: dc, ip-address: 192.0.2.1}]";

/// The zones a.test and b.test have the same two servers.
std::string with_gss(const std::string& parameters, bool is_enabled = true) {
    const std::string servers =
        "dns-servers: [{ip-address: 192.0.2.1}, {ip-address: 192.0.2.1, port: 5300}]";
    return std::string("Dhcp4: {dhcp-ddns: {enable-updates: ") + (is_enabled ? "true" : "false") +
           "}}\nDhcpDdns:\n  forward-ddns: {ddns-domains: [{name: a.test, " + servers +
           "}, {name: b.test., " + servers +
           "}]}\n  hooks-libraries: [{library: /usr/lib/libddns_gss_tsig.so, parameters: {" +
           parameters + "}}]\n";
}

DnsSettings gss_settings_of(const std::string& text) {
    return config_test::loaded(text).dns.value_or(DnsSettings{});
}

TEST(ConfigGssTsig, AServerInheritsWhatItDoesNotSet) {
    const DnsSettings dns = gss_settings_of(with_gss(
        std::string(kPrincipals) +
        "credentials-cache: 'DIR:/c', tkey-lifetime: 100, rekey-interval: 50, retry-interval: 5, "
        "exchange-timeout: 700, gss-replay-flag: false, fallback: true, servers: ["
        "{id: one, ip-address: 192.0.2.1}, "
        "{id: two, ip-address: 192.0.2.1, port: 5300, domain-names: [B.test.], "
        "server-principal: DNS/two@A.TEST, gss-sequence-flag: true, tkey-lifetime: 200, "
        "fallback: false}]"));
    const GssServer one{
        "one",
        {Ip::v4(0xc0000201), 53, "DNS/dc@A.TEST", "dhcp@A.TEST", "", "DIR:/c", false, false},
        {seconds(100), seconds(50), seconds(5), milliseconds(700)},
        true};
    GssServer two = one;
    two.id = "two";
    two.peers.port = 5300;
    two.peers.server_principal = "DNS/two@A.TEST";
    two.peers.checks_sequence = true;
    two.timing.lifetime = seconds(200);
    two.falls_back = false;
    ASSERT_EQ(dns.gss_servers, (std::vector{one, two}));
    EXPECT_EQ(*dns.forward.at("a.test").servers.at(0).gss, one);
    EXPECT_EQ(dns.forward.at("a.test").servers.at(1).gss, nullptr);
    EXPECT_EQ(*dns.forward.at("b.test").servers.at(1).gss, two);
}

TEST(ConfigGssTsig, RefusesWhatWouldLeaveAZoneUnsignedByMistake) {
    const std::string start = std::string(kPrincipals) + "servers: [{id: dc, ip-address: ";
    for (const auto& [parameters, part] : std::vector<std::pair<std::string, std::string>>{
             {kOneServer, "expected a 'server-principal'"},
             {std::string(kPrincipals) + "servers: [{ip-address: 192.0.2.1}]", "needs an 'id'"},
             {start + "dc.a.test}]", "expected the DNS server's 'ip-address'"},
             {start + "192.0.2.2}]", "no zone has the server 192.0.2.2 port 53"},
             {start + "192.0.2.1, domain-names: [c.test]}]", "got 'c.test'"},
             {start + "192.0.2.1}, {id: dc, ip-address: 192.0.2.1, port: 5300}]", "the same id"},
             {start + "192.0.2.1}, {id: two, ip-address: 192.0.2.1}]", "'dc' also covers"},
             {start + "192.0.2.1, falback: true}]", "did you mean 'fallback'?"}}) {
        EXPECT_NE(config_test::errors(with_gss(parameters)).find(part), std::string::npos) << part;
        // Earlier releases ignored the library while updates were off.
        EXPECT_NE(config_test::notes(with_gss(parameters, false)).find(part), std::string::npos)
            << part;
    }
}

TEST(ConfigGssTsig, IsReadyForARevisionThatEnablesUpdates) {
    const std::string parameters = std::string(kPrincipals) + kOneServer;
    EXPECT_EQ(gss_settings_of(with_gss(parameters, false)), gss_settings_of(with_gss(parameters)));
}

TEST(ConfigGssTsig, NotesWhatHasNoEffectOrIsRisky) {
    const std::string whole = std::string(kPrincipals) + kOneServer;
    for (const auto& [parameters, part] : std::vector<std::pair<std::string, std::string>>{
             {kPrincipals, "has no effect until its 'parameters' list some 'servers'"},
             {whole, "this zone and 1 other zone are not signed"},
             {std::string("server-principal: DNS/dc@a.test, ") + kOneServer, "in capitals"},
             {whole + ", tkey-protocol: UDP", "goes by TCP"},
             {whole + ", rekey-interval: 3600", "three quarters"},
             {whole + ", gss-sequence-flag: true", "leaves a gap"},
             {whole + ", client-keytab: 'MEMORY:a', credentials-cache: /c", "kept in memory"},
             {whole + ", client-keytab: 'FILE:/no/such.keytab'", "DNS updates will wait for it"},
             {std::string("server-principal: DNS/dc, ") + kOneServer, "all of them share"}}) {
        EXPECT_NE(config_test::notes(with_gss(parameters)).find(part), std::string::npos) << part;
    }
    EXPECT_EQ(config_test::notes(with_gss(std::string(kPrincipals) +
                                          "servers: [{id: one, ip-address: 192.0.2.1}, "
                                          "{id: two, ip-address: 192.0.2.1, port: 5300}]")),
              "");
}

}  // namespace
}  // namespace leasehold
