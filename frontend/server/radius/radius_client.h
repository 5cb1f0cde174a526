#pragma once
// Sends RADIUS requests to a list of servers, many at a time and without blocking. A request goes
// to each server in turn, and then round again, until one gives an authentic answer. One thread
// uses a client.

#include <poll.h>

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "server/hooks/hook_log.h"
#include "server/radius/radius_link.h"

namespace leasehold {

class RadiusClient {
  public:
    /// A server has 256 identifiers. The spare ones delay the reuse of each, so that a late answer
    /// is usually recognised as such. A server's socket also has room for this many requests.
    static constexpr std::size_t kRequestsMax = 224;

    struct Outcome {
        std::uint64_t id = 0;
        Result<RadiusMessage> answer;
    };
    struct Health {
        /// Names the servers that have failed lately; empty if none has.
        std::string trouble = {};
        MonotonicTime trouble_until = {};
        /// Until then, no server is expected to answer.
        MonotonicTime outage_until = {};
    };

    /// `log` must outlive this.
    RadiusClient(RadiusServers settings, HookLog& log);

    const RadiusServers& settings() const { return settings_; }
    /// How many more requests may start.
    std::size_t room() const { return kRequestsMax - requests_.size(); }
    /// Needs room, and an id that no open request has. An Accounting-Request tells its delay from
    /// `happened` on.
    void start(std::uint64_t id, RadiusMessage request, MonotonicTime happened, MonotonicTime now);
    void cancel(std::uint64_t id);
    void cancel_all();

    /// Reads the answers, repeats the requests that are due, and returns those that have ended.
    std::vector<Outcome> advance(MonotonicTime now);
    /// Call advance() when one of these is ready, or at due().
    std::vector<pollfd> awaited() const;
    MonotonicTime due() const;
    Health health() const;

  private:
    /// A request as one server has got it.
    struct Sent {
        std::uint64_t id = 0;
        Bytes wire = {};  ///< empty: the identifier is free
    };
    struct Server {
        RadiusServer settings;
        RadiusLink link = {};
        MonotonicTime opens_at = {};  ///< not sooner, because a name's look-up blocks
        std::array<Sent, 256> by_identifier = {};
        std::uint8_t next_identifier = 0;
        MonotonicTime answered_at = {}, failed_at = {};
        MonotonicTime last_until = {};  ///< deadtime: until then it is tried last
        unsigned silences = 0;          ///< the requests that it has missed since its last answer
        std::string failure = {};       ///< the likely cause, since its last answer
    };
    struct Request {
        RadiusMessage message;
        MonotonicTime happened;
        std::vector<std::size_t> order = {};  ///< of the servers
        std::size_t tries = 0;
        MonotonicTime sent_at = {}, deadline = {};
        std::map<std::size_t, std::uint8_t> identifiers = {};  ///< by server

        std::size_t server() const { return order[(tries - 1) % order.size()]; }
    };

    std::vector<std::size_t> order_of_servers(MonotonicTime now);
    void try_next(std::uint64_t id, Request& request, MonotonicTime now);
    Result<void> open(Server& server, MonotonicTime now) const;
    const Bytes& wire_for(std::uint64_t id, Request& request, MonotonicTime now);
    void receive(std::size_t index, std::vector<Outcome>& outcomes, MonotonicTime now);
    void take_answer(Server& server, ByteView wire, std::vector<Outcome>& outcomes,
                     MonotonicTime now);
    void note_silence(const Request& request, MonotonicTime now);
    void note_unreachable(std::size_t index, const std::string& why, MonotonicTime now);
    void note_failure(Server& server, MonotonicTime now);
    static std::string failure_of(const Server& server);

    const RadiusServers settings_;
    HookLog& log_;
    std::vector<Server> servers_;
    std::map<std::uint64_t, Request> requests_;
};

}  // namespace leasehold
