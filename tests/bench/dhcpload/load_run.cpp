#include "tests/bench/dhcpload/load_run.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace leasehold::load {
namespace {

constexpr std::uint64_t kSecond = 1'000'000'000, kMillisecond = 1'000'000;
constexpr std::uint32_t kOfferApartMs = 10'000;
constexpr std::uint32_t kBlock = 1U << 24, kBlockMask = kBlock - 1;
/// So many are begun before answers are looked at again.
constexpr unsigned kBurst = 64;
constexpr std::size_t kTimesMax = 20'000'000;

std::uint64_t nanoseconds() {
    const auto now = std::chrono::steady_clock::now().time_since_epoch();
    return static_cast<std::uint64_t>(
        std::chrono::duration_cast<std::chrono::nanoseconds>(now).count());
}

void keep(std::vector<float>& times, std::uint64_t time) {
    if (times.size() < kTimesMax) times.push_back(static_cast<float>(time));
}

}  // namespace

LoadRun::LoadRun(LoadOptions options, const Speech& speech, LoadSocket& socket)
    : options_(std::move(options)),
      speech_(speech),
      socket_(socket),
      clients_(options_.clients),
      offered_(kBlock),
      holder_(kBlock),
      done_by_second_(static_cast<std::size_t>(options_.seconds) + 1) {}

void LoadRun::run(const std::atomic<bool>& is_interrupted) {
    begun_ = last_done_ = nanoseconds();
    until_ = begun_ + static_cast<std::uint64_t>(options_.seconds * double(kSecond));
    const std::uint64_t patience = options_.timeout_ms * kMillisecond;
    std::uint64_t over_since = 0;
    next_ = options_.skip;
    while (true) {
        now_ = nanoseconds();
        if (is_interrupted) until_ = std::min(until_, now_);
        const bool storms = options_.mode == Mode::Storm;
        const bool over = now_ >= until_ || (has_run_out() && !(storms && outstanding_ > 0));
        const std::uint64_t sent = counts_.started + counts_.repeats;
        if (!over) start_some(now_);
        if (!over) repeat_some(now_);
        socket_.flush();
        const std::size_t got = socket_.receive(
            [this](const Incoming& incoming, std::size_t server) { took(incoming, server); });
        expire(now_);
        socket_.flush();
        if (over && over_since == 0) over_since = now_;
        // Where an answer was missed it may still come, and count as a late one.
        const bool is_complete =
            outstanding_ == 0 && counts_.offers_missed + counts_.acks_missed == 0;
        if (over && (is_complete || now_ > over_since + 2 * patience)) break;
        if (got == 0 && counts_.started + counts_.repeats < sent + kBurst) {
            socket_.wait(options_.rate > 0 && !over ? kMillisecond / 5 : 5 * kMillisecond);
        }
    }
}

bool LoadRun::has_run_out() const {
    return options_.mode != Mode::Renew && next_ >= options_.clients;
}

std::uint64_t LoadRun::due(std::uint64_t now) const {
    if (options_.mode == Mode::Storm) return kBurst;
    if (options_.rate <= 0) {
        return outstanding_ < options_.window ? options_.window - outstanding_ : 0;
    }
    const auto all =
        static_cast<std::uint64_t>(options_.rate * double(now - begun_) / double(kSecond)) + 1;
    return all > counts_.started ? all - counts_.started : 0;
}

void LoadRun::start_some(std::uint64_t now) {
    for (auto left = std::min<std::uint64_t>(due(now), kBurst); left > 0; --left) {
        if (!start_next(now)) break;
    }
}

bool LoadRun::start_next(std::uint64_t now) {
    // In an office, 19 exchanges and a release repeat: 17 renewals, and new clients at 0 and 10.
    constexpr std::uint64_t kOfficeCycle = 19;
    const bool is_office = options_.mode == Mode::Office;
    const std::uint64_t place = counts_.started % kOfficeCycle;
    const bool renews = options_.mode == Mode::Renew || (is_office && place % 10 != 0);
    const auto number = renews ? next_holder() : next_newcomer();
    if (!number) return false;
    ++counts_.started;
    ++outstanding_;
    clients_[*number].tries = 0;
    begin(*number, now);
    for (int tries = 0; is_office && place == 5 && tries < 16 && !release_one(*number);) ++tries;
    return true;
}

