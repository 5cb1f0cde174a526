// Commands that manage the samples of one statistic or of all: statistic-reset, statistic-remove,
// statistic-sample-age-set, statistic-sample-count-set.
#include "control/arguments.h"
#include "control/command.h"
#include "control/statistics/statistic_history.h"
#include "control/statistics/statistic_samples.h"

namespace leasehold {
namespace {

struct Change {
    /// The name of the command's numeric argument, if it has one.
    std::string_view argument;
    bool (*apply)(StatisticHistory& history, const std::string& name, std::uint32_t number);
    // Kea's answers for one statistic and for all.
    std::string_view one, all;
    std::string_view action;  ///< for a dry run
};

constexpr Change kReset{"",
                        [](StatisticHistory& history, const std::string& name, std::uint32_t) {
                            return history.reset(name);
                        },
                        "reset.", "All statistics reset to neutral values.", "reset"};
constexpr Change kRemove{
    "",
    [](StatisticHistory& history, const std::string& name, std::uint32_t) {
        return history.remove(name);
    },
    "removed.", "Warning: statistic-remove-all command is deprecated. All statistics removed.",
    "remove"};
constexpr Change kAge{"duration",
                      [](StatisticHistory& history, const std::string& name, std::uint32_t number) {
                          return history.keep(name, {.age = seconds(number)});
                      },
                      "duration limit is set.", "All statistics duration limit are set.",
                      "limit the age of the samples of"};
constexpr Change kCount{"max-samples",
                        [](StatisticHistory& history, const std::string& name,
                           std::uint32_t number) { return history.keep(name, {.count = number}); },
                        "count limit is set.", "All statistics count limit are set.",
                        "limit the number of samples of"};

template <const Change& change, bool all>
CommandAnswer run(const CommandContext& context) {
    const Json none = Json::object();
    Arguments arguments(context.arguments.is_null() ? none : context.arguments);
    const std::string name = all ? StatisticHistory::kAll : arguments.text("name");
    const std::string argument(change.argument);
    const std::uint32_t number = argument.empty() ? 0 : arguments.number(argument);
    if (&change == &kCount && number == 0) {
        arguments.complain("'max-samples' parameter must not be zero");
    }
    if (arguments.wrong()) return *arguments.wrong();
    const bool is_part = context.asked.configs.families() != context.served.families();
    bool found = all || (!name.empty() && is_counter_of(context.asked.configs, name));
    context.frontend().with_history([&](StatisticHistory& history) {
        if (context.is_dry_run()) {
            StatisticHistory copy = history;
            found = found && change.apply(copy, name, number);
            return;
        }
        if (!all || !is_part) {
            found = found && change.apply(history, name, number);
            return;
        }
        for (const std::string& each : history.names()) {
            if (is_counter_of(context.asked.configs, each)) change.apply(history, each, number);
        }
    });
    if (!found) return failed("No '" + name + "' statistic found");
    if (context.is_dry_run()) {
        return dry_run_answer(std::string(change.action) +
                              (all ? " all statistics" : " '" + name + "'"));
    }
    return {CommandResult::Done,
            all ? std::string(change.all) : "Statistic '" + name + "' " + std::string(change.one),
            nullptr};
}

constexpr CommandRow kSampleCommands[] = {
    {"statistic-reset", "lets a counter begin at 0 again", run<kReset, false>,
     CommandFamily::ByService, Role::Operator, RunsOn::CommandThread, takes("dry-run name")},
    {"statistic-reset-all", "lets all counters begin at 0 again", run<kReset, true>,
     CommandFamily::ByService, Role::Operator, RunsOn::CommandThread, takes("dry-run")},
    {"statistic-remove", "hides a counter until it counts something", run<kRemove, false>,
     CommandFamily::ByService, Role::Operator, RunsOn::CommandThread, takes("dry-run name")},
    {"statistic-remove-all", "hides all counters until they count something", run<kRemove, true>,
     CommandFamily::ByService, Role::Operator, RunsOn::CommandThread, takes("dry-run")},
    {"statistic-sample-age-set", "keeps the samples of a counter for `duration` seconds",
     run<kAge, false>, CommandFamily::ByService, Role::Operator, RunsOn::CommandThread,
     takes("dry-run duration name")},
    {"statistic-sample-age-set-all", "keeps the samples of all counters for `duration` seconds",
     run<kAge, true>, CommandFamily::ByService, Role::Operator, RunsOn::CommandThread,
     takes("dry-run duration")},
    {"statistic-sample-count-set", "keeps `max-samples` samples of a counter", run<kCount, false>,
     CommandFamily::ByService, Role::Operator, RunsOn::CommandThread,
     takes("dry-run max-samples name")},
    {"statistic-sample-count-set-all", "keeps `max-samples` samples of all counters",
     run<kCount, true>, CommandFamily::ByService, Role::Operator, RunsOn::CommandThread,
     takes("dry-run max-samples")},
};

}  // namespace

std::span<const CommandRow> sample_command_rows() { return kSampleCommands; }

}  // namespace leasehold
