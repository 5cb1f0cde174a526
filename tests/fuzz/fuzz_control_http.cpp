// The framing of HTTP on the control socket. Whatever arrives, the server sends only whole
// responses and nothing after one that closes. It runs no command without the password, gives all
// memory back, and answers alike however the stream is cut into segments.
//
//   input := mode[1] stream         mode: bit 0 a password is needed; other bits: segment size - 1

#include <vector>

#include "server/control/control_connection.h"
#include "tests/control/small_frontend.h"
#include "tests/fuzz/conversation.h"

namespace leasehold {
namespace {

/// "ops:1234", as basic authentication sends it.
constexpr std::string_view kPassword = "b3BzOjEyMzQ";
/// Beast applies its limit for headers to what it has not parsed yet, which depends on the
/// segments.
constexpr std::size_t kHeaderSizeMax = 16384;

struct Response {
    int status = 0;
    std::string body;
};

bool contains(std::string_view text, std::string_view part) { return text.find(part) != text.npos; }

/// RFC 9112 §4 to §6, as far as the server uses them.
std::vector<Response> responses_in(std::string_view stream, bool head_was_asked) {
    constexpr std::string_view kLength = "\r\nContent-Length: ", kEnd = "\r\n\r\n";
    std::vector<Response> responses;
    while (!stream.empty()) {
        const bool is_http10 = stream.starts_with("HTTP/1.0 ");
        check(is_http10 || stream.starts_with("HTTP/1.1 "), "a response begins with a status line");
        check(contains(stream, kEnd), "a header is complete");
        const std::string header(stream.substr(0, stream.find(kEnd) + kEnd.size()));
        stream.remove_prefix(header.size());
        Response& response = responses.emplace_back(Response{std::stoi(header.substr(9, 3)), ""});
        if (response.status == 100) continue;
        check(response.status >= 200 && response.status < 600, "a status is one of HTTP's");
        check(contains(header, kLength), "a response states its length");
        const std::size_t length = std::stoul(header.substr(header.find(kLength) + kLength.size()));
        // The response to HEAD has a length and no body.
        if (!head_was_asked || !(stream.empty() || stream.starts_with("HTTP/1."))) {
            check(length <= stream.size(), "a body is complete");
            response.body = stream.substr(0, length);
            stream.remove_prefix(length);
        }
        const bool closes = is_http10 ? !contains(header, "\r\nConnection: keep-alive\r\n")
                                      : contains(header, "\r\nConnection: close\r\n");
        check(!closes || stream.empty(), "nothing follows a response that closes");
    }
    return responses;
}

/// The statuses with which a new frontend answers, without any 400 at the end.
std::vector<int> statuses_for(ByteView stream, bool guarded, std::size_t piece_size) {
    ControlSocketConfig socket;
    socket.type = ControlSocketConfig::Type::Http;
    if (guarded) socket.clients = {{"ops", "1234"}};
    test::SmallFrontend frontend;
    std::size_t memory_used = 0;
    RefusedCallers refused(log_without_output());
    Authenticator authenticator([] { return Stores(); }, [] { return Stores(); });
    boost::asio::io_context io;
    boost::asio::thread_pool commands(1);
    const auto terms = std::make_shared<const SocketContext>(SocketContext{
        socket, authenticator, nullptr, frontend, "a", memory_used, refused, commands, commands});
    const std::string sent = converse(io, stream, piece_size, [&](int descriptor) {
        auto connection = http_connection(io, descriptor, terms);
        connection->start();
        return connection;
    });
    commands.join();
    check(memory_used == 0, "a connection gives its memory back");

    const std::string asked = to_string(stream);
    const bool is_stranger = guarded && !contains(asked, kPassword);
    std::vector<int> statuses;
    for (const Response& response : responses_in(sent, contains(asked, "HEAD"))) {
        // Only the answer to a command is a list.
        check(!is_stranger || !response.body.starts_with('['), "a command needs the password");
        statuses.push_back(response.status);
    }
    // Beast may wait for the end of a malformed header that comes in pieces. If the stream ends
    // first, the server closes without a refusal.
    while (!statuses.empty() && statuses.back() == 400) statuses.pop_back();
    return statuses;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(  // NOLINT(readability-identifier-naming)
    const std::uint8_t* data, std::size_t size) {
    if (size == 0) return 0;
    const bool guarded = (data[0] & 1) != 0;
    const ByteView stream(data + 1, size - 1);
    const std::vector<int> at_once = statuses_for(stream, guarded, size);
    const std::vector<int> in_pieces = statuses_for(stream, guarded, data[0] / 2U + 1);
    check(size > kHeaderSizeMax || at_once == in_pieces, "segments change no answer");
    return 0;
}

}  // namespace leasehold
