#include "store/mysql/mysql_greeting.h"

#include <sys/socket.h>

#include <algorithm>
#include <mutex>
#include <optional>

#include "base/check.h"

// Functions of libmariadb, on which the driver is built. Its headers are in a package of their
// own, which nothing else here needs.
struct st_mysql;
extern "C" {
int mysql_get_socket(st_mysql* connection);
int mysql_options(st_mysql* connection, int option, const void* value);
/// `heard` is called with all that connections read (direction 0) and write.
int ma_pvio_register_callback(char on, void (*heard)(int direction, st_mysql* connection,
                                                     const unsigned char* data, std::size_t size));
}

namespace leasehold {
namespace {

// mysql.h, enum mysql_option.
constexpr int kVerifyServerCert = 21, kSslKey = 25, kSslCert = 26, kSslCipher = 29,
              kSslEnforce = 38, kRestrictedAuth = 7026;
/// Those that never show the password to who listens.
constexpr const char* kSafeInClear =
    "mysql_native_password,caching_sha2_password,sha256_password,client_ed25519,auth_gssapi_client";
constexpr std::size_t kHeaderSize = 4;
constexpr std::size_t kReadMax = 65536;

struct Waiting {
    SslMode wanted = SslMode::VerifyFull;
    MySqlGreeting* greeting = nullptr;
    Bytes read;
};

/// This thread's connection, while its greeting is waited for.
std::optional<Waiting>& waiting() {
    static thread_local std::optional<Waiting> one;
    return one;
}

void loosen(st_mysql* connection, SslMode wanted, bool tls) {
    const char no = 0;
    if (tls) {
        if (wanted != SslMode::VerifyFull) mysql_options(connection, kVerifyServerCert, &no);
        return;
    }
    if (wanted != SslMode::Prefer) return;  // the library refuses the server
    for (const int option : {kVerifyServerCert, kSslEnforce}) {
        mysql_options(connection, option, &no);
    }
    for (const int option : {kSslKey, kSslCert, kSslCipher}) {
        mysql_options(connection, option, nullptr);
    }
    mysql_options(connection, kRestrictedAuth, kSafeInClear);
}

void hear(int direction, st_mysql* connection, const unsigned char* data, std::size_t size) {
    std::optional<Waiting>& state = waiting();
    if (!state || direction != 0 || size > kReadMax) return;  // -1: nothing was read
    state->greeting->note_socket(mysql_get_socket(connection));
    if (state->wanted == SslMode::Disable) return;
    Bytes& read = state->read;
    read.insert(read.end(), data, data + size);
    if (read.size() < kHeaderSize) return;
    const std::size_t length =
        std::size_t{read[0]} | std::size_t{read[1]} << 8U | std::size_t{read[2]} << 16U;
    if (read.size() < kHeaderSize + length && read.size() <= kReadMax) return;
    const ByteView packet = ByteView(read).subspan(kHeaderSize);
    loosen(connection, state->wanted, offers_tls(packet.first(std::min(length, packet.size()))));
    state.reset();
}

}  // namespace

MySqlGreeting::MySqlGreeting(SslMode wanted) {
    static std::once_flag once;
    std::call_once(once, [] { ma_pvio_register_callback(1, hear); });
    check(!waiting(), "two connections wait for a greeting in one thread");
    waiting() = {wanted, this, {}};
}

MySqlGreeting::~MySqlGreeting() { waiting().reset(); }

void MySqlGreeting::note_socket(int descriptor) {
    descriptor_ = descriptor;
    if (is_expired_) shutdown(descriptor, SHUT_RDWR);
}

// Protocol::HandshakeV10: version, text up to NUL, connection id, 8 octets of the scramble and one
// of padding, then what the server can, least significant octet first.
bool offers_tls(ByteView greeting) {
    constexpr std::uint8_t kProtocol = 10;
    constexpr unsigned kTlsInSecondOctet = 0x08;  // CLIENT_SSL, 0x0800
    Reader reader(greeting);
    if (reader.u8() != kProtocol) return false;
    while (reader.ok() && reader.u8() != 0) continue;
    reader.skip(4 + 8 + 1 + 1);
    return (reader.u8() & kTlsInSecondOctet) != 0 && reader.ok();
}

}  // namespace leasehold
