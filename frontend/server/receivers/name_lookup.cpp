#include "server/receivers/name_lookup.h"

#include <netdb.h>

#include <array>
#include <memory>
#include <thread>
#include <utility>

#include "threads/thread.h"

namespace leasehold {

NameLookup::Addresses NameLookup::by_system(const std::string& name) {
    addrinfo wanted{};
    wanted.ai_socktype = SOCK_STREAM;
    addrinfo* first = nullptr;
    if (const int problem = getaddrinfo(name.c_str(), nullptr, &wanted, &first); problem != 0) {
        return fail(std::string("its name cannot be resolved (") + gai_strerror(problem) + ")");
    }
    const std::unique_ptr<addrinfo, void (*)(addrinfo*)> all(first, freeaddrinfo);
    std::vector<Ip> addresses;
    for (const addrinfo* one = first; one != nullptr; one = one->ai_next) {
        std::array<char, NI_MAXHOST> text{};
        getnameinfo(one->ai_addr, one->ai_addrlen, text.data(), text.size(), nullptr, 0,
                    NI_NUMERICHOST);
        if (const auto address = Ip::from_text(text.data())) addresses.push_back(*address);
    }
    if (addresses.empty()) return fail("its name has no usable address");
    return addresses;
}

NameLookup::NameLookup(std::string host, Resolve resolve)
    : host_(std::move(host)), resolve_(std::move(resolve)) {}

NameLookup::Addresses NameLookup::addresses(const std::function<bool()>& gives_up) {
    if (const auto address = Ip::from_text(host_)) return std::vector{*address};
    if (!pending_.valid()) {
        std::packaged_task<Addresses(const std::string&)> task(resolve_);
        std::future<Addresses> answer = task.get_future();
        const auto started =
            try_starting_threads([&] { std::thread(std::move(task), host_).detach(); });
        if (!started) return fail("its name cannot be looked up: " + started.error().message);
        pending_ = std::move(answer);
    }
    while (pending_.wait_for(std::chrono::milliseconds(20)) != std::future_status::ready) {
        if (gives_up()) return fail("the lookup of its name takes too long");
    }
    return pending_.get();
}

}  // namespace leasehold
