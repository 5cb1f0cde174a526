#include "server/runtime/capabilities.h"

#include <linux/capability.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>

namespace leasehold {
namespace {

struct Capabilities {
    __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
    std::array<__user_cap_data_struct, 2> sets{};

    Capabilities() { syscall(SYS_capget, &header, sets.data()); }
};

}  // namespace

void use_permitted_capabilities() {
    Capabilities own;
    __user_cap_data_struct& first = own.sets.front();
    if (first.effective == first.permitted) return;  // the packaged unit forbids capset()
    first.effective = first.permitted;
    syscall(SYS_capset, &own.header, own.sets.data());
}

bool may_change_addresses() {
    constexpr unsigned kNeeded = CAP_TO_MASK(CAP_NET_ADMIN) | CAP_TO_MASK(CAP_NET_RAW);
    return (Capabilities().sets.front().effective & kNeeded) == kNeeded;
}

}  // namespace leasehold
