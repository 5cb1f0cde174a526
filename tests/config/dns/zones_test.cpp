// The content of DhcpDdns, and the zone that each name and address is found in.
#include <ctime>

#include "tests/config/parsing.h"

namespace leasehold {
namespace {

/// A file whose line 2 is a DhcpDdns with this content.
std::string with_ddns(const std::string& content) {
    return "Dhcp4: {dhcp-ddns: {enable-updates: true}}\nDhcpDdns: {" + content + "}\n";
}

std::string with_domains(const std::string& direction, const std::vector<std::string>& names) {
    std::string domains;
    for (const std::string& name : names) {
        domains += "{name: '" + name + "', key-name: k, dns-servers: [{ip-address: 192.0.2.53}]},";
    }
    return with_ddns(direction + "-ddns: {ddns-domains: [" + domains +
                     "]}, tsig-keys: [{name: k, algorithm: hmac-md5, secret: c2VjcmV0}]");
}

std::string with_key(const std::string& key) {
    return with_ddns(
        "forward-ddns: {ddns-domains: [{name: a.test, key-name: k, dns-servers: [{ip-address: "
        "'::1'}]}]}, tsig-keys: [{" +
        key + "}]");
}

DnsSettings dns_of(const std::string& text) {
    return config_test::loaded(text).dns.value_or(DnsSettings{});
}

/// "zone owner"
std::string text_of_place(const DnsPlace& place) {
    return (place.zone == nullptr ? "none" : place.zone->name) + " " + place.owner;
}

void expect_dns_error(const std::string& text, const std::string& part) {
    const std::string said = config_test::errors(text);
    EXPECT_NE(said.find(part), std::string::npos) << text << said;
    EXPECT_EQ(std::ranges::count(said, '\n'), 1) << text << said;
}

TEST(ConfigDnsZones, ReadsZonesServersAndKeys) {
    const std::string text = with_ddns(R"(comment: x,
      forward-ddns: {ddns-domains: [{name: Example.COM., key-name: ONE, user-context: {a: 1},
        dns-servers: [{ip-address: 192.0.2.53, hostname: '', key-name: ''},
                      {ip-address: '2001:db8::53', port: 5353, key-name: two.}]}]},
      reverse-ddns: {ddns-domains: [{name: 2.0.192.IN-ADDR.ARPA, key-name: one.,
        dns-servers: [{ip-address: 192.0.2.53}]}]},
      tsig-keys: [{name: One., algorithm: hmac-sha1, secret: 'c2Vj cmV0MQ=='},
                  {name: two, algorithm: HMAC-SHA512, digest-bits: 256, secret: +/8=}])");
    const DnsServer first{
        *Ip::from_text("192.0.2.53"), 53,
        TsigKey{"one", TsigAlgorithm::Sha1, 0, {'s', 'e', 'c', 'r', 'e', 't', '1'}}};
    const DnsServer second{*Ip::from_text("2001:db8::53"), 5353,
                           TsigKey{"two", TsigAlgorithm::Sha512, 256, {0xfb, 0xff}}};
    DnsSettings expected;
    expected.forward["example.com"] = {"example.com", {first, second}};
    expected.reverse["2.0.192.in-addr.arpa"] = {"2.0.192.in-addr.arpa", {first}};
    EXPECT_EQ(dns_of(text), expected);
    EXPECT_EQ(config_test::notes(text), "");
}

TEST(ConfigDnsZones, BoundsTheTimeout) {
    EXPECT_EQ(dns_of(with_ddns("dns-server-timeout: 1")).timeout, milliseconds(1));
    const std::string slow = with_ddns("dns-server-timeout: 100000");
    EXPECT_EQ(dns_of(slow).timeout, milliseconds(30000));
    EXPECT_NE(config_test::notes(slow).find("reduced to the maximum"), std::string::npos);
    expect_dns_error(with_ddns("dns-server-timeout: 0"), "expected an integer from 1");
}

TEST(ConfigDnsZones, RefusesBadDomains) {
    expect_dns_error(with_domains("forward", {"*"}), "a wildcard cannot work");
    std::string twice = with_domains("forward", {"a.test", "A.test."});
    EXPECT_NE(config_test::notes(twice).find("'a.test' is listed twice"), std::string::npos);
    twice.replace(twice.find("192.0.2.53"), 10, "192.0.2.54");
    expect_dns_error(twice, "[1]/name: 'a.test' is listed");
    for (const std::string& name :
         std::vector<std::string>{"", ".", "a..b", ".a", "a b", "a\\.b", std::string(64, 'a')}) {
        expect_dns_error(with_domains("forward", {name}), "[0]/name: expected a name");
    }
    std::string many;
    for (int i = 0; i < 33; ++i) many += "{ip-address: '::1'},";
    const std::pair<std::string, const char*> servers[] = {
        {"", "needs 1 to 32"},
        {many, "needs 1 to 32"},
        {"{port: 53}", "needs 'ip-address'"},
        {"{hostname: ns.test}", "hostname: is not supported"},
        {"{ip-address: ns.test}", "got 'ns.test'"},
        {"{ip-address: 0.0.0.0}", "got '0.0.0.0'"},
        {"{ip-address: '::1', port: 0}", "from 1 to 65535"},
        {"{ip-address: '::1', key-name: k}", "no key in 'tsig-keys'"}};
    for (const auto& [list, part] : servers) {
        expect_dns_error(
            with_ddns("forward-ddns: {ddns-domains: [{name: a, dns-servers: [" + list + "]}]}"),
            part);
    }
}

TEST(ConfigDnsZones, NotesUnsignedZonesAndTheOtherProgramsKeywordsOnce) {
    const std::string zone = ", dns-servers: [{ip-address: '::1'}]}";
    const auto notes =
        config_test::parse(
            with_ddns(
                "ip-address: 127.0.0.1, port: 53001, ncr-format: JSON, loggers: [{name: a}],\n"
                " control-socket: {socket-type: unix, socket-name: d2},\n"
                " forward-ddns: {ddns-domains: [{name: a" +
                zone + ", {name: b" + zone + "]}"))
            .notes;
    ASSERT_EQ(notes.size(), 2U) << config_test::texts(notes);
    EXPECT_TRUE(notes[0].message.starts_with("has no effect: only kea-dhcp-ddns uses"));
    EXPECT_TRUE(notes[1].message.starts_with("updates for this zone and 1 other zone are not"));
}

TEST(ConfigDnsKeys, ChecksDigestBitsForEachAlgorithm) {
    const std::tuple<std::string, TsigAlgorithm, unsigned, unsigned> rows[] = {
        {"MD5", TsigAlgorithm::Md5, 80, 128},        {"SHA1", TsigAlgorithm::Sha1, 80, 160},
        {"SHA224", TsigAlgorithm::Sha224, 112, 224}, {"SHA256", TsigAlgorithm::Sha256, 128, 256},
        {"SHA384", TsigAlgorithm::Sha384, 192, 384}, {"SHA512", TsigAlgorithm::Sha512, 256, 512}};
    for (const auto& [name, algorithm, least, all] : rows) {
        const std::string start = "name: k, secret: AAAA, algorithm: HMAC-" + name;
        const auto file = [&](unsigned bits) {
            return with_key(start + ", digest-bits: " + std::to_string(bits));
        };
        const auto key = [&](unsigned bits) {
            return dns_of(file(bits)).forward.at("a.test").servers.at(0).key.value();
        };
        EXPECT_EQ(key(0).algorithm, algorithm);
        EXPECT_EQ(key(least).digest_bits, least);
        EXPECT_EQ(key(all).digest_bits, 0U);
        EXPECT_EQ(key(all + 8).digest_bits, 0U);
        expect_dns_error(file(least - 8), "a multiple of 8 from " + std::to_string(least));
        expect_dns_error(file(least + 1), "a multiple of 8 from " + std::to_string(least));
    }
}

TEST(ConfigDnsKeys, RefusesBadKeysWithoutRepeatingTheSecret) {
    const std::string start = "name: k, algorithm: HMAC-MD5";
    const std::pair<std::string, const char*> keys[] = {
        {start, "needs either"},
        {start + ", secret: TopSecret123, secret-file: f", "needs either"},
        {start + ", secret: TopSecret", "in base64"},
        {start + ", secret: TopSecret-12", "in base64"},
        {start + ", secret: TopSecret===", "in base64"},
        {start + ", secret: ''", "in base64"},
        {start + ", secret: " + std::string(2000, 'A'), "at most 1024"},
        {start + ", secret: '*****'", "was hidden by config-get"},
        {start + ", secret-file: f", "no file 'f'"},
        {start + ", secret-file: TopSecret12=", "use 'secret'"},
        {"name: k, secret: TopSecret123", "needs 'algorithm'"},
        {"name: k, secret: TopSecret123, algorithm: sha1", "one of HMAC-MD5"},
        {start + ", secret: AAAA}, {name: K., algorithm: HMAC-MD5, secret: AAAA", "the same name"}};
    for (const auto& [key, part] : keys) {
        expect_dns_error(with_key(key), part);
        EXPECT_EQ(config_test::errors(with_key(key)).find("TopSecret"), std::string::npos);
    }
    expect_dns_error(with_ddns("tsig-keys: 'k:TopSecret123'"), "got something else");
    expect_dns_error(with_ddns("tsig-keys: [TopSecret123]"), "got something else");
}

TEST(ConfigDnsZones, ReadsEachSpellingOfAClasslessZone) {
    const std::tuple<std::string, int, int> rows[] = {
        {"0/26", 0, 63},   {"0-26", 0, 63},   {"0-63", 0, 63},       {"64-26", 64, 127},
        {"0-31", 0, 31},   {"0/31", 0, 1},    {"16-31", 16, 31},     {"16-28", 16, 31},
        {"10-20", 10, 20}, {"10-26", 10, 26}, {"128-255", 128, 255}, {"255/32", 255, 255}};
    for (const auto& [label, first, last] : rows) {
        const std::string text = with_domains("reverse", {label + ".2.0.192.in-addr.arpa."});
        EXPECT_EQ(config_test::notes(text),
                  "test.conf:2: DhcpDdns/reverse-ddns/ddns-domains[0]/name: is read as the "
                  "classless zone (RFC 2317) for 192.0.2." +
                      std::to_string(first) + " to 192.0.2." + std::to_string(last) + "\n");
    }
    for (const std::string label : {"10/26", "0/33", "0/8", "64-10", "0-256", "256/32"}) {
        expect_dns_error(with_domains("reverse", {label + ".2.0.192.in-addr.arpa"}), "no part of");
    }
}

TEST(ConfigDnsZones, RefusesClasslessZonesThatOverlap) {
    const std::string rest = ".2.0.192.in-addr.arpa";
    for (const std::string other : {"64-127", "0/24", "127-130", "0-64", "80/28"}) {
        expect_dns_error(with_domains("reverse", {"64/26" + rest, other + rest}),
                         "overlaps '64/26");
    }
    const auto adjacent = with_domains("reverse", {"64/26" + rest, "0-63" + rest, "128/25" + rest});
    EXPECT_EQ(dns_of(adjacent).classless.size(), 3U);
}

TEST(ConfigDnsZones, NotesAReverseZoneThatNoAddressBelongsTo) {
    for (const char* name : {"example.com", "2.0.192.in-addr.apra", "db8.2001.ip6.arpa",
                             "sub.2.0.192.in-addr.arpa", "02.0.192.in-addr.arpa"}) {
        EXPECT_NE(config_test::notes(with_domains("reverse", {name})).find("no address belongs"),
                  std::string::npos)
            << name;
    }
}

TEST(DnsPlaces, ANameIsInTheLongestZoneThatContainsIt) {
    const DnsSettings dns = dns_of(with_domains("forward", {"example.com", "lab.example.com"}));
    const auto place = [&](const char* name) { return text_of_place(dns.forward_place(name)); };
    EXPECT_EQ(place("a.example.com"), "example.com a.example.com");
    EXPECT_EQ(place("a.b.lab.example.com"), "lab.example.com a.b.lab.example.com");
    EXPECT_EQ(place("a.biolab.example.com"), "example.com a.biolab.example.com");
    EXPECT_EQ(place("badexample.com"), "none badexample.com");
    EXPECT_EQ(place(""), "none ");
}

TEST(DnsPlaces, AnAddressIsInItsClasslessZoneBeforeAnyOther) {
    const DnsSettings dns = dns_of(with_domains(
        "reverse", {"192.in-addr.arpa", "64/26.2.0.192.in-addr.arpa", "8.B.D.0.1.0.0.2.ip6.arpa"}));
    const auto place = [&](const char* address) {
        return text_of_place(dns.reverse_place(*Ip::from_text(address)));
    };
    EXPECT_EQ(place("192.0.2.63"), "192.in-addr.arpa 63.2.0.192.in-addr.arpa");
    EXPECT_EQ(place("192.0.2.64"), "64/26.2.0.192.in-addr.arpa 64.64/26.2.0.192.in-addr.arpa");
    EXPECT_EQ(place("192.0.2.127"), "64/26.2.0.192.in-addr.arpa 127.64/26.2.0.192.in-addr.arpa");
    EXPECT_EQ(place("192.0.2.128"), "192.in-addr.arpa 128.2.0.192.in-addr.arpa");
    EXPECT_EQ(place("10.0.0.1"), "none 1.0.0.10.in-addr.arpa");
    EXPECT_EQ(place("2001:db8::a1"),
              "8.b.d.0.1.0.0.2.ip6.arpa "
              "1.a.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.8.b.d.0.1.0.0.2.ip6.arpa");
}

TEST(ConfigDnsZones, LoadsTwentyThousandZonesInLinearTime) {
    const auto seconds = [](int zones) {
        std::string domains, keys;
        for (int i = 0; i < zones; ++i) {
            const std::string comma = i == 0 ? "" : ",\n", key = "\"k" + std::to_string(i) + "\"";
            domains += comma + "{\"name\": \"0/25." + std::to_string(i % 256) + "." +
                       std::to_string(i / 256) + ".10.in-addr.arpa\", \"key-name\": " + key +
                       ", \"dns-servers\": [{\"ip-address\": \"::1\"}]}";
            keys += comma + "{\"name\": " + key + ", \"algorithm\": \"HMAC-MD5\", \"secret\": \"" +
                    std::to_string(10'000'000 + i) + "\"}";
        }
        const std::string text = "{\"Dhcp4\": {}, \"DhcpDdns\": {\"tsig-keys\": [" + keys +
                                 "], \"reverse-ddns\": {\"ddns-domains\": [" + domains + "]}}}";
        const std::clock_t start = std::clock();
        EXPECT_EQ(dns_of(text).classless.size(), static_cast<std::size_t>(zones));
        return static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
    };
    const double few = seconds(2500), many = seconds(20000);
    EXPECT_LT(many, 20 * few) << few << " s, then " << many << " s";
}

}  // namespace
}  // namespace leasehold
