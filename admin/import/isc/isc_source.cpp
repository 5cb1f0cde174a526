#include "admin/import/isc/isc_source.h"

#include <algorithm>
#include <tuple>

#include "admin/import/foreign_leases.h"
#include "base/text.h"
#include "store/leases/lease_loader.h"

namespace leasehold {
namespace {

/// Does an entry begin in this line? An entry that lacks its end ends here too, and takes no other
/// with it.
bool begins_entry(std::string_view line) {
    line = trimmed(line);
    const std::size_t size = line.find_first_of(" \t");
    if (size == line.npos) return false;
    const std::string_view word = line.substr(0, size), rest = trimmed(line.substr(size));
    // A class may have a lease limit.
    if (word == "lease") return rest[0] == '{' || (rest[0] >= '0' && rest[0] <= '9');
    return word == "ia-na" || word == "ia-pd" || word == "ia-ta" || word == "host";
}

SourceLease source_lease(IscLease read, const SubnetPlan& plan) {
    SourceLease lease{std::move(read.lease), std::move(read.skipped), read.temporary};
    const PlannedSubnet* subnet = plan.of(lease.lease.kind, lease.lease.address);
    if (subnet == nullptr) {
        // A subnet has the prefixes of its pools, wherever they are.
        const bool delegated = lease.lease.kind == LeaseKind::Pd;
        if (lease.skipped.empty())
            lease.skipped = delegated ? "no 'pd-pools' of the configuration hold it"
                                      : "no subnet of the configuration holds it";
        return lease;
    }
    lease.lease.subnet_id = subnet->id;
    // An abandoned address belongs to nobody.
    if (lease.lease.state == LeaseState::Declined) return lease;
    lease.lease.owner = owner_of(lease.lease, read.hardware_type, *subnet);
    if (lease.lease.owner.empty() && lease.skipped.empty()) lease.skipped = "it names no client";
    return lease;
}

}  // namespace

Result<IscSource> IscSource::open(InputFile file, const SubnetPlan& plan) {
    IscSource source(std::move(file), plan);
    if (auto found = source.find_places(); !found) return std::unexpected(found.error());
    const auto foreign = std::ranges::find(source.problems_, true, &IscProblem::foreign);
    const bool is_foreign = foreign != source.problems_.end();
    // A configuration declares hosts as well, but those of its groups and subnets would be missed.
    if (!source.places_.empty() || (!source.hosts_.empty() && !is_foreign)) return source;
    if (const std::string form = foreign_leases(source.file_, "isc-leases"); !form.empty())
        return fail(form);
    std::string why = source.file_.path() + " holds no lease of dhcpd";
    const auto first = is_foreign ? foreign : source.problems_.begin();
    if (first != source.problems_.end())
        why += "; line " + std::to_string(first->line) + ": " + first->what;
    return fail(why + ". Its lease file is dhcpd.leases or dhcpd6.leases, often in /var/lib/dhcp");
}

Result<void> IscSource::find_places() {
    FileLineReader lines(file_);
    Piece piece;
    for (;;) {
        const auto more = lines.next();
        if (!more) return std::unexpected(more.error());
        if (!*more || lines.number() == 1 || begins_entry(lines.text())) {
            take(piece);
            if (!*more) break;
            piece = {{}, lines.offset(), lines.number(), false};
        }
        piece.too_long = piece.too_long || lines.is_too_long() ||
                         piece.text.size() + lines.text().size() >= kEntryMax;
        if (!piece.too_long) piece.text += lines.text() + "\n";
    }
    keep_the_last();
    // dhcpd also writes a DUID into its DHCPv4 file, but no client knows that one.
    const auto is_v4 = [](const Place& place) { return place.kind == LeaseKind::V4; };
    if (std::ranges::all_of(places_, is_v4)) server_duid_.clear();
    return {};
}

void IscSource::take(const Piece& piece) {
    const int before = static_cast<int>(piece.line) - 1;
    if (piece.too_long) {
        problems_.push_back({before + 1, "an entry of more than 1 MiB"});
        return;
    }
    IscEntries entries = parse_isc_entries(piece.text, order_);
    entries_ += entries.leases.size();
    for (const IscLease& one : entries.leases) {
        places_.push_back({one.lease.address, one.lease.kind, order_, one.dns_name,
                           static_cast<std::uint32_t>(piece.text.size()), piece.offset});
    }
    for (IscHost& host : entries.hosts) {
        host.line += static_cast<std::size_t>(before);
        hosts_.push_back(std::move(host));
    }
    for (IscProblem& problem : entries.problems) {
        problem.line += before;
        problems_.push_back(std::move(problem));
    }
    order_ = entries.order;
    if (!entries.server_duid.empty()) server_duid_ = std::move(entries.server_duid);
}

void IscSource::keep_the_last() {
    const auto key = [](const Place& place) { return std::tuple(place.kind, place.address); };
    std::ranges::sort(places_, std::ranges::greater(),
                      [&](const Place& place) { return std::tuple(key(place), place.offset); });
    const auto same = [&](const Place& one, const Place& other) { return key(one) == key(other); };
    places_.erase(std::unique(places_.begin(), places_.end(), same), places_.end());
    places_.shrink_to_fit();
    std::ranges::reverse(places_);
}

std::vector<Ip> IscSource::addresses_with(IscDnsName name) const {
    std::vector<Ip> addresses;
    for (const Place& place : places_) {
        if (place.dns_name == name) addresses.push_back(place.address);
    }
    return addresses;
}

Result<SourceLease> IscSource::read(const Place& place) const {
    const auto text = file_.read(place.offset, place.size);
    if (!text) return std::unexpected(text.error());
    IscEntries entries = parse_isc_entries(*text, place.order);
    std::ranges::reverse(entries.leases);
    for (IscLease& one : entries.leases) {
        if (one.lease.kind == place.kind && one.lease.address == place.address)
            return source_lease(std::move(one), *plan_);
    }
    return fail(file_.path() + " was changed while it was read; import it again");
}

Result<std::vector<SourceLease>> IscSource::next_page() {
    const std::size_t end = std::min(next_ + kLoadMax, places_.size());
    std::vector<SourceLease> page;
    page.reserve(end - next_);
    for (; next_ < end; ++next_) {
        auto lease = read(places_[next_]);
        if (!lease) return std::unexpected(lease.error());
        page.push_back(std::move(*lease));
    }
    if (page.empty()) next_ = 0;
    return page;
}

}  // namespace leasehold
