#include "store/registry/server_duid.h"

#include <algorithm>
#include <array>

#include "codec/duid.h"
#include "store/registry/secret.h"

namespace leasehold {

Result<Bytes> new_server_duid() {
    std::array<std::uint8_t, 16> uuid{};
    const auto random = new_secret(uuid.size());
    if (!random) return std::unexpected(random.error());
    std::ranges::copy(*random, uuid.begin());
    // RFC 9562 §5.4: version and variant say that it is random.
    uuid[6] = static_cast<std::uint8_t>((uuid[6] & 0x0fU) | 0x40U);
    uuid[8] = static_cast<std::uint8_t>((uuid[8] & 0x3fU) | 0x80U);
    return make_duid_uuid(uuid);
}

}  // namespace leasehold
