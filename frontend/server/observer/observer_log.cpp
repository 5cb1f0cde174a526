#include "server/observer/observer_log.h"

#include <spdlog/logger.h>
#include <spdlog/sinks/base_sink.h>
#include <syslog.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <map>
#include <mutex>
#include <utility>

#include "base/escape.h"
#include "control/event_titles.h"
#include "domain/settings/log_settings.h"
#include "server/observer/journal.h"
#include "server/observer/log_output.h"
#include "server/observer/observer_pattern.h"
#include "server/runtime/clock.h"

namespace leasehold {

namespace {

constexpr std::size_t kTopics = 8;
/// The loggers of one of Kea's programs: its own, and one for each topic.
struct Loggers {
    std::string_view root;
    std::array<std::string_view, kTopics> topics;
};
constexpr Loggers kLoggers4{
    "kea-dhcp4",
    {"kea-dhcp4.dhcp4", "kea-dhcp4.packets", "kea-dhcp4.bad-packets", "kea-dhcp4.leases",
     "kea-dhcp4.alloc-engine", "kea-dhcp4.database", "kea-dhcp4.ha-hooks", "kea-dhcp4.ddns"}};
constexpr Loggers kLoggers6{
    "kea-dhcp6",
    {"kea-dhcp6.dhcp6", "kea-dhcp6.packets", "kea-dhcp6.bad-packets", "kea-dhcp6.leases",
     "kea-dhcp6.alloc-engine", "kea-dhcp6.database", "kea-dhcp6.ha-hooks", "kea-dhcp6.ddns"}};

const Loggers& loggers_of(Family family) { return family == Family::V4 ? kLoggers4 : kLoggers6; }

/// Kea's for syslog, which adds the time itself.
constexpr std::string_view kSyslogPattern = "%-5p [%c.%t] %m\n";

/// The longest text of a message. It leaves room for the pattern in syslog's 8 KiB.
constexpr std::size_t kTextMax = 4096;
/// It leaves room in the column cluster_log.frontend for the remark about a cut.
constexpr std::size_t kSharedNameMax = 160;

/// True for nearly all messages, which are then written without a copy.
bool is_plain_line(std::string_view text) {
    return text.size() <= kTextMax &&
           std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

spdlog::level::level_enum level_of(LogSeverity severity) {
    switch (severity) {
        case LogSeverity::None:
            return spdlog::level::off;
        case LogSeverity::Fatal:
            return spdlog::level::critical;
        case LogSeverity::Error:
            return spdlog::level::err;
        case LogSeverity::Warn:
            return spdlog::level::warn;
        case LogSeverity::Info:
            return spdlog::level::info;
        case LogSeverity::Debug:
            return spdlog::level::debug;
    }
    return spdlog::level::off;
}

int priority_of(spdlog::level::level_enum level) {
    switch (level) {
        case spdlog::level::critical:
            return LOG_CRIT;
        case spdlog::level::err:
            return LOG_ERR;
        case spdlog::level::warn:
            return LOG_WARNING;
        case spdlog::level::info:
            return LOG_INFO;
        default:
            return LOG_DEBUG;
    }
}

/// Makes the lines of the loggers that have one output and pattern. The library's own sinks write
/// themselves, and its thread pool ends only when a reader that hangs has read all.
class OutputSink : public spdlog::sinks::base_sink<std::mutex> {
  public:
    OutputSink(std::shared_ptr<LogOutput> output, std::string_view logger)
        : output_(std::move(output)), logger_(logger) {}

  private:
    void sink_it_(const spdlog::details::log_msg& message) override {
        if (const std::size_t lost = output_->take_lost(); lost > 0) {
            constexpr LogId kLost = "LEASEHOLD_LOG_LINES_LOST";
            const std::string text = std::string(kLost.text()) + " " + std::to_string(lost) +
                                     " lines are missing here: they could not be written, or not "
                                     "as fast as they came";
            add({message.time, {}, logger_, spdlog::level::warn, text});
        }
        add(message);
    }
    void add(const spdlog::details::log_msg& message) {
        line_.clear();
        formatter_->format(message, line_);
        output_->add({line_.data(), line_.size()}, priority_of(message.level));
    }
    void flush_() override {}

    std::shared_ptr<LogOutput> output_;
    std::string_view logger_;  ///< that speaks of the log itself
    spdlog::memory_buf_t line_;
};

/// The logger of this name, with the settings that it inherits from the root logger.
LoggerConfig logger_for(const std::vector<LoggerConfig>& loggers, std::string_view root_name,
                        std::string_view name) {
    const auto find = [&](std::string_view wanted) {
        const auto found = std::ranges::find(loggers, wanted, &LoggerConfig::name);
        return found == loggers.end() ? LoggerConfig{} : *found;
    };
    const LoggerConfig root = find(root_name);
    LoggerConfig own = find(name);
    if (own.name.empty()) own = root;
    if (own.name.empty()) own.name = root_name;
    if (!own.severity) {
        own.severity = root.severity.value_or(LogSeverity::Info);
        own.debug_level = root.debug_level;
    }
    if (own.outputs.empty()) own.outputs = root.outputs;
    if (own.outputs.empty()) own.outputs = {{"stdout"}};
    return own;
}

}  // namespace

struct Log::Outputs {
    struct Topic {
        std::unique_ptr<spdlog::logger> logger;  ///< takes every severity
        spdlog::level::level_enum least = spdlog::level::off;
        unsigned debug_level = 0;
    };
    std::array<Topic, kTopics> topics;
    std::map<std::string, std::shared_ptr<LogOutput>>
        running;  ///< by what the configuration calls them

