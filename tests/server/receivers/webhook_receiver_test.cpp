// HTTPS is in tests/system/events.
#include "server/receivers/webhook_receiver.h"

#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <array>
#include <atomic>
#include <future>
#include <thread>

#include "server/receivers/http_client.h"
#include "tests/events/outbox_lab.h"
#include "tests/server/patience.h"
#include "threads/descriptor.h"

namespace leasehold {
namespace {

/// A server on loopback that gives one answer to each request. After an answer that ends in '|' it
/// closes the connection without notice.
class CannedServer {
  public:
    explicit CannedServer(std::vector<std::string> answers) {
        sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
        socklen_t size = sizeof address;
        auto* const generic = reinterpret_cast<sockaddr*>(&address);
        EXPECT_EQ(bind(listener_.number(), generic, size), 0);
        listen(listener_.number(), 4);
        getsockname(listener_.number(), generic, &size);
        port_ = ntohs(address.sin_port);
        thread_ = std::thread([this, all = std::move(answers)] { serve(all); });
    }
    ~CannedServer() {
        shutdown(listener_.number(), SHUT_RDWR);
        thread_.join();
    }

    std::unique_ptr<Receiver> receiver(Duration timeout = kPatience) const {
        return make_webhook_receiver(
            {{false, "localhost", port_, "site", "/in?token=t"}, {}, "", {{"A", "b"}}, timeout});
    }
    std::uint16_t port() const { return port_; }
    std::atomic<unsigned> connections = 0, requests = 0;
    std::string first_request;  ///< valid once `requests` is above 0

  private:
    static std::string read_request(const Descriptor& from) {
        std::string request;
        std::array<char, 4096> chunk{};
        while (!request.ends_with("]}")) {
            const ssize_t size = recv(from.number(), chunk.data(), chunk.size(), 0);
            if (size <= 0) return "";
            request.append(chunk.data(), static_cast<std::size_t>(size));
        }
        return request;
    }
    void serve(const std::vector<std::string>& answers) {
        Descriptor client(-1);
        for (const std::string& answer : answers) {
            std::string request;
            while ((request = read_request(client)).empty()) {
                client = Descriptor(accept(listener_.number(), nullptr, nullptr));
                if (client.number() < 0) return;
                ++connections;
            }
            if (requests == 0) first_request = request;
            ++requests;
            const bool closes = answer.ends_with('|');
            send(client.number(), answer.data(), answer.size() - (closes ? 1 : 0), MSG_NOSIGNAL);
            if (closes) client = Descriptor(-1);
        }
        read_request(client);
    }

