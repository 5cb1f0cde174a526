#include "admin/rehearse/family_rehearsal.h"

#include <algorithm>

namespace leasehold {
namespace {

OldExchange old_exchange(const CapturedExchange& exchange) {
    OldExchange old{exchange.request.time, decode_captured(exchange.request).value(), {}};
    if (exchange.reply) old.reply = reply_values(decode_captured(*exchange.reply).value().packet);
    return old;
}

std::string place_of_client(const Rehearsal& rehearsal) {
    if (rehearsal.request == nullptr) return "none";
    const Request& request = *rehearsal.request;
    if (request.subnet == nullptr) {
        const std::string way = came_by(request);
        return way.empty() ? "none" : "none, by way of " + way;
    }
    if (!rehearsal.reply || rehearsal.reply->leases.empty()) return request.subnet->text();
    return place_of_given(request, rehearsal.reply->leases.front()).subnet->text();
}

}  // namespace

FamilyRehearsal::FamilyRehearsal(RehearsalSite& site, ServerLinks links, IgnoredValues ignored,
                                 RehearsalNotes& notes)
    : site_(site),
      links_(std::move(links)),
      ignored_(std::move(ignored)),
      notes_(notes),
      view_(rehearsal_view(site.config())),
      lifetimes_(site.leases(), findings_) {}

void FamilyRehearsal::add(CapturedExchange exchange) {
    using enum CapturedMessage::Purpose;
    if (std::max(findings_.clients(), site_.leases().granted()) >= kRehearsedClientsMax) {
        ++notes_["Requests after too many clients (split the capture)"];
        is_complete_ = false;
        return;
    }
    const OldExchange old = old_exchange(exchange);
    const auto purpose = old.request.purpose;
    if (purpose == End) {
        for (const Ip& address : old.request.addresses()) {
            site_.leases().release(address, old);
            view_.mark_free(address);
        }
        return;
    }
    const std::uint32_t client = findings_.client_of(old.request);
    is_served_.resize(findings_.clients());
    is_displaced_.resize(findings_.clients());
    // A client that selects a server has had an offer, perhaps from a partner that is not captured.
    if (!old.reply.leases.empty() || (purpose == Select && !exchange.reply)) mark_served(client);
    if (!exchange.reply || old.reply.refuses) {
        if (exchange.reply || purpose == Discover) {
            keep_unserved(client, std::move(exchange), purpose == Discover);
        }
    } else if (const auto rehearsal = decide(client, exchange, old)) {
        compare(client, old, *rehearsal);
        if (!old.reply.is_offer) record_leases(client, old, *rehearsal);
    }
}

std::optional<Rehearsal> FamilyRehearsal::decide(std::uint32_t client,
                                                 const CapturedExchange& exchange,
                                                 const OldExchange& old) {
    const auto arrival = links_.arrival_of(exchange, old.request, old.reply);
    if (!arrival) {
        ++notes_["Requests from an unknown link (give --server-address or --interface)"];
        if (exchange.reply) is_complete_ = false;
        return std::nullopt;
    }
    if (exchange.reply) ++compared_;
    Rehearsal rehearsal =
        rehearse_message(old.request.packet, *arrival, site_.stage(old), view_).value();
    findings_.describe(client, old.request.vendor_class(), place_of_client(rehearsal));
    return rehearsal;
}

void FamilyRehearsal::compare(std::uint32_t client, const OldExchange& old,
                              const Rehearsal& rehearsal) {
    // The client's later requests for its old address only repeat the first difference.
    const bool was_displaced = is_displaced_[client];
    if (!rehearsal.reply || rehearsal.reply->refuses) {
        const bool starts_anew = old.request.purpose == CapturedMessage::Purpose::Discover;
        if (!was_displaced || starts_anew) findings_.add(client, refusal(old, rehearsal));
        is_displaced_[client] = true;
        return;
    }
    const ValueSources sources(rehearsal, site_.scopes());
    const ReplyPair pair{old, rehearsal, sources, ignored_};
    if (auto moved = address_difference(pair); moved && !was_displaced) {
        if (!ignored_.fields.contains("address")) findings_.add(client, std::move(*moved));
        is_displaced_[client] = true;
    }
    // RFC 9915 §18.3.3: the reply to a CONFIRM needs only a status.
    if (rehearsal.grants.front().event.kind == EventKind::Confirmed) return;
    for (ReplyDifference& one : setting_differences(pair)) findings_.add(client, std::move(one));
    lifetimes_.compare(client, pair);
}

ReplyDifference FamilyRehearsal::refusal(const OldExchange& old, const Rehearsal& rehearsal) const {
    const std::vector<GivenLease>& leases = old.reply.leases;
    const LeaseKind kind = leases.empty() ? LeaseKind::V4 : leases.front().kind;
    const std::string reason = general_reason(rehearsal, kind);
    const std::string what = rehearsal.reply
                                 ? "would be refused with " + std::string(rehearsal.reply->type)
                                 : "would get no answer";
    ReplyDifference difference{what + ": " + reason, "was " + std::string(old.reply.type)};
    if (findings_.has(difference.cause)) return difference;
    if (!leases.empty()) difference.example += " of " + leases.front().text();
    const std::string full = full_refusal_reason(rehearsal, kind);
    if (full != reason) difference.example += "; " + full;
    return difference;
}

void FamilyRehearsal::record_leases(std::uint32_t client, const OldExchange& old,
                                    const Rehearsal& rehearsal) {
    for (const GivenLease& given : old.reply.leases) {
        Lease lease;
        bool needs_import = false;
        for (const Claim& claim : rehearsal.writes.claims) {
            if (claim.lease.address != given.prefix.address) continue;
            lease = claim.lease;
            check_subnet_id(client, lease, old.time);
            // dhcpd keeps no lease for a fixed address, and its client needs none.
            needs_import = !is_reserved_for_sender(*rehearsal.request, given);
        }
        lease.kind = given.kind;
        lease.address = given.prefix.address;
        lease.prefix_length = given.prefix.length;
        if (!lease.owner.empty()) lease.client_id = old.request.client_id;
        lease.valid_lifetime = given.valid;
        lease.changed_at = old.time;
        lease.expires_at = end_of(old.time, given.valid);
        site_.leases().grant(std::move(lease), old,
                             needs_import ? std::optional(client) : std::nullopt);
    }
}

void FamilyRehearsal::check_subnet_id(std::uint32_t client, const Lease& lease, DatabaseTime time) {
    const LeaseChecks checks = site_.config().lease_checks;
    if (checks == LeaseChecks::Fix || checks == LeaseChecks::FixOrDelete) return;
    const auto stored = site_.leases().stored_subnet_id(lease, time);
    if (!stored || *stored == lease.subnet_id) return;
    findings_.add(client,
                  {"would not be recognised after a restart: the subnet's id differs",
                   before_and_after(std::to_string(*stored), std::to_string(lease.subnet_id), ""),
                   "Keep the ids that the leases have, or set 'lease-checks: fix'."});
}

void FamilyRehearsal::mark_served(std::uint32_t client) {
    is_served_[client] = true;
    for (const bool discovers : {false, true}) {
        const auto kept = unserved_.extract({client, discovers});
        if (kept) unserved_size_ -= kept.mapped().size();
    }
}

void FamilyRehearsal::keep_unserved(std::uint32_t client, CapturedExchange exchange,
                                    bool discovers) {
    if (is_served_[client] || unserved_.contains({client, discovers})) return;
    if (unserved_size_ > ReplyPairing::kSizeMax) {
        ++notes_["Unanswered requests that were too many to keep"];
        return;
    }
    unserved_size_ += exchange.size();
    unserved_.emplace(std::pair(client, discovers), std::move(exchange));
}

void FamilyRehearsal::compare_unserved(std::uint32_t client, const CapturedExchange& exchange) {
    const OldExchange old = old_exchange(exchange);
    const auto rehearsal = decide(client, exchange, old);
    if (!rehearsal || !rehearsal->reply || rehearsal->reply->leases.empty()) return;
    // The database may show that the client was served outside the capture.
    const auto is_later = [&](const Lease& row) { return begun_at(row) + kSkewMargin >= old.time; };
    for (const Grant& grant : rehearsal->grants) {
        if (std::ranges::any_of(grant.facts.mine, is_later)) return;
    }
    const GivenLease& lease = rehearsal->reply->leases.front();
    const std::string source = ValueSources(*rehearsal, site_.scopes()).of_lease(lease);
    findings_.add(client,
                  {"would now be answered with a lease",
                   before_and_after(exchange.reply ? "refused" : "ignored", lease.text(), source),
                   "Look for a lost rule that denies them, unless the old pool was full."});
}

void FamilyRehearsal::finish(DatabaseTime replies_until) {
    lifetimes_.finish();
    view_ = rehearsal_view(site_.config());  // time starts again
    for (const auto& [key, exchange] : unserved_) {
        if (exchange.reply || exchange.request.time < replies_until) {
            compare_unserved(key.first, exchange);
        } else {
            ++notes_["Unanswered requests at the very end of the capture"];
        }
    }
    if (!site_.read_at()) return;
    for (const LeaseBook::Missing& lease : site_.leases().missing(*site_.read_at())) {
        if (lease.is_new) {
            ++notes_["Leases that are newer than the import (import again before the switch)"];
        } else {
            findings_.add(lease.client,
                          {"would hold a live lease that the database lacks", lease.address.text(),
                           "Import the old server's leases, or others may get these addresses."});
        }
    }
}

}  // namespace leasehold