    bool want(LogTopic topic, LogSeverity severity, unsigned debug_level) const;
};

struct Log::State {
    State(bool logs_everything, Family main_family, const std::string& name)
        : everything(logs_everything),
          family(main_family),
          frontend(escaped_line(name, kTextMax)),
          journal(escaped_line(name, kSharedNameMax), static_cast<std::uint64_t>(wall_now().us)) {}

    const bool everything;
    const Family family;
    const std::string frontend;
    Journal journal;
    std::mutex mutex;
    std::shared_ptr<const Outputs> outputs;  ///< nullptr: not open yet
    std::atomic<bool> debugs = false;        ///< a topic is logged at DEBUG
};

/// Opens each output once, since several loggers may share one. An output that is already running
/// moves to its newly opened target only in finish().
class Log::Opening {
  public:
    Opening(std::shared_ptr<const Outputs> before, std::string_view logger,
            const std::string& frontend)
        : before_(std::move(before)), logger_(logger), frontend_(frontend) {}

    Result<spdlog::sink_ptr> sink(const LogOutputConfig& config) {
        const std::string key = config.output + '\n' + config.pattern;
        if (const auto made = sinks_.find(key); made != sinks_.end()) return made->second;
        auto output = open(config);
        if (!output) return std::unexpected(output.error());
        auto sink = std::make_shared<OutputSink>(std::move(*output), logger_);
        const bool standard = config.pattern.empty() && config.output.starts_with("syslog");
        sink->set_formatter(formatter_of(standard ? kSyslogPattern : config.pattern, frontend_));
        return sinks_[key] = std::move(sink);
    }

    std::map<std::string, std::shared_ptr<LogOutput>> finish() {
        for (Change& change : changes_) {
            change.output->go_on_in(std::move(change.target), change.flush);
        }
        return std::move(outputs_);
    }

  private:
    struct Change {
        std::shared_ptr<LogOutput> output;
        std::unique_ptr<LogTarget> target;
        bool flush;
    };

    Result<std::shared_ptr<LogOutput>> open(const LogOutputConfig& config) {
        std::shared_ptr<LogOutput>& output = outputs_[config.output];
        if (output) return output;
        auto target = LogTarget::open(config);
        if (!target) return std::unexpected(target.error());
        if (before_ != nullptr) {
            const auto running = before_->running.find(config.output);
            if (running != before_->running.end()) {
                output = running->second;
                changes_.push_back({output, std::move(*target), config.flush});
                return output;
            }
        }
        auto started = LogOutput::start(std::move(*target), config.flush);
        if (started) output = *started;
        return started;
    }

