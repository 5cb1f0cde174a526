#pragma once
// Where the parts of a configuration stand in its JSON text. A command about one subnet or
// reservation then reads only that, however long the whole is. A value.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace leasehold {

/// One value of JSON.
struct TextPart {
    std::size_t begin = 0, size = 0;

    std::string_view of(std::string_view text) const { return text.substr(begin, size); }
};

struct DocumentParts {
    struct SubnetPart {
        TextPart text;
        std::size_t first_reservation = 0, end_reservation = 0;  ///< of `reservations`
    };
    struct NetworkPart {
        TextPart text;
        std::vector<std::uint32_t> subnet_ids;  ///< in the order of the text, which may lack them
    };

    /// The values of Dhcp4 or Dhcp6, by their keywords.
    std::map<std::string, TextPart, std::less<>> server;
    /// By id. kGlobalReservations stands for the server itself.
    std::map<std::uint32_t, SubnetPart> subnets;
    std::vector<NetworkPart> networks;   ///< in the order of Config::shared_networks
    std::vector<TextPart> reservations;  ///< in the order of Reservations::written()

    /// They follow from the text, which is compared by itself.
    bool operator==(const DocumentParts&) const { return true; }
};

}  // namespace leasehold
