#include "domain/v6/flex_id6.h"

#include <algorithm>
#include <utility>

#include "codec/duid.h"
#include "domain/clients/hosts.h"

namespace leasehold {
namespace {

/// Sets the IAID to 0 and returns the old one. Several associations of a kind keep theirs: they
/// would share one lease.
std::optional<std::uint32_t> clear_only_iaid(std::vector<Ia>& ias, Ia::Kind kind) {
    if (std::ranges::count(ias, kind, &Ia::kind) != 1) return std::nullopt;
    return std::exchange(std::ranges::find(ias, kind, &Ia::kind)->iaid, 0);
}

}  // namespace

void apply_flex_id(Request6& request) {
    const Config& config = *request.config;
    if (config.ignores_iaid) {
        request.ignored_iaid_na = clear_only_iaid(request.ias, Ia::Kind::Na);
        request.ignored_iaid_pd = clear_only_iaid(request.ias, Ia::Kind::Pd);
    }
    if (!config.replaces_client_id) return;
    auto duid = flex_id_of(request);
    if (!duid) return;
    // Type 0, which no real DUID has (RFC 9915 §11.1), and then the value.
    duid->insert(duid->begin(), 2, 0);
    if (is_duid(*duid)) request.client.value = std::move(*duid);
}

std::uint32_t iaid_of_client(const Request6& request, const Ia& ia) {
    const auto& ignored =
        ia.kind == Ia::Kind::Pd ? request.ignored_iaid_pd : request.ignored_iaid_na;
    return ignored.value_or(ia.iaid);
}

}  // namespace leasehold
