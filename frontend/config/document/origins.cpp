#include "config/document/origins.h"

#include <algorithm>
#include <utility>

namespace leasehold {

void Origins::set_lines(std::vector<std::string> files, std::vector<LineOrigin> lines) {
    files_ = std::move(files);
    lines_ = std::move(lines);
}

Origin Origins::add(const std::string& source) {
    const auto index =
        std::ranges::find(other_sources_, source, &Place::source) - other_sources_.begin();
    if (index == std::ssize(other_sources_)) other_sources_.push_back({source});
    return -1 - static_cast<Origin>(index);
}

Origin Origins::add_object(std::string name) {
    other_sources_.push_back({std::move(name), 0, /*is_object=*/true});
    return -static_cast<Origin>(other_sources_.size());
}

Origins::Place Origins::place_of(Origin origin) const {
    if (origin < 0) return other_sources_.at(static_cast<std::size_t>(-1 - origin));
    if (origin == 0 || lines_.empty()) return {files_.front(), origin};
    const LineOrigin& line = lines_[std::min(static_cast<std::size_t>(origin), lines_.size()) - 1];
    return {files_[line.file], line.line};
}

}  // namespace leasehold
