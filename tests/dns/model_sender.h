#pragma once
// A DnsSender in virtual time, and the network between it and the model of a server. Like the real
// sender, it repeats updates and notices timeouts only when the keeper's thread polls it.

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <vector>

#include "base/random.h"
#include "dns/sender.h"
#include "tests/dns/server_model.h"

namespace leasehold {

/// Every server address leads to the same model.
struct DnsNetwork {
    /// Runs an action later, even if the sender has died or is frozen by then.
    std::function<void(Duration, std::function<void()>)> after;
    Random random{1};
    DnsServerModel server = {};
    std::set<Ip> away = {};
    std::string key_name = {};  ///< if set, the servers reject every other key
    /// If set, the servers deny this name as Knot does: they reject the key of each update that
    /// changes no other name.
    std::string denied_name = {};
    /// Chances in 1,000 for each datagram. A delay lasts up to five seconds.
    unsigned lost = 0, doubled = 0, delayed = 0;

    std::size_t messages = 0;
    std::map<Ip, std::size_t> messages_to = {};
    /// Names that a datagram changed after the keeper had stopped waiting for it.
    std::set<std::string> changed_late = {};
};

class ModelSender final : public DnsSender {
  public:
    ModelSender(DnsNetwork& network, std::function<MonotonicTime()> clock)
        : network_(network), clock_(std::move(clock)) {}
    ~ModelSender() override { cancel_all(); }

    void send(std::uint64_t id, const DnsUpdate& update, const DnsServer& server,
              Duration timeout) override;
    void send(std::uint64_t id, const NameChange& change, const DhcpDdnsClient& to) override;
    void cancel_all() override;
    bool awaits_key(const DnsServer& server) const override {
        return awaits_gss_keys && server.gss;
    }

    /// Repeats the updates that are due, and returns the replies.
    std::vector<DnsReply> poll();
    MonotonicTime due() const;

    std::function<void()> on_answer = [] {};
    /// Called for each datagram, with the name that it updates.
    std::function<void(const std::string&)> on_send = [](const std::string&) {};
    bool cut_off = false;  ///< this sender reaches no server
    bool awaits_gss_keys = false;

  private:
    struct Exchange;

    void transmit(const std::shared_ptr<Exchange>& exchange);

    DnsNetwork& network_;
    std::function<MonotonicTime()> clock_;
    std::map<std::uint64_t, std::shared_ptr<Exchange>> exchanges_;
};

}  // namespace leasehold
