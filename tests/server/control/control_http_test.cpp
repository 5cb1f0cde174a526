// Commands over HTTP.
#include <algorithm>

#include "tests/server/control_lab.h"

namespace leasehold {
namespace {

const std::string kBadRequest = R"({"result":400,"text":"Bad Request)";

struct HttpLab : ControlLab {
    explicit HttpLab(ControlSocketConfig socket = http_socket(free_port())) : port(socket.port) {
        EXPECT_EQ(listen({socket}), "");
    }
    ControlCaller call() const { return ControlCaller(port); }

    std::uint16_t port;
};

TEST(ControlHttp, AnswersCommandAfterCommandOnOneConnection) {
    const HttpLab lab;
    ControlCaller caller = lab.call();
    for (int i = 0; i < 3; ++i) {
        const std::string heard = caller.say(post(kAsk)).hear("]");
        EXPECT_TRUE(heard.starts_with("HTTP/1.1 200 OK\r\n")) << heard;
        EXPECT_NE(heard.find("Content-Type: application/json\r\n"), std::string::npos);
        EXPECT_TRUE(heard.ends_with("\r\n\r\n[" + kTold + "]")) << heard;
    }
    // curl's own type for -d, and a body in chunks.
    const std::string chunked =
        "POST /any HTTP/1.1\r\nContent-Type: application/x-www-form-urlencoded\r\n"
        "Transfer-Encoding: chunked\r\n\r\n1b\r\n" +
        kAsk + "\r\n0\r\n\r\n";
    EXPECT_TRUE(caller.say(chunked).hear("]").ends_with("[" + kTold + "]"));
}

TEST(ControlHttp, ClosesWhenTheClientWantsIt) {
    const HttpLab lab;
    EXPECT_TRUE(lab.call().say(post(kAsk, "Connection: close\r\n")).hear().ends_with("]"));
    EXPECT_TRUE(lab.call()
                    .say("POST / HTTP/1.0\r\nContent-Length: 27\r\n\r\n" + kAsk)
                    .hear()
                    .ends_with("]"));
}

TEST(ControlHttp, AnswersWhatIsNoCommandWithABareMap) {
    const HttpLab lab;
    for (const std::string& wrong :
         {std::string("GET /x HTTP/1.1\r\nHost: a\r\n\r\n"), post("garbage"), post(""),
          std::string("\x16\x03\x01\x02\r\n\r\n"), "X: " + std::string(20000, 'x'),
          "POST / HTTP/1.1\r\nContent-Length: -1\r\n\r\n" + kAsk}) {
        ControlCaller caller = lab.call();
        const std::string heard = caller.say(wrong).hear("}");
        EXPECT_TRUE(heard.starts_with("HTTP/1.1 400 Bad Request\r\n")) << heard;
        EXPECT_NE(heard.find(kBadRequest), std::string::npos) << heard;
    }
    const std::string large =
        lab.call()
            .say("POST / HTTP/1.1\r\nContent-Length: 99999999\r\n\r\n" + std::string(100000, ' '))
            .hear();
    EXPECT_TRUE(large.starts_with("HTTP/1.1 413 Payload Too Large\r\n")) << large;
}

TEST(ControlHttp, SaysWhatItWantsInPlaceOfACommand) {
    const HttpLab lab;
    const auto heard = [&](const std::string& said) { return lab.call().say(said).hear("}"); };
    EXPECT_NE(heard("GET /metric HTTP/1.1\r\nHost: a\r\n\r\n").find("commands are sent by POST"),
              std::string::npos);
    EXPECT_NE(heard(post("\x1f\x8b", "Content-Encoding: gzip\r\n")).find("uncompressed"),
              std::string::npos);
}

// curl waits for it before it sends a large command.
TEST(ControlHttp, TellsAClientThatAsksToGoOn) {
    const HttpLab lab;
    ControlCaller caller = lab.call();
    caller.say("POST / HTTP/1.1\r\nExpect: 100-Continue\r\nContent-Length: 27\r\n\r\n");
    EXPECT_EQ(caller.hear("\r\n\r\n"), "HTTP/1.1 100 Continue\r\n\r\n");
    EXPECT_TRUE(caller.say(kAsk).hear("]").ends_with("[" + kTold + "]"));
}

TEST(ControlHttp, TreatsATokenAsAWrongPasswordWithoutAccounts) {
    ControlSocketConfig socket = http_socket(free_port());
    socket.clients = {{"admin", "1234"}};
    const HttpLab lab(socket);
    const std::string refused = lab.call().say(post(kAsk, "Authorization: Bearer 1234\r\n")).hear();
    EXPECT_NE(refused.find("WWW-Authenticate: Basic realm=\"\"\r\n"), std::string::npos) << refused;
    EXPECT_NE(lab.log.text().find("LEASEHOLD_CONTROL_REFUSED 127.0.0.1 "), std::string::npos);
}

TEST(ControlHttp, AsksWhoItIsBeforeItListens) {
    ControlSocketConfig socket = http_socket(free_port());
    socket.clients = {{"admin", "1234"}};
    socket.realm = "the \"leases\"";
    socket.headers = {{"Strict-Transport-Security", "max-age=31536000"}};
    const HttpLab lab(socket);
    // The command has not even come.
    const std::string refused =
        lab.call().say("POST / HTTP/1.1\r\nContent-Length: 27\r\n\r\n").hear("}");
    EXPECT_TRUE(refused.starts_with("HTTP/1.1 401 Unauthorized\r\n")) << refused;
    EXPECT_TRUE(refused.ends_with(R"({"result":401,"text":"Unauthorized"})")) << refused;
    EXPECT_NE(refused.find("WWW-Authenticate: Basic realm=\"the \\\"leases\\\"\"\r\n"),
              std::string::npos)
        << refused;
    for (const std::string wrong : {"Basic YWRtaW46MTIzNQ==", "Basic", "Bearer YWRtaW46MTIzNA=="}) {
        EXPECT_TRUE(lab.call()
                        .say(post(kAsk, "Authorization: " + wrong + "\r\n"))
                        .hear()
                        .starts_with("HTTP/1.1 401"));
    }
    const std::string log = lab.log.text();
    EXPECT_NE(
        log.find("LEASEHOLD_CONTROL_REFUSED 127.0.0.1 sent a wrong user or password to http:"),
        std::string::npos)
        << log;
    const std::string told =
        lab.call().say(post(kAsk, "Authorization: Basic YWRtaW46MTIzNA==\r\n")).hear("]");
    EXPECT_TRUE(told.starts_with("HTTP/1.1 200")) << told;
    EXPECT_NE(told.find("Strict-Transport-Security: max-age=31536000\r\n"), std::string::npos);
}

// A browser says who sends what; it adds a remembered password by itself.
TEST(ControlHttp, RefusesWebPagesWithAndWithoutAPassword) {
    const std::vector<ControlClient> nobody, admin{{"admin", "1234"}};
    for (const auto& clients : {nobody, admin}) {
        ControlSocketConfig socket = http_socket(free_port());
        socket.clients = clients;
        const HttpLab lab(socket);
        const std::string password = "Authorization: Basic YWRtaW46MTIzNA==\r\n";
        for (const std::string page : {"Origin: http://evil.example\r\n", "Origin: http://a\r\n",
                                       "Origin: null\r\n", "Sec-Fetch-Site: cross-site\r\n"}) {
            const std::string heard = lab.call().say(post(kAsk, password + page)).hear("}");
            EXPECT_TRUE(heard.starts_with("HTTP/1.1 403 Forbidden\r\n")) << page << heard;
            // A proxy before a page of one's own may have passed it on.
            EXPECT_NE(heard.find("name its origin"), std::string::npos) << heard;
        }
        // curl, Stork's agent, kea-shell: they say nothing of that kind.
        EXPECT_TRUE(lab.call().say(post(kAsk, password)).hear("]").ends_with("]"));
    }
}

// A browser asks before it sends a password, and does not send it with that question.
TEST(ControlHttp, LetsAPageThatIsNamedSendAPassword) {
    ControlSocketConfig socket = http_socket(free_port());
    socket.clients = {{"admin", "1234"}};
    socket.headers = {{"Access-Control-Allow-Origin", "https://noc.example"}};
    const HttpLab lab(socket);
    const auto asked = [&](const std::string& origin) {
        return lab.call()
            .say("OPTIONS / HTTP/1.1\r\nHost: a\r\nOrigin: " + origin +
                 "\r\nAccess-Control-Request-Method: POST\r\n"
                 "Access-Control-Request-Headers: authorization\r\nConnection: close\r\n\r\n")
            .hear();
    };
    const std::string told = asked("https://noc.example");
    EXPECT_TRUE(told.starts_with("HTTP/1.1 200 OK\r\n")) << told;
    for (const char* header : {"Access-Control-Allow-Origin: https://noc.example\r\n",
                               "Access-Control-Allow-Headers: Authorization, Content-Type\r\n"}) {
        EXPECT_NE(told.find(header), std::string::npos) << told;
    }
    EXPECT_TRUE(asked("https://evil.example").starts_with("HTTP/1.1 403"));
}

std::string get(const std::string& target, const std::string& headers = "") {
    return "GET " + target + " HTTP/1.1\r\nHost: a\r\n" + headers + "\r\n";
}

TEST(ControlHttp, ShowsPagesForMonitors) {
    ControlSocketConfig socket = http_socket(free_port());
    socket.clients = {{"admin", "1234"}};
    const HttpLab lab(socket);
    const std::string password = "Authorization: Basic YWRtaW46MTIzNA==\r\n";
    ControlCaller caller = lab.call();
    for (const char* open : {"/healthz", "/readyz"}) {
        const std::string heard = caller.say(get(open)).hear("ok\n");
        EXPECT_TRUE(heard.starts_with("HTTP/1.1 200 OK\r\n")) << heard;
        EXPECT_NE(heard.find("Content-Type: text/plain; version=0.0.4; charset=utf-8\r\n"),
                  std::string::npos);
    }
    // On the same connection.
    const std::string length = caller.say("HEAD /healthz HTTP/1.1\r\n\r\n").hear("\r\n\r\n");
    EXPECT_NE(length.find("Content-Length: 3\r\n"), std::string::npos) << length;
    for (const char* closed : {"/metrics", "/metrics/kea-exporter"}) {
        const std::string shown =
            lab.call().say(get(closed, password + "Connection: close\r\n")).hear();
        EXPECT_TRUE(shown.starts_with("HTTP/1.1 200")) << shown;
        EXPECT_NE(shown.find("=\"ack\"} 3\n"), std::string::npos) << shown;
        EXPECT_TRUE(lab.call().say(get(closed)).hear().starts_with("HTTP/1.1 401")) << closed;
    }
    EXPECT_TRUE(lab.call().say(get("/x", password)).hear().starts_with("HTTP/1.1 400"));
    const std::string from_elsewhere = "Sec-Fetch-Site: cross-site\r\n";
    EXPECT_TRUE(lab.call().say(get("/readyz", from_elsewhere)).hear().starts_with("HTTP/1.1 403"));
    const std::string link = from_elsewhere + "Sec-Fetch-Mode: navigate\r\n";
    EXPECT_TRUE(lab.call().say(get("/readyz", link)).hear("ok\n").ends_with("ok\n"))
        << "an alert leads here";
    EXPECT_TRUE(lab.call().say(post(kAsk, password + link)).hear().starts_with("HTTP/1.1 403"));
}

TEST(ControlHttp, AnswersOthersWhileOneReadsSlowly) {
    HttpLab lab;
    for (int i = 0; i < 100'000; ++i) {
        lab.frontend.counted.emplace_back("leases-" + std::to_string(i) + std::string(50, 'x'), i);
    }
    ControlCaller slow = lab.call();
    slow.say(get("/metrics", "Connection: close\r\n"));
    std::string heard = slow.hear("HELP");
    EXPECT_TRUE(lab.call().say(get("/healthz")).hear("ok\n").ends_with("ok\n"));
    heard += slow.hear();
    EXPECT_GT(heard.size(), 8'000'000U) << "it must not fit into the socket";
    EXPECT_TRUE(heard.ends_with("} 0\n")) << "the end is missing";
}

/// A command that is 8 MiB long, and lacks its last octet.
void begin_large_command(ControlCaller& caller) {
    const std::size_t size = 8U << 20U;
    caller.say("POST / HTTP/1.1\r\nContent-Length: " + std::to_string(size) + "\r\n\r\n" +
               std::string(size - 1, ' '));
}

TEST(ControlHttp, HasRoomForSmallCommandsWhileLargeOnesWait) {
    const HttpLab lab;
    std::vector<ControlCaller> callers;
    for (int i = 0; i < 8; ++i) begin_large_command(callers.emplace_back(lab.port));
    // Those that are let in hear nothing before their time is up.
    EXPECT_TRUE(
        comes_true([&] { return std::ranges::count_if(callers, &ControlCaller::has_news) >= 4; }));
    std::size_t refused = 0;
    for (ControlCaller& caller : callers) {
        if (!caller.has_news()) continue;
        const std::string heard = caller.hear("}");
        EXPECT_TRUE(heard.starts_with("HTTP/1.1 503 Service Unavailable\r\n")) << heard;
        EXPECT_NE(heard.find("try again in a few seconds"), std::string::npos) << heard;
        ++refused;
    }
    EXPECT_EQ(refused, 4U);
    EXPECT_TRUE(lab.call().say(post(kAsk)).hear("]").ends_with("[" + kTold + "]"));
    // They give back what they had.
    callers.clear();
    const auto is_let_in = [&] {
        ControlCaller late = lab.call();
        begin_large_command(late);
        return late.say(" ").hear("}").starts_with("HTTP/1.1 400");  // a blank is no command
    };
    EXPECT_TRUE(comes_true(is_let_in));
}

}  // namespace
}  // namespace leasehold