/// Nothing if the rotation has caught up with a client that is not answered yet.
std::optional<std::uint32_t> LoadRun::next_holder() {
    if (next_holder_ >= holders_.size()) next_holder_ = 0;
    if (clients_[holders_[next_holder_]].stage == Stage::AwaitsAck) return std::nullopt;
    return holders_[next_holder_++];
}

std::optional<std::uint32_t> LoadRun::next_newcomer() {
    // Those who hold a lease from the beginning are not new.
    while (next_ < options_.clients && clients_[next_].holds) ++next_;
    if (next_ >= options_.clients) return std::nullopt;
    return next_++;
}

void LoadRun::begin(std::uint32_t number, std::uint64_t now) {
    Client& client = clients_[number];
    ++client.tries;
    ++client.generation;
    if (options_.mode != Mode::Storm) pending_.push_back({number, client.generation, now});
    if (client.holds) client.server = static_cast<std::uint8_t>(number % socket_.servers());
    enter(client.holds ? Stage::AwaitsAck : Stage::AwaitsOffer, number, now);
}

Outgoing LoadRun::message(std::uint32_t number, Says says) const {
    const Client& client = clients_[number];
    Outgoing outgoing;
    outgoing.says = says;
    outgoing.xid = (std::uint32_t{client.generation} << 24) | number;
    outgoing.hardware = {options_.series, options_.first + number};
    outgoing.relay = options_.local;
    outgoing.address = client.address;
    outgoing.server_identifier = client.server_identifier;
    return outgoing;
}

void LoadRun::enter(Stage stage, std::uint32_t number, std::uint64_t now) {
    clients_[number].stage = stage;
    clients_[number].sent = now;
    send(number, now);
    if (options_.mode == Mode::Storm) plan_repeat(number, 0, now);
}

void LoadRun::send(std::uint32_t number, std::uint64_t now) {
    const Client& client = clients_[number];
    const bool discovers = client.stage == Stage::AwaitsOffer;
    const Says request = client.holds ? Says::Renew : Says::Request;
    Outgoing outgoing = message(number, discovers ? Says::Discover : request);
    outgoing.elapsed_s = static_cast<std::uint16_t>((now - client.sent) / kSecond);
    const bool to_all = discovers ? !options_.spread : options_.request_to_all;
    const std::size_t own = discovers ? number % socket_.servers() : client.server;
    for (std::size_t server = 0; server < socket_.servers(); ++server) {
        if (!to_all && server != own) continue;
        socket_.send(outgoing, server);
        ++(discovers ? counts_.discovers : counts_.requests);
    }
}

/// RFC 2131 §4.1: the pauses double from 4 s to 64 s, and each varies by up to a second.
void LoadRun::plan_repeat(std::uint32_t number, std::uint8_t count, std::uint64_t now) {
    const std::uint64_t pause_ms = (4000U << std::min<unsigned>(count, 4)) - 1000;
    const std::uint64_t at_ms = (now - begun_) / kMillisecond + pause_ms + random_.below(2000);
    const Client& client = clients_[number];
    repeats_.push(
        {static_cast<std::uint32_t>(at_ms), number, count, client.generation, client.stage});
}

void LoadRun::repeat_some(std::uint64_t now) {
    const std::uint64_t now_ms = (now - begun_) / kMillisecond;
    for (unsigned sent = 0; sent < kBurst && !repeats_.empty() && repeats_.top().at_ms <= now_ms;) {
        const Repeat repeat = repeats_.top();
        repeats_.pop();
        const Client& client = clients_[repeat.client];
        if (client.generation != repeat.generation || client.stage != repeat.stage) continue;
        send(repeat.client, now);
        plan_repeat(repeat.client, static_cast<std::uint8_t>(repeat.count + 1), now);
        ++counts_.repeats;
        ++sent;
    }
}

/// RFC 2131 §4.4.6: what is given up needs no answer. The address is free to be offered at once.
bool LoadRun::release_one(std::uint32_t but) {
    if (holders_.size() < 2) return false;
    std::size_t at = random_.below(holders_.size());
    if (holders_[at] == but) at = (at + 1) % holders_.size();
    const std::uint32_t number = holders_[at];
    Client& client = clients_[number];
    if (client.stage == Stage::AwaitsAck) return false;
    holders_[at] = holders_.back();
    holders_.pop_back();
    socket_.send(message(number, Says::Release), client.server);
    ++counts_.releases;
    client.holds = false;
    holder_[client.address & kBlockMask] = 0;
    offered_[client.address & kBlockMask] = {};
    return true;
}

