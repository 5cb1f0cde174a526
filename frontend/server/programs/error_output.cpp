#include "server/programs/error_output.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "base/text.h"
#include "config/document/secrets.h"

namespace leasehold {
namespace {

/// Finds them in "--password=x", "--token x" and URLs. Other arguments, such as the names of files,
/// are what makes a program's error useful.
std::vector<std::string> passwords_among(std::span<const std::string> arguments) {
    std::vector<std::string> passwords;
    bool follows_secret_option = false;
    for (const std::string& argument : arguments) {
        if (follows_secret_option) passwords.push_back(argument);
        const std::size_t equals = argument.find('=');
        const bool has_value = equals != std::string::npos;
        const bool is_secret = names_secret(argument.substr(0, equals));
        if (is_secret && has_value) passwords.push_back(argument.substr(equals + 1));
        follows_secret_option = is_secret && !has_value && argument.starts_with('-');
        for (const std::string_view one : secrets_in_value(argument)) passwords.emplace_back(one);
    }
    std::ranges::sort(passwords, std::greater(), [](const auto& one) { return one.size(); });
    return passwords;
}

}  // namespace

ErrorOutput::ErrorOutput(const Log& log, LineKind kind, std::string program,
                         std::span<const std::string> arguments)
    : log_(log),
      kind_(kind),
      program_(std::move(program)),
      passwords_(passwords_among(arguments)) {}

std::string ErrorOutput::without_passwords(std::string text) const {
    return without_secrets(std::move(text), {passwords_.begin(), passwords_.end()});
}

void ErrorOutput::read(int descriptor, MonotonicTime now) {
    if (const std::uint64_t omitted = limiter_.take_omitted(now); omitted > 0) {
        write("omitted " + counted(omitted, "more line") + " of its standard error");
    }
    lines_.read(descriptor);
    while (auto line = lines_.next()) {
        if (trimmed(line->text).empty()) continue;
        last_line_ = without_passwords(std::move(line->text)) + (line->is_cut ? "..." : "");
        if (limiter_.happened(now)) write(last_line_);
    }
}

std::string ErrorOutput::finish(int descriptor, MonotonicTime now) {
    // One read empties the pipe, and the next one finds its end.
    read(descriptor, now);
    read(descriptor, now);
    lines_ = LineReader(kLineSizeMax);
    return std::exchange(last_line_, "");
}

void ErrorOutput::write(const std::string& text) const {
    log_.write(kind_.topic, kind_.severity, kind_.id, program_ + ": " + text);
}

}  // namespace leasehold
