#include "config/document/parts.h"

#include <charconv>

#include "config/document/section.h"
#include "domain/reservation.h"
#include "domain/subnet_ids.h"

namespace leasehold {
namespace {

class PartFinder {
  public:
    PartFinder(std::string_view document, Family family) : text_(document), family_(family) {}

    DocumentParts run() {
        const TextPart server = entries({0, text_.size()})[numbered("Dhcp", family_)];
        Entries of_server = entries(server);
        add_subnet(kGlobalReservations, server, of_server["reservations"]);
        for (const TextPart network : items(of_server["shared-networks"])) {
            parts_.networks.push_back({network, add_subnets(entries(network))});
        }
        add_subnets(of_server);
        std::erase_if(of_server, [](const auto& entry) { return entry.second.size == 0; });
        parts_.server = std::move(of_server);
        return std::move(parts_);
    }

  private:
    using Entries = decltype(DocumentParts::server);

    /// The items of a list, or the keys and values of a map in turn. Null has none.
    std::vector<TextPart> items(TextPart whole) const {
        std::vector<TextPart> found;
        std::size_t begin = whole.begin + 1, depth = 0;
        for (std::size_t at = whole.begin; at < whole.begin + whole.size; ++at) {
            const char sign = text_[at];
            if (sign == '"') at = end_of_text(at);
            if (sign == '[' || sign == '{') ++depth;
            const bool closes = sign == ']' || sign == '}';
            if (depth == 1 && (closes || sign == ',' || sign == ':') && at > begin) {
                found.push_back({begin, at - begin});
                begin = at + 1;
            }
            if (closes) --depth;
        }
        return found;
    }

    std::size_t end_of_text(std::size_t quote) const {
        std::size_t at = quote + 1;
        while (text_[at] != '"') at += text_[at] == '\\' ? 2U : 1U;
        return at;
    }

    Entries entries(TextPart map) const {
        const std::vector<TextPart> all = items(map);
        Entries found;
        for (std::size_t i = 0; i + 1 < all.size(); i += 2) {
            found.emplace(text_.substr(all[i].begin + 1, all[i].size - 2), all[i + 1]);
        }
        return found;
    }

    /// Returns their ids.
    std::vector<std::uint32_t> add_subnets(Entries around) {
        std::vector<std::uint32_t> added;
        for (const TextPart subnet : items(around[numbered("subnet", family_)])) {
            Entries of_subnet = entries(subnet);
            const std::string_view digits = of_subnet["id"].of(text_);
            std::uint32_t said = 0;
            std::from_chars(digits.data(), digits.data() + digits.size(), said);
            added.push_back(ids_.of(said));
            add_subnet(added.back(), subnet, of_subnet["reservations"]);
        }
        return added;
    }

    void add_subnet(std::uint32_t id, TextPart subnet, TextPart reservations) {
        const std::size_t first = parts_.reservations.size();
        for (const TextPart host : items(reservations)) parts_.reservations.push_back(host);
        parts_.subnets[id] = {subnet, first, parts_.reservations.size()};
    }

    std::string_view text_;
    Family family_;
    SubnetIds ids_;
    DocumentParts parts_;
};

}  // namespace

DocumentParts find_parts(std::string_view document, Family family) {
    return PartFinder(document, family).run();
}

}  // namespace leasehold
