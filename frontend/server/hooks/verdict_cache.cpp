#include "server/hooks/verdict_cache.h"

#include <utility>

namespace leasehold {
namespace {

std::size_t memory_of(const ClassNames& names) {
    std::size_t size = names.capacity() * sizeof(std::string);
    for (const std::string& name : names) size += name.size();
    return size;
}

std::size_t memory_of(const OptionSet& options) {
    std::size_t size = options.capacity() * sizeof(OptionValue);
    for (const OptionValue& option : options) {
        size += option.data.capacity() + memory_of(option.classes);
    }
    return size;
}

std::size_t memory_of(const Verdict& verdict) {
    std::size_t size = sizeof(Verdict) + verdict.reason.size() + memory_of(verdict.classes) +
                       memory_of(verdict.options);
    if (verdict.radius) size += verdict.radius->pool.size() + verdict.radius->echo.size();
    if (!verdict.host) return size;
    const Reservation& host = *verdict.host;
    return size + (host.prefixes.capacity() + host.excluded.capacity()) * sizeof(Prefix) +
           host.hostname.size() + host.server_hostname.size() + host.boot_file_name.size() +
           memory_of(host.options);
}

}  // namespace

std::shared_ptr<const Verdict> VerdictCache::find(std::string_view subject, MonotonicTime time) {
    const auto found = index_.find(subject);
    if (found == index_.end() || found->second->until <= time) return nullptr;
    entries_.splice(entries_.begin(), entries_, found->second);
    return found->second->verdict;
}

void VerdictCache::add(std::string_view subject, std::shared_ptr<const Verdict> verdict,
                       MonotonicTime until) {
    constexpr std::size_t kNodesSize = 224;  // of the list and the index, with malloc's overhead
    const std::size_t size = kNodesSize + subject.size() + memory_of(*verdict);
    entries_.push_front({std::string(subject), std::move(verdict), until, size});
    index_.emplace(entries_.front().subject, entries_.begin());
    size_ += size;
}

void VerdictCache::erase(std::string_view subject) {
    const auto found = index_.find(subject);
    if (found == index_.end()) return;
    const auto entry = found->second;
    size_ -= entry->size;
    index_.erase(found);
    entries_.erase(entry);
}

void VerdictCache::shrink_to(std::size_t size_max) {
    while (size_ > size_max) erase(entries_.back().subject);
}

}  // namespace leasehold
