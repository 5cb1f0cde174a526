#include "dns/failover_check.h"

#include <utility>

#include "base/text.h"

namespace leasehold {
namespace {

/// The next page waits until the keeper has worked off most of this one, so new names go first.
constexpr std::size_t kResendPage = 250;
constexpr Duration kResendPause = milliseconds(250);

CheckOutcome outcome_of_repair(const RepairReport& report) {
    std::size_t not_transferred = 0;
    for (const ZoneReport& zone : report.zones) {
        if (!zone.answers) return {false, zone.error};
        if (!zone.transferred) ++not_transferred;
    }
    std::string text = "checked the zones after a failover: " + std::to_string(report.missing) +
                       " missing, " + std::to_string(report.wrong) + " wrong, " +
                       std::to_string(report.orphaned) + " orphaned. The keeper got " +
                       counted(report.requests, "request");
    if (not_transferred > 0) {
        text += ". Orphans cannot be seen in " + counted(not_transferred, "zone") +
                ", because the transfer failed: dns-repair shows why";
    }
    if (report.unchecked > 0) {
        text += ". No server answered for " + counted(report.unchecked, "record") +
                ": dns-repair shows why";
    }
    return {true, std::move(text)};
}

}  // namespace

FailoverCheck::FailoverCheck(std::shared_ptr<const Config> config,
                             std::shared_ptr<const DnsSettings> zones, DnsLookup& lookup)
    : family_(config->family), zones_(std::move(zones)) {
    if (!zones_) return;
    repair_.emplace(std::vector{std::move(config)}, *zones_, lookup,
                    RepairOptions{.apply = true, .delete_orphans = true});
}

std::optional<CheckOutcome> FailoverCheck::step(const Stores& stores) {
    const Result<bool> done = repair_ ? repair_->step(stores) : resend_page(*stores.dns);
    if (!done) return CheckOutcome{false, done.error().message};
    if (!*done) return std::nullopt;
    if (repair_) return outcome_of_repair(repair_->report());
    return CheckOutcome{true, "after a failover, the keeper sends kea-dhcp-ddns all names again"};
}

Result<bool> FailoverCheck::resend_page(DnsStore& store) {
    pause_ = kResendPause;
    const auto waiting = store.requests(family_, 1);
    if (!waiting) return std::unexpected(waiting.error());
    const auto pending = store.list(family_, DnsRows::Pending, {}, kResendPage);
    if (!pending) return std::unexpected(pending.error());
    if (!waiting->empty() || pending->size() == kResendPage) return false;
    const auto page = store.list(family_, DnsRows::All, resent_until_, kResendPage);
    if (!page) return std::unexpected(page.error());
    std::vector<DnsRecord> requests;
    for (const DnsRecord& record : *page) {
        requests.push_back({{record.id.address}, ""});
        resent_until_ = record.id;
    }
    return store.request(requests).transform([&] { return page->size() < kResendPage; });
}

}  // namespace leasehold
