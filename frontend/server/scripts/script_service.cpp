#include "server/scripts/script_service.h"

#include <unistd.h>

#include <algorithm>
#include <utility>

#include "config/document/section.h"
#include "control/controlled_frontend.h"
#include "domain/events/legal_log_settings.h"
#include "domain/events/script_settings.h"
#include "events/kea/exchange_events.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

/// The memory of a queued job, apart from its leases and its message.
constexpr std::size_t kJobOverhead = 600;

std::size_t queued_size(const Lease& lease) {
    return sizeof(LeaseEvent) + lease.owner.size() + lease.client_id.size() +
           lease.hostname.size() + lease.relay_id.size() + lease.remote_id.size() +
           lease.user_context.size();
}

ScriptLimits limits_of(const SubscriberSettings& settings) {
    return {milliseconds(settings.script->timeout_ms), settings.script->processes_max,
            settings.backlog_max};
}

std::string program_problem(const std::string& path) {
    if (path.empty() || access(path.c_str(), X_OK) == 0) return "";
    return system_error("cannot run " + path).error().message +
           ": correct its name, or let the frontend's user execute it";
}

/// A mistake that would otherwise show only with the next lease. Empty if there is none.
std::string standing_problem(const SubscriberSettings& settings) {
    if (settings.script != nullptr) {
        const std::string& path = settings.script->path;
        return path.empty() ? "no script is run: give its full path as 'name'"
                            : program_problem(path);
    }
    const LegalLogSettings& log = *settings.legal_log;
    if (!log.problem.empty() || log.type != LegalLogSettings::Type::File) return log.problem;
    if (access((log.folder + "/").c_str(), W_OK | X_OK) != 0) {
        return system_error("cannot write to " + log.folder).error().message +
               ": create this folder for the frontend's user, or correct 'path'";
    }
    const std::string problem = program_problem(log.prerotate);
    return problem.empty() ? program_problem(log.postrotate) : problem;
}

std::string script_label(Family family, const SubscriberSettings& settings) {
    return settings.name + " of " + numbered("DHCPv", family);
}

}  // namespace

ScriptService::ScriptService(const Log& log) : log_(log) {}

/// The runners' threads read `state_`, so they must end before it does.
ScriptService::~ScriptService() { ScriptService::stop({}); }

Result<Switch> ScriptService::prepare(const Configs& wanted, const Configs&) {
    const std::shared_ptr<const State> before = state_.current();
    State next{{}, wanted};
    for (const Family family : wanted.families()) {
        for (const auto& settings : wanted.of(family)->subscribers) {
            if (settings->script == nullptr && settings->legal_log == nullptr) continue;
            Entry& entry = next.entries.emplace_back(Entry{family, settings});
            if (settings->mode != DeliveryMode::Local || settings->script->path.empty()) continue;
            // A script keeps its queue and its counts through a reload.
            for (const Entry& old : before->entries) {
                if (old.family == family && old.settings->name == settings->name) {
                    entry.runner = old.runner;
                }
            }
            if (entry.runner != nullptr) continue;
            entry.runner = std::make_shared<ScriptRunner>(script_label(family, *settings),
                                                          limits_of(*settings), log_);
        }
    }
    return Switch{
        [this, state = std::make_shared<const State>(std::move(next))] { switch_to(state); }};
}

void ScriptService::switch_to(const std::shared_ptr<const State>& next) {
    const std::shared_ptr<const State> before = state_.current();
    state_.publish(next);
    for (const Family family : {Family::V4, Family::V6}) {
        listens_[family == Family::V4 ? 0 : 1] = std::ranges::any_of(
            next->entries, [&](const Entry& each) { return each.family == family && each.runner; });
    }
    for (const Entry& entry : next->entries) {
        if (entry.runner != nullptr) entry.runner->set_limits(limits_of(*entry.settings));
        const std::string problem = standing_problem(*entry.settings);
        if (problem.empty()) continue;
        log_.warn(LogTopic::Server, "LEASEHOLD_LIBRARY_UNUSABLE",
                  script_label(entry.family, *entry.settings) + ": " + problem);
    }
    for (const Entry& old : before->entries) {
        const bool stays = std::ranges::count(next->entries, old.runner, &Entry::runner) > 0;
        if (old.runner != nullptr && !stays) old.runner->stop({});
    }
}

