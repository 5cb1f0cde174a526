#include "server/runtime/service.h"

#include <ranges>
#include <utility>

#include "server/runtime/clock.h"
#include "server/runtime/within_memory.h"
#include "threads/thread.h"

namespace leasehold {
namespace {

class PrepareOnly final : public Service {
  public:
    using Prepare = std::function<Result<Switch>(const Configs&, const Configs&)>;

    explicit PrepareOnly(Prepare prepare) : prepare_(std::move(prepare)) {}
    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override {
        return prepare_(wanted, in_use);
    }

  private:
    Prepare prepare_;
};

}  // namespace

Services::~Services() {
    while (!entries_.empty()) entries_.pop_back();
}

void Services::add(std::unique_ptr<Service> service) {
    entries_.push_back({service.get(), /*was_running=*/false, std::move(service)});
}

void Services::add(PrepareOnly::Prepare prepare) {
    add(std::make_unique<PrepareOnly>(std::move(prepare)));
}

Result<void> Services::switch_to(const Configs& wanted, const Configs& in_use) {
    std::vector<Switch> prepared;
    prepared.reserve(entries_.size());
    for (const Entry& entry : entries_) {
        if (entry.was_running && in_use.empty()) continue;
        Result<Switch> next;
        const auto started = try_starting_threads(
            [&] { next = within_memory([&] { return entry.service->prepare(wanted, in_use); }); });
        if (!started) next = std::unexpected(started.error());
        if (next) {
            prepared.push_back(std::move(*next));
            continue;
        }
        for (; !prepared.empty(); prepared.pop_back()) {
            if (prepared.back().undo) prepared.back().undo();
        }
        return std::unexpected(next.error());
    }
    for (const Switch& each : prepared) {
        if (each.apply) each.apply();
    }
    return {};
}

void Services::start() {
    for (const Entry& entry : entries_) entry.service->start();
}

void Services::report(FrontendStatus& status) {
    for (const Entry& entry : entries_) entry.service->report(status);
}

bool Services::stop(MonotonicTime deadline) {
    bool all = true;
    for (const auto& entry : std::views::reverse(entries_)) {
        all = entry.service->stop(deadline - monotonic_now()) && all;
    }
    return all;
}

}  // namespace leasehold
