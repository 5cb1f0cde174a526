#include "domain/rehearsal/rehearsal.h"

#include <algorithm>

#include "codec/option_defs6.h"
#include "codec/option_layout.h"
#include "domain/clients/hosts.h"
#include "domain/clients/network.h"
#include "domain/hooks/radius_settings.h"
#include "domain/limits/limits.h"
#include "domain/rehearsal/refusal_texts.h"
#include "domain/v4/engine4.h"
#include "domain/v4/owner.h"
#include "domain/v4/stashed_information.h"
#include "domain/v4/subnet_select.h"
#include "domain/v6/engine6.h"

namespace leasehold {
namespace {

/// A frontend reads a pool before it calls it full. A rehearsal tries about 1,000 addresses.
constexpr unsigned kRehearsedAttemptsMax = 200;
/// How long probes pass over an address that a hosts database has reserved.
constexpr Duration kReservedSkip = seconds(3600);

/// The steps of Responder::respond() for one message, up to the commit.
class Rehearser {
  public:
    Rehearser(const RehearsalStage& stage, PoolView& view) : stage_(stage), view_(view) {
        result_.grants.resize(1);
    }

    void run(const Packet4& packet, const Arrival& arrival) {
        const Config& config = stage_.config;
        identifiers_.ours = {packet.options.ip4(option4::kServerIdentifier).value_or(Ip())};
        auto request = with_host(read_request4(packet, arrival, config, identifiers_));
        Grant& grant = result_.grants.front();
        Decision4 decision;
        while (request && !error_) {
            if (needs_facts(*request)) {
                look_up(ask(*request, config, view_, grant.attempt), grant);
                if (reread(request, grant.facts)) continue;
                add_hosts(ask_hosts(*request, grant.question, grant.facts), grant.facts);
            }
            decision = decide(*request, grant.question, grant.facts, config);
            grant.wants_more_candidates = decision.wants_more_candidates;
            if (!tries_again(*request, grant)) break;
        }
        if (!request) return reject(request.error());
        if (auto& reply = decision.reply) {
            for (const std::uint16_t code : options_left_out(reply->packet, reply->size_max)) {
                reply->packet.options.erase(code);
            }
        }
        grant.event = decision.event;
        conclude(std::move(*request), std::move(decision));
    }

    void run(const Packet6& packet, const Arrival& arrival) {
        if (const Bytes* named = packet.options.find(option6::kServerId)) {
            identifiers_.duids = {*named};
        }
        auto request = with_host(read_request6(packet, arrival, stage_.config, identifiers_));
        if (!request) return reject(request.error());
        result_.grants.resize(std::max<std::size_t>(request->ias.size(), 1));
        const auto grants = std::span(result_.grants).first(request->ias.size());
        Decision6 decision;
        for (bool again = true; again && !error_;) {
            for (std::size_t i = 0; i < grants.size() && needs_facts(*request); ++i) {
                Grant& grant = grants[i];
                look_up(ask(*request, i, view_, grant.attempt), grant);
                add_hosts(ask_hosts(*request, i, grant.question, grant.facts), grant.facts);
            }
            decision = decide(*request, grants);
            again = false;
            for (Grant& grant : grants) again = tries_again(*request, grant) || again;
        }
        for (Grant& grant : result_.grants) grant.event = decision.event.value_or(grant.event);
        conclude(std::move(*request), std::move(decision));
    }

    Result<Rehearsal> take() {
        if (error_) return std::unexpected(*error_);
        return std::move(result_);
    }

  private:
    /// After a failed look-up the round goes on with an empty answer, and take() fails.
    template <class Value>
    Value or_empty(Result<Value> answer) {
        if (answer) return std::move(*answer);
        error_ = answer.error();
        return {};
    }

    template <class AnyRequest>
    Result<AnyRequest> with_host(Result<AnyRequest> request) {
        while (request && !request->host_question.empty()) {
            hosts_ = or_empty(stage_.hosts(request->host_question));
            const auto settled = settle_hosts(*request, hosts_, identifiers_);
            if (!settled) return std::unexpected(settled.error());
        }
        return request;
    }

