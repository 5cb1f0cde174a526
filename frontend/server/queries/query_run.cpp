#include "server/queries/query_run.h"

#include <algorithm>
#include <utility>

namespace leasehold {

namespace {

using By = LeaseSearch::By;

constexpr std::pair<By, LeaseKey::By> kKeys[] = {
    // tidy: table
    {By::HwAddress, LeaseKey::By::HwAddress},
    {By::ClientId, LeaseKey::By::ClientId},
    {By::RelayId, LeaseKey::By::RelayId},
    {By::RemoteId, LeaseKey::By::RemoteId},
};

}  // namespace

QueryRun::QueryRun(LeaseQuery query) : query_(std::move(query)) { plan(); }

void QueryRun::plan() {
    const LeaseSearch& search = *query_.search;
    addresses_found_ = false;
    if (search.by == By::Address) return;
    for (const LeaseKind kind : kinds_of(query_.config->family)) {
        LeaseFilter filter{kind, {}, {}};
        for (const auto& [by, key] : kKeys) {
            if (by == search.by) filter.key = LeaseKey{key, search.value};
        }
        // A prefix may lie anywhere: it may be reserved, or come from a pool that is gone. One
        // search for a key covers all subnets of a link, and answers_to() drops those of others.
        const bool anywhere = kind == LeaseKind::Pd;
        if (search.subnets.empty() || (anywhere && filter.key && search.subnets.size() > 1)) {
            steps_.push_back(filter);
            continue;
        }
        for (const Subnet* subnet : search.subnets) {
            filter.subnet_id = subnet->id;
            // A range is quicker to search than the table.
            if (!anywhere) filter.range = IpRange{subnet->prefix.first(), subnet->prefix.last()};
            steps_.push_back(filter);
        }
    }
}

Result<FoundLeases> QueryRun::find(LeaseStore& store, std::size_t limit) {
    Question question;
    question.candidates = query_.search->addresses;
    auto facts = store.look_up({&question, 1});
    if (!facts) return std::unexpected(facts.error());
    FoundLeases found{facts->front().now, {}};
    if (!addresses_found_) found.rows = std::move(facts->front().at_candidates);
    addresses_found_ = true;
    while (!steps_.empty() && found.rows.size() < limit) {
        auto page = store.list(steps_.front(), {after_, limit - found.rows.size()});
        if (!page) return std::unexpected(page.error());
        after_ = page->last ? std::nullopt : std::optional(page->rows.back().address);
        if (page->last) steps_.erase(steps_.begin());
        std::ranges::copy_if(page->rows, std::back_inserter(found.rows), [&](const Lease& row) {
            return std::ranges::find(question.candidates, row.address) == question.candidates.end();
        });
    }
    found.first = first_;
    found.last = steps_.empty();
    return found;
}

Result<std::vector<QueryAnswer>> QueryRun::next(LeaseStore& store, std::size_t limit) {
    auto found = find(store, limit);
    if (!found) return std::unexpected(found.error());
    if (auto further = further_search(query_, *found)) {
        query_.search = std::move(further);
        plan();
        return next(store, limit);
    }
    std::vector<QueryAnswer> answers = answers_to(query_, *found);
    first_ = first_ && answers.empty();
    over_ = found->last;
    return answers;
}

}  // namespace leasehold
