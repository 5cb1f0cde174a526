#include "server/observer/observer_pattern.h"

#include <array>
#include <cctype>
#include <ctime>

#include "base/text.h"
#include "config/log_format.h"
#include "control/envelope.h"

namespace leasehold {

namespace {

constexpr std::string_view kDefaultPattern = "%D{%Y-%m-%d %H:%M:%S.%q} %-5p [%c/%i.%t] %m\n";
/// What the severity stands as in the library's patterns.
constexpr char kSeverityFlag = '*';

/// "INFO " and so on, as %-5p.
std::string_view word_of(spdlog::level::level_enum level) {
    static constexpr std::array<std::string_view, 7> kWords{"TRACE", "DEBUG", "INFO ", "WARN ",
                                                            "ERROR", "FATAL", "NONE "};
    return kWords[static_cast<std::size_t>(level)];
}

class SeverityText : public spdlog::custom_flag_formatter {
  public:
    void format(const spdlog::details::log_msg& message, const std::tm&,
                spdlog::memory_buf_t& out) override {
        const std::string_view word = word_of(message.level);
        out.append(word.data(), word.data() + word.size());
    }
    std::unique_ptr<custom_flag_formatter> clone() const override {
        return std::make_unique<SeverityText>();
    }
};

/// RFC 3339, with microseconds.
std::string utc(spdlog::log_clock::time_point time) {
    using std::chrono::microseconds;
    const auto us = std::chrono::duration_cast<microseconds>(time.time_since_epoch()).count();
    const std::time_t whole_seconds = us / 1'000'000;
    std::tm parts{};
    gmtime_r(&whole_seconds, &parts);
    char date[24], text[40];
    std::strftime(date, sizeof date, "%Y-%m-%dT%H:%M:%S", &parts);
    std::snprintf(text, sizeof text, "%s.%06dZ", date, static_cast<int>(us % 1'000'000));
    return text;
}

class JsonLines : public spdlog::formatter {
  public:
    explicit JsonLines(std::string frontend) : frontend_(std::move(frontend)) {}

    void format(const spdlog::details::log_msg& message, spdlog::memory_buf_t& out) override {
        const std::string_view all(message.payload.data(), message.payload.size());
        const std::size_t id_size = std::min(all.find(' '), all.size());
        const nlohmann::ordered_json members = {
            {"time", utc(message.time)},
            {"severity", trimmed(word_of(message.level))},
            {"logger", std::string_view(message.logger_name.data(), message.logger_name.size())},
            {"id", all.substr(0, id_size)},
            {"text", trimmed(all.substr(id_size))},
            {"frontend", frontend_}};
        const std::string line =
            members.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
        out.append(line.data(), line.data() + line.size());
    }
    std::unique_ptr<formatter> clone() const override {
        return std::make_unique<JsonLines>(frontend_);
    }

  private:
    std::string frontend_;
};

struct Conversion {
    char letter = 0;
    std::string_view braces;
};

/// Reads what follows a '%' and moves `rest` behind it: an alignment is skipped, since only the
/// severity has one of use.
Conversion next_conversion(std::string_view& rest) {
    while (!rest.empty() && (std::isdigit(static_cast<unsigned char>(rest[0])) != 0 ||
                             rest[0] == '-' || rest[0] == '.')) {
        rest.remove_prefix(1);
    }
    Conversion conversion;
    if (rest.empty()) return conversion;
    conversion.letter = rest[0];
    rest.remove_prefix(1);
    if (rest.starts_with('{')) {
        const std::size_t end = rest.find('}');
        conversion.braces = rest.substr(1, end == rest.npos ? rest.npos : end - 1);
        rest.remove_prefix(end == rest.npos ? rest.size() : end + 1);
    }
    return conversion;
}

std::string date_from_kea(std::string_view format) {
    std::string date(format.empty() ? "%Y-%m-%d %H:%M:%S" : format);
    for (std::size_t at = date.find("%q"); at != date.npos; at = date.find("%q", at)) {
        date.replace(at, 2, "%e");  // log4cplus %q, the library's %e: milliseconds
    }
    return date;
}

}  // namespace

std::string pattern_from_kea(std::string_view pattern) {
    if (pattern.empty()) pattern = kDefaultPattern;
    std::string ours;
    while (!pattern.empty()) {
        if (pattern[0] != '%') {
            ours += pattern[0];
            pattern.remove_prefix(1);
            continue;
        }
        pattern.remove_prefix(1);
        const Conversion conversion = next_conversion(pattern);
        switch (conversion.letter) {
            case 'D':
            case 'd':
                ours += date_from_kea(conversion.braces);
                break;
            case 'p':
                ours += {'%', kSeverityFlag};
                break;
            case 'c':
                ours += "%n";
                break;
            case 'i':
                ours += "%P";
                break;
            case 't':
                ours += "%t";
                break;
            case 'm':
                ours += "%v";
                break;
            case '%':
                ours += "%%";
                break;
            default:  // %n among them: the library ends every line itself
                break;
        }
    }
    while (ours.ends_with('\n')) ours.pop_back();
    return ours;
}

std::unique_ptr<spdlog::formatter> formatter_of(std::string_view pattern,
                                                const std::string& frontend) {
    if (pattern == kJsonPattern) return std::make_unique<JsonLines>(frontend);
    auto formatter = std::make_unique<spdlog::pattern_formatter>();
    formatter->add_flag<SeverityText>(kSeverityFlag).set_pattern(pattern_from_kea(pattern));
    return formatter;
}

}  // namespace leasehold
