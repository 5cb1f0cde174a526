#include "server/programs/error_output.h"

#include <utility>

#include "base/text.h"

namespace leasehold {

ErrorOutput::ErrorOutput(const Log& log, LineKind kind, std::string program)
    : log_(log), kind_(kind), program_(std::move(program)) {}

void ErrorOutput::read(int descriptor, MonotonicTime now) {
    if (now >= period_end_) {
        if (lines_in_period_ > kLinesPerPeriod) {
            write("omitted " + counted(lines_in_period_ - kLinesPerPeriod, "more line") +
                  " of its standard error");
        }
        period_end_ = now + kPeriod;
        lines_in_period_ = 0;
    }
    lines_.read(descriptor);
    while (auto line = lines_.next()) {
        if (trimmed(line->text).empty()) continue;
        last_line_ = std::move(line->text) + (line->is_cut ? "..." : "");
        if (++lines_in_period_ <= kLinesPerPeriod) write(last_line_);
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
