#include "sharing/shared_link.h"

#include <algorithm>

#include "language.h"

namespace leasehold::sim {

SharedLink::SharedLink(const Timeline& timeline, Counts& counts)
    : timeline_(timeline),
      counts_(counts),
      addresses_{frontend_address(Family::V4, 66), frontend_address(Family::V6, 66)} {}

std::optional<std::string> SharedLink::act(const std::string& frontend,
                                           const AddressAction& action) {
    using enum AddressAction::Kind;
    const Ip& address = action.address;
    if (action.kind == Take) {
        counts_.add(holders(address).empty() ? "shared addresses taken" : "second holders");
    }
    if (action.kind == Take || action.kind == Keep) {
        expires_[address][frontend] = timeline_.now() + AddressHolders::kLifetime;
    }
    if (action.kind == Release) expires_[address].erase(frontend);
    if (action.kind == Announce) cached_[address] = frontend;
    if (action.kind != Probe) return std::nullopt;
    for (const std::string& other : holders(address)) {
        if (other != frontend && island_.contains(other) == island_.contains(frontend)) {
            counts_.add("probes answered");
            return other;
        }
    }
    return std::nullopt;
}

std::vector<std::string> SharedLink::holders(const Ip& address) const {
    std::vector<std::string> all;
    const auto found = expires_.find(address);
    if (found == expires_.end()) return all;
    for (const auto& [frontend, until] : found->second) {
        if (until > timeline_.now()) all.push_back(frontend);
    }
    return all;
}

std::optional<std::string> SharedLink::receiver(const Ip& address) const {
    const auto cached = cached_.find(address);
    if (cached == cached_.end() || !std::ranges::contains(holders(address), cached->second)) {
        return std::nullopt;
    }
    return cached->second;
}

}  // namespace leasehold::sim
