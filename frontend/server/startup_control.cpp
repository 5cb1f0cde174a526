#include "server/startup_control.h"

#include <poll.h>

#include <array>
#include <csignal>
#include <utility>

#include "store/open/sql_stores.h"

namespace leasehold {

namespace {

constexpr auto kWaits =
    "this frontend waits for its database: start it anew with the new configuration";

StartupControl::Target waiting_target(Configs configs, std::string name) {
    const auto absent = [] { return absent_stores("this frontend waits for its database"); };
    return {[all = std::move(configs)] { return all; },
            LoopActions{[](const LoadedConfig*) -> Result<void> { return fail(kWaits); },
                        [](const ConfigTree&) -> Result<void> { return fail(kWaits); },
                        [own = std::move(name)](FrontendStatus& status) {
                            status.name = own;
                            status.has_database = false;
                        }},
            {absent(), absent(), absent(), absent()}};
}

}  // namespace

StartupControl::StartupControl(ProgramVersion version, ConfigSource source, Configs configs,
                               std::string name, ClusterService& cluster, const Counters& counters,
                               const Log& log)
    : target_(waiting_target(std::move(configs), name)),
      control_(
          std::move(version), std::move(source), std::move(name),
          [this] { return target_.current()->configs(); }, cluster, counters, log,
          LoopActions{
              [this](const LoadedConfig* file) { return target_.current()->actions.reload(file); },
              [this](ConfigTree tree) { return target_.current()->actions.use(std::move(tree)); },
              [this](FrontendStatus& status) { target_.current()->actions.status(status); },
              [this](bool look_again) { return target_.current()->actions.interfaces(look_again); },
              [this](Family family) { return target_.current()->actions.clear_hook_cache(family); },
              [this] { return target_.current()->actions.revisions(); }},
          [this] { return target_.current()->stores; }, *lease_counts_) {}

FrontendControl& StartupControl::hand_over(Target target) {
    target_.publish(std::make_shared<const Target>(std::move(target)));
    return control_;
}

void StartupControl::report_missing_revision() {
    Target target = *target_.current();
    FrontendStatus before;
    target.actions.status(before);
    target.actions.status = [name = before.name](FrontendStatus& status) {
        status.name = name;
        status.troubles.push_back(
            {TroublePart::Revision, HealthLevel::Down,
             "it has no revision of the configuration yet, and its log says why"});
    };
    hand_over(std::move(target));
}

Result<void> StartupControl::open() {
    return control_.prepare(target_.current()->configs(), {}).transform([](const Switch& sockets) {
        sockets.apply();
    });
}

bool StartupControl::stop_asked(const Signals& signals, Duration patience,
                                const std::function<void()>& hung_up) {
    std::array<pollfd, 2> waiting{
        {{signals.descriptor(), POLLIN, 0}, {control_.descriptor(), POLLIN, 0}}};
    poll(waiting.data(), waiting.size(), static_cast<int>((patience.us + 999) / 1000));
    if (waiting[1].revents != 0) control_.serve();
    const auto signal = signals.wait({});
    if (signal == SIGHUP) hung_up();
    return control_.stop_asked().has_value() || (signal && asks_to_stop(*signal));
}

}  // namespace leasehold
