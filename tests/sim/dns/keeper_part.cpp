#include "dns/keeper_part.h"

#include "node.h"

namespace leasehold::sim {

KeeperPart::KeeperPart(const Surroundings& around, Process& process, Random random, Family family,
                       const std::string& frontend)
    : around_(around),
      process_(process),
      name_(frontend + " " + dns_duty(family)),
      store_(around.database,
             {around.database, process, random.split(), around.scenario, fiber_, [](bool) {}},
             around.oracle, around.counts),
      sender_(around.dns->network, [&process] { return process.clock(); }),
      keeper_(
          {dns_duty(family), frontend, random.next() >> 1U}, sender_,
          [&process] { return process.clock(); },
          [this](DnsEvent event, const std::string& text) { note(event, text); }) {
    keeper_.configure((family == Family::V4 ? around.config : around.config6).current(),
                      around.dns->settings);
    store_.on_request = [this] { unreported_.clear(); };
    sender_.on_answer = [this] {
        if (waiting_) wake_after({});
    };
    sender_.on_send = [this](const std::string& name) {
        if (keeper_.holds_duty()) return;
        around_.counts.add("DNS updates after the duty");
        around_.dns->tell(name_ + " updates " + name + " after its duty");
        unreported_.insert(name);
    };
    fiber_ = std::make_shared<Fiber>([this](Fiber& fiber) { run(fiber); });
    fiber_->resume();
}

KeeperPart::~KeeperPart() {
    fiber_.reset();
    around_.dns->unreported.merge(unreported_);
}

void KeeperPart::run(Fiber& fiber) {
    for (;;) {
        // The sender goes first, so a holder that was frozen repeats its stale updates.
        for (const DnsReply& reply : sender_.poll()) keeper_.take(reply);
        if (keeper_.due() <= process_.clock()) keeper_.tick(store_.all());
        const MonotonicTime now = process_.clock();
        wake_after(std::max(std::min(keeper_.due(), sender_.due()) - now, Duration{1}));
        waiting_ = true;
        fiber.wait();
    }
}

void KeeperPart::wake_after(Duration delay) {
    process_.after(delay, [this, wait = waits_] {
        if (wait != waits_) return;
        ++waits_;
        waiting_ = false;
        fiber_->resume();
    });
}

void KeeperPart::note(DnsEvent event, const std::string& text) {
    // In the order of DnsEvent.
    constexpr const char* kNames[] = {
        "duties taken",  "duties lost",     "steps down", "outages",       "recoveries",
        "records added", "records removed", "conflicts",  "refusals",      "names without a zone",
        "invalid names", "store errors",    "checks",     "failed checks", "requests sent"};
    const std::string what = std::string("DNS ") + kNames[static_cast<std::size_t>(event)];
    around_.counts.add(what);
    around_.dns->tell(name_ + ", " + what + ": " + text);
}

}  // namespace leasehold::sim
