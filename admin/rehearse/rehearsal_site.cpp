#include "admin/rehearse/rehearsal_site.h"

#include <algorithm>

#include "admin/command/command.h"
#include "admin/command/progress_bar.h"
#include "config/setting_scopes.h"
#include "domain/clients/hosts.h"
#include "domain/overlap.h"
#include "store/hosts/whole_host.h"
#include "store/open/session_factory.h"

namespace leasehold {

RehearsalSite::RehearsalSite(Configs configs, Family family)
    : configs_(std::move(configs)),
      config_(*configs_.of(family)),
      scopes_(setting_scopes(configs_.written->section(family))) {}

Result<void> RehearsalSite::read(const DatabaseConfig& database, std::ostream& out) {
    const auto store = open_leases(database, Random(0));
    Question clock;
    clock.candidates = {Ip()};
    const auto facts = store->look_up({&clock, 1});
    if (!facts) return std::unexpected(facts.error());
    read_at_ = facts->front().now;
    ProgressBar progress(out, output_is_terminal(), 0);
    std::uint64_t count = 0;
    for (const LeaseKind kind : kinds_of(config_.family)) {
        Cursor cursor;
        for (bool is_last = false; !is_last;) {
            auto page = store->list({kind, std::nullopt, std::nullopt}, cursor);
            if (!page) return std::unexpected(page.error());
            is_last = page->last;
            for (Lease& row : page->rows) {
                cursor.after = row.address;
                leases_.add_stored(std::move(row));
                progress.at(0, ++count);
            }
        }
    }
    progress.finish();
    return config_.asks_hosts_databases ? read_hosts(database) : Result<void>();
}

Result<void> RehearsalSite::read_hosts(const DatabaseConfig& database) {
    auto session = open_session(database);
    if (!session) return std::unexpected(session.error());
    HostTable table(std::move(*session), /*readonly=*/true);
    for (std::uint64_t from = 0;;) {
        const auto page = table.page(config_.family, {}, from);
        if (!page) return std::unexpected(page.error());
        if (page->hosts.empty()) return {};
        for (const HostRows& rows : page->hosts) {
            const auto host = whole_host(rows, config_.option_schema);
            if (!host) continue;
            const Reservation& kept = hosts_.emplace(host->identifier, *host)->second;
            for (const Ip& address : addresses_of(kept)) hosts_by_address_.emplace(address, &kept);
        }
        from = page->next;
    }
}

std::vector<Reservation> RehearsalSite::find_hosts(const HostQuestion& question) const {
    std::vector<Reservation> found;
    const auto add = [&](const Reservation& host) {
        if (std::ranges::count(question.subnet_ids, host.subnet_id) > 0) found.push_back(host);
    };
    for (const HostIdentifier& identifier : question.identifiers) {
        for (auto [at, end] = hosts_.equal_range(identifier); at != end; ++at) add(at->second);
    }
    for (const Ip& ip : question.addresses) {
        for (auto [at, end] = hosts_by_address_.equal_range(ip); at != end; ++at) add(*at->second);
    }
    const auto add_between = [&](const Ip& first, const Ip& last) {
        const auto end = hosts_by_address_.upper_bound(last);
        for (auto at = hosts_by_address_.lower_bound(first); at != end; ++at)
            found.push_back(*at->second);
    };
    for (const Prefix& prefix : question.prefixes) {
        add_between(prefix.first(), prefix.last());
        for (const Prefix& larger : prefixes_around(prefix))
            add_between(larger.address, larger.address);
    }
    return found;
}

RehearsalStage RehearsalSite::stage(const OldExchange& old) const {
    return {config_,
            [this, &old](const Question& asked) { return leases_.look_up(asked, old, config_); },
            [this](const HostQuestion& asked) { return find_hosts(asked); }, scopes_};
}

}  // namespace leasehold