    std::shared_ptr<const Outputs> before_;
    std::string_view logger_;
    const std::string& frontend_;
    std::map<std::string, std::shared_ptr<LogOutput>> outputs_;
    std::map<std::string, spdlog::sink_ptr> sinks_;
    std::vector<Change> changes_;
};

Log::Log(std::unique_ptr<State> state) : state_(std::move(state)) {}
Log::Log(Log&&) noexcept = default;
Log::~Log() {
    if (state_ != nullptr && outputs() != nullptr) settle();
}

Result<Log> Log::open(const std::vector<LoggerConfig>& loggers, bool everything, Family family,
                      const std::string& frontend) {
    Log log(std::make_unique<State>(everything, family, frontend));
    if (auto opened = log.reopen(loggers); !opened) return std::unexpected(opened.error());
    return log;
}

Result<void> Log::reopen(const std::vector<LoggerConfig>& loggers) {
    return prepare(loggers).transform([](const auto& switch_over) { switch_over(); });
}

bool Log::settle(Duration patience) const {
    const MonotonicTime deadline = monotonic_now() + patience;
    bool settled = true;
    for (const auto& [name, output] : outputs()->running) {
        settled = output->settle(std::max(deadline - monotonic_now(), Duration{})) && settled;
    }
    return settled;
}

std::shared_ptr<const Log::Outputs> Log::outputs() const {
    const std::lock_guard lock(state_->mutex);
    return state_->outputs;
}

Result<std::function<void()>> Log::prepare(const std::vector<LoggerConfig>& loggers) {
    auto wanted = std::make_shared<Outputs>();
    const auto& [root, topics] = loggers_of(state_->family);
    const auto opening = std::make_shared<Opening>(outputs(), topics[0], state_->frontend);
    for (std::size_t i = 0; i < kTopics; ++i) {
        LoggerConfig config = logger_for(loggers, root, topics[i]);
        if (state_->everything) config = {config.name, LogSeverity::Debug, 99, {{"stdout"}}};
        std::vector<spdlog::sink_ptr> sinks;
        for (const LogOutputConfig& output : config.outputs) {
            auto sink = opening->sink(output);
            if (!sink) {
                return fail("logger " + config.name + ": cannot open output " + output.output +
                            ": " + sink.error().message);
            }
            sinks.push_back(std::move(*sink));
        }
        auto logger =
            std::make_unique<spdlog::logger>(std::string(topics[i]), sinks.begin(), sinks.end());
        logger->set_level(spdlog::level::trace);
        wanted->topics[i] = {std::move(logger), level_of(*config.severity), config.debug_level};
    }
    return [state = state_.get(), opening, wanted] {
        wanted->running = opening->finish();
        const auto debugs = [](const auto& topic) { return topic.least <= spdlog::level::debug; };
        const std::lock_guard lock(state->mutex);
        state->debugs = std::ranges::any_of(wanted->topics, debugs);
        state->outputs = wanted;
    };
}

bool Log::Outputs::want(LogTopic topic, LogSeverity severity, unsigned debug_level) const {
    const Topic& outputs = topics[static_cast<std::size_t>(topic)];
    return level_of(severity) >= outputs.least &&
           (severity != LogSeverity::Debug || debug_level <= outputs.debug_level);
}

bool Log::wants(LogTopic topic, LogSeverity severity, unsigned debug_level) const {
    if (severity == LogSeverity::Debug && !state_->debugs.load(std::memory_order_relaxed)) {
        return false;
    }
    return outputs()->want(topic, severity, debug_level);
}

void Log::write(LogTopic topic, LogSeverity severity, LogId id, std::string_view text,
                unsigned debug_level) const {
    if (severity != LogSeverity::Debug && !event_title(id.text()).empty()) {
        journal().add(
            {.severity = severity, .id = std::string(id.text()), .text = std::string(text)},
            monotonic_now());
    }
    if (wants(topic, severity, debug_level)) write_anyway(topic, severity, id, text);
}

Journal& Log::journal() const { return state_->journal; }

void Log::write_anyway(LogTopic topic, LogSeverity severity, LogId id,
                       std::string_view text) const {
    // Every message passes here, so callers may quote clients, commands and databases as they are.
    if (text.ends_with('\n')) text.remove_suffix(1);
    std::string escaped;
    if (!is_plain_line(text)) text = escaped = escaped_line(text, kTextMax);
    outputs()->topics[static_cast<std::size_t>(topic)].logger->log(
        level_of(severity), "{} {}", log_id(state_->family, id).text(), text);
}

void Log::info(LogTopic topic, LogId id, std::string_view text) const {
    write(topic, LogSeverity::Info, id, text);
}
void Log::warn(LogTopic topic, LogId id, std::string_view text) const {
    write(topic, LogSeverity::Warn, id, text);
}
void Log::error(LogTopic topic, LogId id, std::string_view text) const {
    write(topic, LogSeverity::Error, id, text);
}

}  // namespace leasehold