    /// A renewal bypasses the relay, so its lease may supply option 82 or the subnet.
    bool reread(Result<Request4>& request, const Facts& facts) {
        if (request->recalls_from != nullptr) {
            request = with_host<Request4>(recalled(*request, facts, identifiers_));
            return true;
        }
        const Subnet* leased = subnet_of_renewed_lease(*request, facts);
        if (leased == nullptr) return separate_from_clone(*request, facts);
        request = with_host(read_request4(request->packet, request->arrival, stage_.config,
                                          identifiers_, request->recalled, leased));
        if (request) request->recalls_from = nullptr;
        return true;
    }

    void look_up(Question question, Grant& grant) {
        // The first two attempts may ask only about a reserved or a requested address.
        const bool is_exhausted =
            grant.wants_more_candidates && grant.attempt > 1 && question == grant.question;
        if (is_exhausted) grant.attempt = kRehearsedAttemptsMax;
        grant.question = std::move(question);
        grant.facts = or_empty(stage_.leases(grant.question));
        grant.facts.reservations = hosts_;
        view_.observe(grant.facts.now);
    }

    void add_hosts(const HostQuestion& question, Facts& facts) {
        if (question.empty()) return;
        for (Reservation& host : or_empty(stage_.hosts(question))) {
            facts.reservations.push_back(std::move(host));
        }
    }

    /// If no candidate was free, tells the view why, so that the next attempt has others.
    bool tries_again(const Request& request, Grant& grant) {
        if (!grant.wants_more_candidates || grant.attempt >= kRehearsedAttemptsMax) return false;
        for (const Lease& row : grant.facts.at_candidates) view_.learn(row);
        for (const Ip& address : grant.question.candidates) {
            if (!is_kept_for_other(request, address, grant.facts)) continue;
            view_.held_offers().hold(address, Bytes(), view_.now() + kReservedSkip);
        }
        ++grant.attempt;
        return true;
    }

    void reject(const Error& error) {
        result_.grants.front().event = {EventKind::Malformed, {}, error.message};
    }

    template <class AnyRequest, class Decision>
    void conclude(AnyRequest request, Decision decision) {
        result_.request = std::make_shared<const AnyRequest>(std::move(request));
        if (decision.reply) result_.reply = reply_values(std::move(decision.reply->packet));
        result_.writes = std::move(decision.writes);
    }

    const RehearsalStage& stage_;
    PoolView& view_;
    ServerIdentifiers identifiers_;
    std::vector<Reservation> hosts_;
    std::optional<Error> error_;
    Rehearsal result_;
};

}  // namespace

PoolView rehearsal_view(const Config& config) {
    PoolView view;
    if (config.family == Family::V6) view.serve(config.subnets);
    return view;
}

Result<Rehearsal> rehearse_message(const EitherPacket& message, const Arrival& arrival,
                                   const RehearsalStage& stage, PoolView& view) {
    Rehearser rehearser(stage, view);
    std::visit([&](const auto& packet) { rehearser.run(packet, arrival); }, message);
    return rehearser.take();
}

std::string refusal_reason(const Rehearsal& rehearsal, LeaseKind kind) {
    const auto refused = std::ranges::find_if(rehearsal.grants, [&](const Grant& grant) {
        return grant.question.kind == kind && !grant.event.detail.empty();
    });
    const Event& event = (refused != rehearsal.grants.end() ? *refused : rehearsal.grants[0]).event;
    if (event.kind == EventKind::NoSubnet) return "no subnet is open to the client";
    if (event.kind == EventKind::V6Only) return "the client is told to use only IPv6";
    if (event.kind != EventKind::PoolExhausted) {
        return event.detail.empty() ? "the message asks for none" : event.detail;
    }
    const Request& request = *rehearsal.request;
    const std::string remark = remark_on_closed_pools(request, kind);
    if (!event.detail.empty()) return event.detail + remark;
    return has_open_pool(request) ? "no address is free" : "no pool is open to the client" + remark;
}

std::string full_refusal_reason(const Rehearsal& rehearsal, LeaseKind kind) {
    const bool lacks_subnet = rehearsal.grants.front().event.kind == EventKind::NoSubnet;
    return lacks_subnet ? why_no_subnet(*rehearsal.request) : refusal_reason(rehearsal, kind);
}

std::vector<std::string> unrehearsed_features(const Config& config) {
    std::vector<std::string> features;
    if (config.hook != nullptr) features.emplace_back("packet-hook");
    if (config.radius != nullptr && config.radius->decides()) features.emplace_back("RADIUS");
    if (config.limits != nullptr && config.limits->has_rates) features.emplace_back("rate-limit");
    return features;
}

}  // namespace leasehold
