#include "domain/reservation.h"

#include <algorithm>
#include <numeric>
#include <tuple>

namespace leasehold {

std::string_view name_of(IdentifierType type) {
    switch (type) {
        case IdentifierType::HwAddress:
            return "hw-address";
        case IdentifierType::Duid:
            return "duid";
        case IdentifierType::CircuitId:
            return "circuit-id";
        case IdentifierType::ClientId:
            return "client-id";
        case IdentifierType::FlexId:
            return "flex-id";
    }
    return "identifier";
}

namespace {

auto sort_key(const Reservation& reservation) {
    return std::tie(reservation.identifier, reservation.subnet_id);
}

}  // namespace

std::string HostIdentifier::text() const {
    return std::string(name_of(type)) + "=" + to_hex(value, ':');
}

Reservations::Reservations(std::vector<Reservation> reservations) : written_(reservations.size()) {
    std::vector<std::uint32_t> order(reservations.size());
    std::iota(order.begin(), order.end(), 0U);
    std::ranges::stable_sort(order, {}, [&](std::uint32_t i) { return sort_key(reservations[i]); });
    all_.reserve(order.size());
    for (std::uint32_t i = 0; i < order.size(); ++i) {
        written_[order[i]] = i;
        all_.push_back(std::move(reservations[order[i]]));
        if (all_[i].address) by_address_.push_back(i);
    }
    std::ranges::stable_sort(by_address_, {}, [&](std::uint32_t i) {
        return std::pair(*all_[i].address, all_[i].subnet_id);
    });
}

const Reservation* Reservations::find(const HostIdentifier& identifier,
                                      std::uint32_t subnet_id) const {
    const auto found =
        std::ranges::lower_bound(all_, std::tie(identifier, subnet_id), {}, sort_key);
    const bool is_it =
        found != all_.end() && found->identifier == identifier && found->subnet_id == subnet_id;
    return is_it ? &*found : nullptr;
}

std::size_t Reservations::first_at(const Ip& address, std::uint32_t subnet_id) const {
    const auto place = [&](std::uint32_t i) {
        return std::pair(*all_[i].address, all_[i].subnet_id);
    };
    const auto first =
        std::ranges::lower_bound(by_address_, std::pair(address, subnet_id), {}, place);
    return static_cast<std::size_t>(first - by_address_.begin());
}

}  // namespace leasehold
