// Towards a MySQL server that has no TLS, or somebody who says so: the password never goes in
// clear.

#include "store/mysql/mysql_greeting.h"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>

#include "tests/store/connect_lab.h"
#include "tests/support/tcp_proxy.h"

namespace leasehold::test {
namespace {

using namespace std::string_literals;

constexpr std::uint16_t kSslOffered = 0x0800;
constexpr int kPatienceMs = 60'000;

/// The first packet of a MySQL 8 server: Protocol::HandshakeV10.
std::string greeting(std::uint16_t more_capabilities, const std::string& plugin) {
    constexpr std::uint16_t kLow = 0xa20f, kHigh = 0x003f;
    const auto little = [](std::uint16_t n) {
        return std::string{static_cast<char>(n & 0xff), static_cast<char>(n >> 8)};
    };
    return "\x0a" + "8.0.36\0"s + "\1\0\0\0"s + "abcdefgh\0"s +
           little(static_cast<std::uint16_t>(kLow | more_capabilities)) + "\xff\2\0"s +
           little(kHigh) + "\x15" + std::string(10, '\0') + "ijklmnopqrst\0"s + plugin + "\0"s;
}

/// Greets without TLS, and then asks for the whole password.
class Greedy : public SilentPort {
  public:
    explicit Greedy(std::string plugin)
        : plugin_(std::move(plugin)), thread_([this] { serve(); }) {}
    ~Greedy() { shutdown(listener_, SHUT_RDWR); }

    /// All that a client said; to be called once it has given up.
    std::string heard() {
        thread_.join();
        return heard_;
    }

  private:
    void serve() {
        const int client = accept4(listener_, nullptr, nullptr, SOCK_CLOEXEC);
        if (client < 0) return;
        say(client, 0, greeting(0, plugin_));
        if (listen_to(client)) {
            say(client, 2, "\1\4");  // caching_sha2_password: not in the cache, all of it please
            listen_to(client);
        }
        close(client);
    }
    static void say(int client, char number, const std::string& payload) {
        const std::string packet =
            std::string{static_cast<char>(payload.size()), 0, 0, number} + payload;
        (void)send(client, packet.data(), packet.size(), MSG_NOSIGNAL);
    }
    bool listen_to(int client) {
        std::array<char, 4096> buffer{};
        pollfd waiting{client, POLLIN, 0};
        if (poll(&waiting, 1, kPatienceMs) <= 0) return false;
        const ssize_t got = read(client, buffer.data(), buffer.size());
        if (got > 0) heard_.append(buffer.data(), static_cast<std::size_t>(got));
        return got > 0;
    }

    std::string plugin_, heard_;
    std::jthread thread_;
};

DatabaseConfig with(std::uint16_t port, std::optional<SslMode> mode) {
    DatabaseConfig config;
    config.type = DatabaseType::MySql;
    config.host = "127.0.0.1";
    config.port = port;
    config.user = "taylor";
    config.password = "the-secret";
    config.tls.mode = mode;
    return config;
}

/// What such a server hears from a session.
std::string heard_by(const std::string& plugin, std::optional<SslMode> mode) {
    Greedy server(plugin);
    EXPECT_NE(why_not(with(server.port(), mode)), "");
    return server.heard();
}

TEST(MySqlGreeting, WithoutTlsGetsNoPasswordInClear) {
    for (const auto mode : {SslMode::Disable, SslMode::Prefer}) {
        const std::string heard = heard_by("caching_sha2_password", mode);
        EXPECT_TRUE(has(heard, "taylor")) << "it answers, with a hash";
        EXPECT_FALSE(has(heard, "the-secret"));
    }
    for (const char* plugin : {"mysql_clear_password", "dialog"}) {
        EXPECT_FALSE(has(heard_by(plugin, SslMode::Prefer), "the-secret")) << plugin;
    }
}

TEST(MySqlGreeting, WithoutTlsHearsNothingFromWhoeverRequiresIt) {
    for (const auto mode : {SslMode::Require, SslMode::VerifyCa, SslMode::VerifyFull}) {
        EXPECT_EQ(heard_by("caching_sha2_password", mode), "") << static_cast<int>(mode);
    }
    Greedy server("caching_sha2_password");
    const std::string error = why_not(with(server.port(), SslMode::Require));
    EXPECT_TRUE(has(error, "SSL is required, but the server does not support it")) << error;
}

TEST(MySqlGreeting, OffersTlsIfItSaysSo) {
    const std::string whole = greeting(kSslOffered, "mysql_native_password");
    EXPECT_TRUE(offers_tls(as_bytes(whole)));
    EXPECT_FALSE(offers_tls(as_bytes(greeting(0, "mysql_native_password"))));
    EXPECT_FALSE(offers_tls(as_bytes("\xff\x10\x04Too many connections")));
    const std::size_t capabilities_end = whole.find("abcdefgh") + 9 + 2;
    for (std::size_t size = 0; size < whole.size(); ++size) {
        EXPECT_EQ(offers_tls(as_bytes(whole).first(size)), size >= capabilities_end) << size;
    }
}

}  // namespace
}  // namespace leasehold::test