void LoadRun::took(const Incoming& incoming, std::size_t server) {
    now_ = nanoseconds();
    const std::uint32_t number = incoming.xid & kBlockMask;
    const bool known = server < socket_.servers() && number < clients_.size() &&
                       clients_[number].generation == incoming.xid >> 24;
    counts_.offers += incoming.answers == Answers::Offer;
    counts_.acks += incoming.answers == Answers::Ack;
    counts_.naks += incoming.answers == Answers::Nak;
    if (!known) {
        ++counts_.orphans;
    } else if (incoming.answers == Answers::Offer) {
        took_offer(number, incoming, server);
    } else if (incoming.answers == Answers::Ack) {
        took_ack(number, incoming);
    } else {
        took_nak(number);
    }
}

void LoadRun::took_offer(std::uint32_t number, const Incoming& incoming, std::size_t server) {
    Client& client = clients_[number];
    Offer& last = offered_[incoming.address & kBlockMask];
    const auto at_ms = static_cast<std::uint32_t>((now_ - begun_) / kMillisecond);
    if (last.client != 0 && last.client != number + 1 && at_ms - last.at_ms < kOfferApartMs) {
        ++counts_.offered_to_two;
    }
    last = {number + 1, at_ms};
    if (client.stage != Stage::AwaitsOffer) {
        ++(incoming.address == client.address ? counts_.second_offers_same
                                              : counts_.second_offers_other);
        return;
    }
    keep(offer_times_, now_ - client.sent);
    client.address = incoming.address;
    client.server_identifier = incoming.server_identifier;
    client.server = static_cast<std::uint8_t>(server);
    if (options_.mode == Mode::Discover) {
        end(client, Stage::Done);
    } else {
        enter(Stage::AwaitsAck, number, now_);
    }
}

void LoadRun::took_ack(std::uint32_t number, const Incoming& incoming) {
    Client& client = clients_[number];
    if (incoming.address != client.address) ++counts_.ack_other_address;
    if (client.stage != Stage::AwaitsAck) {
        ++(client.stage == Stage::Done ? counts_.second_acks : counts_.orphans);
        return;
    }
    keep(ack_times_, now_ - client.sent);
    client.address = incoming.address;
    end(client, Stage::Done);
    if (!client.holds) hold(number);
    if (options_.mode == Mode::Churn) release_one(number);
}

void LoadRun::took_nak(std::uint32_t number) {
    Client& client = clients_[number];
    if (client.stage != Stage::AwaitsAck) return;
    // RFC 2131 §3.1: after a NAK "the client restarts the configuration process".
    if (options_.mode == Mode::Storm) return begin(number, now_);
    // If several servers were asked, another one may still send an ACK.
    if (socket_.servers() == 1 || !options_.request_to_all) end(client, Stage::Failed);
}

void LoadRun::hold(std::uint32_t number) {
    Client& client = clients_[number];
    std::uint32_t& holder = holder_[client.address & kBlockMask];
    if (holder != 0 && holder != number + 1) ++counts_.acked_to_two;
    holder = number + 1;
    client.holds = true;
    holders_.push_back(number);
}

void LoadRun::end(Client& client, Stage stage) {
    client.stage = stage;
    --outstanding_;
    if (stage != Stage::Done) return;
    ++counts_.done;
    if (now_ >= until_) return;
    ++counts_.done_in_time;
    last_done_ = now_;
    ++done_by_second_[(now_ - begun_) / kSecond];
}

void LoadRun::expire(std::uint64_t now) {
    const std::uint64_t patience = options_.timeout_ms * kMillisecond;
    while (!pending_.empty()) {
        const Pending first = pending_.front();
        Client& client = clients_[first.client];
        const bool open = client.generation == first.generation &&
                          (client.stage == Stage::AwaitsOffer || client.stage == Stage::AwaitsAck);
        if (open && now - first.since < patience) break;
        pending_.pop_front();
        if (!open) continue;
        ++(client.stage == Stage::AwaitsOffer ? counts_.offers_missed : counts_.acks_missed);
        if (client.tries < options_.tries && now < until_) {
            begin(first.client, now);
        } else {
            end(client, Stage::Failed);
        }
    }
}

}  // namespace leasehold::load