    Descriptor listener_{socket(AF_INET, SOCK_STREAM, 0)};
    std::uint16_t port_ = 0;
    std::thread thread_;
};

const std::vector<LeaseEvent> kTwoEvents{test::numbered_event(1), test::numbered_event(2)};
const std::string kNoContent = "HTTP/1.1 204 No Content\r\n\r\n";

Delivery after_answer(const std::string& answer, Duration timeout = kPatience) {
    const CannedServer server({answer});
    return server.receiver(timeout)->deliver(kTwoEvents);
}

TEST(Webhook, KeepsItsConnectionAndReplacesOneThatWasClosed) {
    const CannedServer server(
        {"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok",
         "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n",
         kNoContent + "|", "HTTP/1.0 200 OK\r\n\r\nto the end|", kNoContent});
    const auto receiver = server.receiver();
    for (const unsigned connections : {1U, 1U, 1U, 2U, 3U}) {
        const Delivery delivery = receiver->deliver(kTwoEvents);
        EXPECT_EQ(delivery.taken, 2U) << delivery.error;
        EXPECT_EQ(server.connections, connections);
    }
    EXPECT_TRUE(
        server.first_request.starts_with("POST /in?token=t HTTP/1.1\r\nHost: site\r\nA: b\r\n"))
        << server.first_request;
}

TEST(Webhook, JudgesTheAnswerByItsStatus) {
    const auto status = [](const std::string& code) {
        return after_answer("HTTP/1.1 " + code +
                            " X\r\nRetry-After: 7\r\nLocation: /\r\nContent-Length: 3\r\n\r\nwhy");
    };
    for (const char* code : {"400", "413", "422", "500"}) {
        EXPECT_EQ(status(code).kind, Delivery::Kind::Rejected) << code;
    }
    for (const char* code : {"307", "401", "404", "429", "503"}) {
        EXPECT_EQ(status(code).kind, Delivery::Kind::Away) << code;
    }
    EXPECT_EQ(status("429").retry_after, seconds(7));
    EXPECT_EQ(status("404").error,
              "http://site answered with status 404 (why): check the path in 'url'");
    EXPECT_EQ(after_answer("|").kind, Delivery::Kind::Rejected);
    EXPECT_NE(after_answer("SSH-2.0-OpenSSH\r\n\r\n|").error.find("is not HTTP"),
              std::string::npos);
}

TEST(Webhook, ReadsOnlyTheStartOfALongAnswer) {
    const std::string flood(200'000, 'x');
    const MonotonicTime begun = monotonic_now();
    EXPECT_EQ(after_answer("HTTP/1.1 200 OK\r\nContent-Length: 999999999999\r\n\r\nx").taken, 2U);
    EXPECT_EQ(after_answer("HTTP/1.1 200 OK\r\n\r\n" + flood).taken, 2U);
    EXPECT_EQ(after_answer("HTTP/1.1 200 OK\r\nA: " + flood).kind, Delivery::Kind::Away);
    EXPECT_LT(monotonic_now() - begun, kPatience);
}

TEST(Webhook, GivesUpAtItsTimeoutOrWhenInterrupted) {
    EXPECT_EQ(after_answer("HTTP/1.1 2", milliseconds(100)).kind, Delivery::Kind::Away);
    const CannedServer server({""});
    const auto receiver = server.receiver(kReceiverTimeoutMax);
    std::thread other([&] {
        comes_true([&] { return server.requests > 0; });
        receiver->interrupt();
    });
    EXPECT_EQ(receiver->deliver(kTwoEvents).kind, Delivery::Kind::Away);
    other.join();
}

TEST(Webhook, AcceptsASloppyAnswer) {
    EXPECT_EQ(after_answer("HTTP/1.1 200\r\nContent-Length: 0\r\n\r\n").taken, 2U);
    EXPECT_EQ(after_answer("HTTP/1.1 200 OK\nContent-Length: 0\n\n").taken, 2U);
    EXPECT_EQ(after_answer("HTTP/1.1 200 OK\r\nContent-|").kind, Delivery::Kind::Away);
}

TEST(Webhook, SaysThatAHeaderIsCutOffAndThatAProxyMayHaveAnswered) {
    EXPECT_NE(after_answer("HTTP/1.1 200 OK\r\n|").error.find("incomplete"), std::string::npos);
    const CannedServer proxy({"HTTP/1.1 502 X\r\n\r\n|"});
    const auto receiver =
        make_webhook_receiver({.url = {false, "site", 80, "site", "/"},
                               .proxy = HttpUrl{false, "127.0.0.1", proxy.port(), "proxy", "/"}});
    EXPECT_EQ(receiver->deliver(kTwoEvents).error,
              "http://site or its proxy answered with status 502");
}

TEST(Webhook, TakesNoMalformedStatusForASuccess) {
    EXPECT_EQ(after_answer("http/1.1 503 No\r\nContent-Length: 0\r\n\r\n").taken, 0U);
    EXPECT_EQ(after_answer("HTTP/x 500\r\nContent-Length: 0\r\n\r\n").taken, 0U);
}

TEST(Webhook, DoesNotTakeSurplusBytesForTheNextAnswer) {
    // libcurl's first read ends inside the long body, and its last one exactly after it.
    const std::string with_body =
        "HTTP/1.1 200 OK\r\nContent-Length: 20000\r\n\r\n" + std::string(20000, 'x');
    for (const std::string& first : {kNoContent, with_body}) {
        const CannedServer server({first + kNoContent, "HTTP/1.1 503 Busy\r\n\r\n|"});
        const auto receiver = server.receiver();
        EXPECT_EQ(receiver->deliver(kTwoEvents).taken, 2U);
        EXPECT_EQ(receiver->deliver(kTwoEvents).taken, 0U);
    }
}

TEST(Webhook, RepeatsEachRequestThatMeetsTheEndOfAKeptConnection) {
    std::vector<std::string> answers{kNoContent};
    for (int i = 0; i < 8; ++i) answers.insert(answers.end(), {"|", kNoContent});
    const CannedServer server(answers);
    const auto receiver = server.receiver();
    for (int i = 0; i <= 8; ++i) EXPECT_EQ(receiver->deliver(kTwoEvents).error, "") << i;
}

TEST(Webhook, GivesUpOnASlowResolverWithoutStartingAnother) {
    const CannedServer server({kNoContent});
    std::promise<void> release;
    const auto lookups = std::make_shared<std::atomic<unsigned>>(0);
    const auto resolve = [lookups, gate = release.get_future().share()](const std::string&) {
        ++*lookups;
        gate.wait();
        return HostAddresses{"::1", "127.0.0.1"};
    };
    HttpClient client(
        {.url = {false, "slow.invalid", server.port(), "site", "/"}, .timeout = seconds(2)},
        resolve);
    EXPECT_EQ(client.post({}, "]}").error().message, "the lookup of its name takes too long");
    release.set_value();
    EXPECT_EQ(client.post({}, "]}").value().status, 204U);
    EXPECT_EQ(*lookups, 1U);
}

TEST(Webhook, UnderstandsADateInRetryAfter) {
    const auto pause = [](const std::string& value) {
        return after_answer("HTTP/1.1 403 X\r\nRetry-After: " + value + "\r\n\r\n|").retry_after;
    };
    EXPECT_GT(pause("Fri, 31 Dec 2100 23:59:59 GMT"), seconds(300));
    EXPECT_GT(pause("9223372036854775807"), seconds(300));
    EXPECT_EQ(pause("Fri, 31 Dec 1999 23:59:59 GMT"), Duration{});
    EXPECT_EQ(pause("soon"), Duration{});
}

}  // namespace
}  // namespace leasehold
