// The keyword event-subscribers.
#include "domain/events/receiver_settings.h"
#include "events/subscriptions.h"
#include "tests/config/parsing.h"

namespace leasehold::config_test {
namespace {

const std::string kSecret = "whsec_" + std::string(32, 'Q');
const Words kFiles{{"/s", kSecret + "\n"}, {"/ca", "-----BEGIN CERTIFICATE-----\n"}};

std::string with_entries(const std::string& entries) {
    return "Dhcp4: {event-subscribers: [" + entries + "]}";
}

TEST(ConfigSubscribers, ReadsEveryKeyword) {
    const Parsed parsed = parse(R"(
Dhcp4:
  event-subscribers:
    - {name: billing, url: 'https://Example.org/in?a=1', secret-file: /s, trust-anchor: /ca,
       http-headers: [{name: Authorization, value: Bearer x}], events: [assigned, expired],
       timeout: 2500, max-batch: 7, max-backlog: 8, max-age: 9}
Dhcp6:
  event-subscribers: [{name: billing, program: /bin/p, arguments: [a b, 1], delivery: everywhere}]
)",
                                kFiles);
    ASSERT_EQ(texts(parsed.errors), "");
    const auto all = durable_subscribers(parsed.configs, "host");
    const SubscriberSettings& hook = *all.at(0).settings;
    EXPECT_EQ(*hook.webhook, (WebhookSettings{{true, "example.org", 443, "Example.org", "/in?a=1"},
                                              hook.webhook->secret,
                                              kFiles.at("/ca"),
                                              {{"Authorization", "Bearer x"}},
                                              milliseconds(2500)}));
    EXPECT_EQ(hook.webhook->secret.size(), 24U);
    EXPECT_EQ(hook.kinds, bit_of(LeaseEventKind::Assigned) | bit_of(LeaseEventKind::Expired));
    EXPECT_EQ(std::tuple(hook.batch_max, hook.backlog_max, hook.backlog_age_max_s),
              std::tuple(7U, 8U, 9U));
    EXPECT_EQ(all.at(1).id, (SubscriberId{Family::V6, "billing@host"}));
    EXPECT_EQ(all.at(1).settings->program->arguments,
              (std::vector<std::string>{"/bin/p", "a b", "1"}));
}

TEST(ConfigSubscribers, TakesAnAddressAndAPortInTheUrl) {
    const auto settings = loaded(with_entries("{name: a, url: 'http://[::1]:8080?x'}"));
    EXPECT_EQ(settings.subscribers.at(0)->webhook->url,
              (HttpUrl{false, "::1", 8080, "[::1]:8080", "/?x"}));
}

TEST(ConfigSubscribers, RefusesMistakesWithoutRepeatingASecret) {
    const std::string hook = "name: a, url: 'http://h/', ";
    const std::pair<std::string, std::string> cases[] = {
        {"url: 'http://h'", "needs a 'name'"},
        {"name: a@b, program: /p", "1 to 64 letters"},
        {"name: legal_log, program: /p", "is reserved"},
        {"name: a, program: /p}, {name: a, program: /q", "same name"},
        {"name: a", "either 'url' or 'program'"},
        {"name: a, program: p", "a full path"},
        {"name: a, program: /p, secret-file: /s", "with a 'url'"},
        {"name: a, program: /p, events: [given]", "expected assigned,"},
        {"name: a, program: /p, events: []", "names no event"},
        {"name: a, url: 'ftp://h'", "begins with http"},
        {"name: a, url: 'http://u:hunter2@h/'", "may not contain a password"},
        {"name: a, url: 'http://h/a b'", "without a blank"},
        {"name: a, url: 'http://h:65536'", "a port from 1"},
        {"name: a, url: 'http://h:'", "a port from 1"},
        {"name: a, url: 'http://::1/'", "in brackets"},
        {"name: a, url: 'http://192.0.2/'", "a host name"},
        {hook + "secret: hunter2", "24 to 64 random bytes"},
        {hook + "secret-file: " + kSecret, "use 'secret'"},
        {hook + "secret-file: /none", "no file"},
        {hook + "proxy: 'http://p'", "http://HOST:PORT"},
        {hook + "proxy: 'https://p:3128'", "http://HOST:PORT"},
        {hook + "proxy: 'http://me:hunter2@p:3128'", "without a password"},
        {hook + "proxy: 'http://p:3128', http-headers: [{name: Proxy-Authorization, value: a}]",
         "could reach the receiver"},
        {hook + "trust-anchor: /ca", "is for https"},
        {"name: a, url: 'https://h', trust-anchor: /s", "PEM"},
        {hook + "http-headers: [{name: Host, value: b}]", "the frontend decides"},
        {hook + R"(http-headers: [{name: A, value: "hunter2\r\nB: c"}])", "one line"},
        {hook + "http-headers: [{name: A, value: '*****'}]", "was hidden"},
    };
    for (const auto& [entry, expected] : cases) {
        const std::string said = errors(with_entries("{" + entry + "}"), kFiles);
        EXPECT_NE(said.find(expected), std::string::npos) << entry << ": " << said;
        EXPECT_EQ(said.find("hunter2"), std::string::npos) << said;
        EXPECT_EQ(said.find("QQQQ"), std::string::npos) << said;
    }
}

TEST(ConfigSubscribers, CountAsChangedOnlyIfTheEntryOrItsSecretIs) {
    const auto read = [](const std::string& entry, char digit) {
        const Words files{{"/s", std::string(32, digit)}};
        return durable_subscribers(parse(with_entries(entry), files).configs, "host");
    };
    const std::string entry = "{name: a, url: 'http://h', secret-file: /s";
    const auto before = read(entry + "}", 'A');
    EXPECT_EQ(before, read("{secret-file: /s, url: 'http://h', name: a, comment: b}", 'A'));
    EXPECT_NE(before, read(entry + "}", 'B'));
    EXPECT_NE(before, read(entry + ", max-batch: 1}", 'A'));
}

}  // namespace
}  // namespace leasehold::config_test
