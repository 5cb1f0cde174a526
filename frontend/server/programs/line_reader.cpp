#include "server/programs/line_reader.h"

#include <unistd.h>

#include <array>
#include <cerrno>
#include <string_view>
#include <utility>

namespace leasehold {

bool LineReader::read(int descriptor) {
    if (has_ended_) return false;
    buffer_.erase(0, std::exchange(start_, 0));
    std::array<char, std::size_t{64} * 1024> chunk{};
    const ssize_t size = ::read(descriptor, chunk.data(), chunk.size());
    if (size > 0) buffer_.append(chunk.data(), static_cast<std::size_t>(size));
    has_ended_ = size == 0 || (size < 0 && errno != EAGAIN && errno != EINTR);
    return size > 0;
}

std::optional<LineReader::Line> LineReader::next() {
    while (start_ < buffer_.size()) {
        std::string_view text = std::string_view(buffer_).substr(start_);
        const std::size_t end = text.find('\n');
        const bool is_complete = end != std::string_view::npos;
        text = text.substr(0, end);
        const bool is_cut = text.size() > line_size_max_;
        if (!is_complete && !is_cut && !is_skipping_ && !has_ended_) break;
        start_ += text.size() + (is_complete ? 1 : 0);
        if (std::exchange(is_skipping_, !is_complete)) continue;
        if (text.ends_with('\r')) text.remove_suffix(1);
        return Line{std::string(text.substr(0, line_size_max_)), is_cut};
    }
    return std::nullopt;
}

}  // namespace leasehold
