// The framing of bulk lease queries over TCP (RFC 6926 §6.1, RFC 5460 §5.1). However a stream is
// cut into segments, its messages are answered in order, each answer in a frame of its own. The
// first message that is too long, incomplete or discarded ends the connection.
//
//   input := mode[1] stream         mode: bit 0 DHCPv6; the other bits: the segment size, 0 for all

#include "server/queries/bulk_connection.h"
#include "tests/fuzz/conversation.h"
#include "tests/fuzz/queried_server.h"

namespace leasehold {
namespace {

constexpr std::size_t kQuerySizeMax = 4096;

/// What the server must send, worked out without a connection.
std::string expected_stream(const QueriedServer& server, ByteView stream) {
    Writer out;
    for (Reader reader(stream); reader.remaining() > 0;) {
        const ByteView message = reader.bytes(reader.u16());
        if (!reader.ok() || message.size() > kQuerySizeMax) break;
        const auto query = server.read(message, true);
        if (!query) break;
        for (const QueryAnswer& answer :
             server.answers(*query, server.config->lease_query.page_size)) {
            check(answer.wire.size() <= UINT16_MAX, "an answer fits into a frame");
            out.u16(static_cast<std::uint16_t>(answer.wire.size()));
            out.bytes(answer.wire);
        }
    }
    return to_string(out.view());
}

/// All that a connection needs around it.
struct BulkService {
    explicit BulkService(Family family) : server(QueriedServer::of(family)) {
        config.publish(server.config);
    }

    const QueriedServer& server;
    boost::asio::io_context io;
    ConfigHolder config;
    SharedPoolView view;
    ClusterHolder cluster{ClusterView{server.identifiers, {}}};
    Counters counters;
    StoreThread desk{[this] { return Stores{server.store()}; }};
    QueryContext context{
        {config, view, cluster}, {config, view, cluster}, desk, counters, log_without_output()};
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(  // NOLINT(readability-identifier-naming)
    const std::uint8_t* data, std::size_t size) {
    if (size == 0) return 0;
    static BulkService v4(Family::V4), v6(Family::V6);
    BulkService& service = (data[0] & 1) != 0 ? v6 : v4;
    const std::size_t piece_size = data[0] < 2 ? size : data[0] / 2U;
    const ByteView stream(data + 1, size - 1);
    const std::string sent = converse(service.io, stream, piece_size, [&](int descriptor) {
        using Tcp = boost::asio::ip::tcp;
        auto connection = std::make_shared<BulkConnection>(
            service.io, Tcp::socket(service.io, Tcp::v4(), descriptor),
            service.server.config->family, service.server.arrival, service.context);
        connection->read();
        return connection;
    });
    check(sent == expected_stream(service.server, stream), "each query is answered, in its frames");
    return 0;
}

}  // namespace leasehold