void ScriptService::report(FrontendStatus& status) {
    const std::shared_ptr<const State> state = state_.current();
    for (const Entry& entry : state->entries) {
        ScriptStatus script{entry.family, entry.settings->name, entry.runner != nullptr};
        std::string problem = standing_problem(*entry.settings);
        if (entry.runner != nullptr) {
            script.counts = entry.runner->counts();
            if (problem.empty()) problem = entry.runner->trouble();
        }
        if (!problem.empty()) {
            status.impair(TroublePart::Scripts,
                          script_label(entry.family, *entry.settings) + " fails", problem);
        }
        status.scripts.push_back(std::move(script));
    }
}

bool ScriptService::stop(Duration patience) {
    const MonotonicTime deadline =
        monotonic_now() + std::min(Duration{patience.us / 2}, seconds(2));
    const std::shared_ptr<const State> state = state_.current();
    for (const Entry& entry : state->entries) {
        if (entry.runner != nullptr) entry.runner->stop(deadline - monotonic_now());
    }
    return true;
}

bool ScriptService::listens(Family family) const { return listens_[family == Family::V4 ? 0 : 1]; }

void ScriptService::enqueue(Family family, ScriptJob job, const CallsFor& calls_for,
                            ScriptRunner::Weight weight) {
    const std::shared_ptr<const State> state = state_.current();
    for (const Entry& entry : state->entries) {
        if (entry.family != family || entry.runner == nullptr) continue;
        // The job looks up the configuration when it starts, so a backlog keeps no old one alive.
        job.calls = [this, family, calls_for, runner = entry.runner.get()] {
            const std::shared_ptr<const State> now = state_.current();
            for (const Entry& each : now->entries) {
                if (each.runner.get() != runner) continue;
                return program_calls(each.settings->script->path,
                                     calls_for(*now->configs.of(family)));
            }
            return std::vector<ProgramCall>();
        };
        entry.runner->add(job, weight);
    }
}

void ScriptService::committed(std::span<const LeaseEvent> events) {
    while (!events.empty()) {
        const std::span<const LeaseEvent> exchange = events.first(first_exchange_size(events));
        events = events.subspan(exchange.size());
        const Family family = family_of(exchange.front().lease.address);
        const EventCause* cause = cause_of_exchange(exchange);
        const bool only_by_command = std::ranges::all_of(exchange, [](const LeaseEvent& event) {
            return !is_expiry(event) && event.cause != nullptr && !event.cause->command.empty();
        });
        if (only_by_command || !listens(family)) continue;

        ScriptJob job{{}, {}, kJobOverhead};
        if (cause != nullptr) job.bytes += cause->query.size() + cause->reply.size();
        for (const LeaseEvent& event : exchange) {
            job.addresses.insert(event.lease.address);
            job.bytes += queued_size(event.lease);
        }
        const auto kept =
            std::make_shared<const std::vector<LeaseEvent>>(exchange.begin(), exchange.end());
        const auto calls_for = [kept](const Config& config) {
            return script_calls(*kept, config, interface_index_of(cause_of_exchange(*kept)));
        };
        enqueue(family, std::move(job), calls_for, ScriptRunner::Weight::Major);
    }
}

void ScriptService::ended(const Request& request, const Datagram& datagram,
                          std::span<const Grant> grants, const Writes& writes) {
    if (!listens(datagram.family())) return;
    auto part = unwritten_part(request, datagram.wire, grants, writes);
    if (!part) return;
    ScriptJob job{{}, {}, kJobOverhead + datagram.wire.size()};
    for (const Lease& lease : part->unchanged) {
        job.addresses.insert(lease.address);
        job.bytes += queued_size(lease);
    }
    const auto kept = std::make_shared<const UnwrittenExchange>(std::move(*part));
    const auto calls_for = [kept](const Config& config) {
        return script_calls(*kept, config, interface_index_of(&kept->cause));
    };
    enqueue(datagram.family(), std::move(job), calls_for, ScriptRunner::Weight::Minor);
}

}  // namespace leasehold
