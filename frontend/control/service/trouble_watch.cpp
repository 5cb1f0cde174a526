#include "control/service/trouble_watch.h"

#include <algorithm>

namespace leasehold {
namespace {

std::string words_before_number(const std::string& text) {
    for (std::size_t at = 1; at < text.size(); ++at) {
        if (text[at - 1] == ' ' && text[at] >= '0' && text[at] <= '9') return text.substr(0, at);
    }
    return text;
}

}  // namespace

TroubleWatch::News TroubleWatch::look(std::span<const Trouble> troubles, MonotonicTime now) {
    News news;
    auto before = std::exchange(known_, {});
    for (const Trouble& trouble : troubles) {
        const std::pair key(trouble.part, words_before_number(trouble.text));
        known_.insert(before.extract(key));
        Known& known = known_.try_emplace(key, Known{trouble, now}).first->second;
        known.trouble = trouble;
        if (known.is_reported || now - known.since < kNoticed) continue;
        known.is_reported = true;
        news.begun.push_back(trouble);
    }
    for (auto& [key, known] : before) {
        if (known.is_reported) news.ended.push_back(std::move(known.trouble));
    }
    return news;
}

bool SymptomWatch::persists(bool has_occurred, MonotonicTime now) {
    pause_ = pause_ + std::min(now - std::exchange(called_, now), seconds(1));
    if (has_occurred) {
        if (occurrences_ == 0) first_ = now;
        occurrences_ = std::min(occurrences_ + 1, kOccurrencesMin);
        last_ = now;
        pause_ = {};
    } else if (pause_ > kPause) {
        occurrences_ = 0;
    }
    return occurrences_ == kOccurrencesMin && last_ - first_ >= kLasting;
}

}  // namespace leasehold
