#include "threads/name_lookup.h"

#include <netdb.h>

#include <array>
#include <memory>

#include "threads/task.h"

namespace leasehold {
namespace {

Result<HostAddresses> ask_resolver(const std::string& name, int flags) {
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    hints.ai_flags = flags;
    addrinfo* first = nullptr;
    if (const int error = getaddrinfo(name.c_str(), nullptr, &hints, &first); error != 0) {
        return fail(gai_strerror(error));
    }
    const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owned(first, freeaddrinfo);
    HostAddresses all;
    for (const addrinfo* one = first; one != nullptr; one = one->ai_next) {
        std::array<char, NI_MAXHOST> text{};
        const int error = getnameinfo(one->ai_addr, one->ai_addrlen, text.data(), text.size(),
                                      nullptr, 0, NI_NUMERICHOST);
        if (error == 0) all.emplace_back(text.data());
    }
    return all;
}

}  // namespace

Result<HostAddresses> look_up_name(const std::string& name) { return ask_resolver(name, 0); }

Result<HostAddresses> look_up_server(const std::string& name, Duration patience) {
    if (auto numeric = ask_resolver(name, AI_NUMERICHOST)) return numeric;
    Task<HostAddresses> lookup("resolver", [name] { return ask_resolver(name, AI_ADDRCONFIG); });
    return lookup.wait(patience).value_or(fail("the resolver is silent"));
}

}  // namespace leasehold
