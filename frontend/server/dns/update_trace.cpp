#include "server/dns/update_trace.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "server/observer/journal.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

std::string outcome_text(const DnsJob& job) {
    switch (job.outcome) {
        case DnsJob::Outcome::Done:
            return job.through_kea ? "handed to kea-dhcp-ddns" : "done";
        case DnsJob::Outcome::Conflict:
            return "the name belongs to another client or to a static record";
        case DnsJob::Outcome::Alias:
            return "the name is an alias";
        case DnsJob::Outcome::Refused:
        case DnsJob::Outcome::Failed:
            break;
    }
    return job.error;
}

}  // namespace

void UpdateTrace::note(const DnsJob& job) {
    if (traces_ == nullptr || !traces_->any() || lines_.size() >= kDnsKeysMax) return;
    const DnsRecord& record = job.record;
    lines_.emplace(
        record.id.address,
        Line{record.hwaddr, std::string(job.adds ? "adding the " : "removing the ") +
                                (job.forward ? "name " : "PTR record ") + record.name + " of " +
                                record.id.address.text() + job.route + ": " + outcome_text(job)});
}

void UpdateTrace::flush(DnsStore& store) {
    if (lines_.empty()) return;
    const std::multimap<Ip, Line> lines = std::exchange(lines_, {});
    std::vector<Ip> addresses;
    for (const auto& [address, line] : lines) {
        if (addresses.empty() || addresses.back() != address) addresses.push_back(address);
    }
    // A record has no client identifier or DUID, so those come from its lease.
    std::map<Ip, Lease> leases;
    for (Lease& lease : store.leases_at(addresses).value_or(std::vector<Lease>())) {
        leases.emplace(lease.address, std::move(lease));
    }
    for (const auto& entry : lines) {
        const Line& line = entry.second;
        const auto lease = leases.find(entry.first);
        const bool is_same_client = lease != leases.end() && lease->second.hwaddr == line.hwaddr;
        const auto is_its_client = [&](const HostIdentifier& client) {
            return client.value == line.hwaddr ||
                   (is_same_client && client.value == lease->second.client_id);
        };
        const auto client = traces_->find(is_its_client, monotonic_now());
        if (!client) continue;
        const LogId id = "LEASEHOLD_DNS_TRACE";
        log_.write_anyway(LogTopic::Dns, LogSeverity::Info, id, client->text() + ": " + line.text);
        log_.journal().add({.topic = LineTopic::Trace,
                            .severity = LogSeverity::Info,
                            .id = std::string(id.text()),
                            .client = client->text(),
                            .text = line.text},
                           monotonic_now());
    }
}

}  // namespace leasehold
