#include "server/observer/repeated_lines.h"

#include <functional>
#include <utility>

namespace leasehold {

namespace {

constexpr Duration kSecond = seconds(1);
/// Of those whose place was taken, so many are told in a second.
constexpr std::size_t kReplacedMax = 1024;

}  // namespace

bool RepeatedLines::admit(const LineKind& kind, std::string_view client, MonotonicTime now) {
    const std::hash<std::string_view> hash_of;
    const std::size_t hash = hash_of(kind.id.text()) * 31 + hash_of(client);
    const std::uint32_t lines_max = client.empty() ? kLinesMax : kLinesMaxForClient;
    const std::lock_guard lock(mutex_);
    Slot& slot = slots_[hash % slots_.size()];
    if (slot.hash != hash || now - slot.start >= kSecond) {
        if (slot.left_out.count > 0 && replaced_.size() < kReplacedMax) {
            replaced_.push_back(std::move(slot.left_out));
        }
        slot = {hash, now, 0, {kind, {}, 0}};
    }
    if (slot.written < lines_max) {
        ++slot.written;
        return true;
    }
    if (slot.left_out.count++ == 0) slot.left_out.client = client;
    return false;
}

std::vector<RepeatedLines::LeftOut> RepeatedLines::take(MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    if (now < next_look_) return {};
    next_look_ = now + kSecond;
    std::vector<LeftOut> all = std::exchange(replaced_, {});
    for (Slot& slot : slots_) {
        if (slot.left_out.count == 0 || now - slot.start < kSecond) continue;
        all.push_back(std::move(slot.left_out));
        slot = {};
    }
    return all;
}

}  // namespace leasehold
