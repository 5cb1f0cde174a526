#include "control/access/guess_limiter.h"

#include <algorithm>
#include <set>

namespace leasehold {
namespace {

/// The failure with this number costs 1 s, and each further one twice as much.
constexpr int kSlowedPairFailure = 5, kSlowedUserFailure = 10, kSlowedSourceFailure = 20;
constexpr int kGuessDoublingsMax = 6;
/// From this failure of a user on, all its unfamiliar sources share one guess a second.
constexpr int kCappedUserFailure = 100;
constexpr Duration kFailuresKept = seconds(900);
constexpr std::size_t kGuessesKept = 3;
/// Not for longer, because a hash also fails if memory is short.
constexpr Duration kFailedHashKept = seconds(10);

/// Fewer than one in 1,000 random texts of 24 base64 or 32 hexadecimal digits misses these.
constexpr std::size_t kGeneratedSizeMin = 20, kGeneratedVarietyMin = 8;
/// A few capitalized words and a year have fewer changes. Hexadecimal digits have two classes.
constexpr int kGeneratedChangesMin = 8, kHexadecimalChangesMin = 4;

int character_class(char c) {
    if (c >= 'a' && c <= 'z') return 0;
    if (c >= 'A' && c <= 'Z') return 1;
    return c >= '0' && c <= '9' ? 2 : 3;
}

}  // namespace

bool looks_generated(std::string_view password) {
    if (password.size() < kGeneratedSizeMin || password.contains(' ')) return false;
    int changes = 0;
    for (std::size_t i = 1; i < password.size(); ++i) {
        if (character_class(password[i]) != character_class(password[i - 1])) ++changes;
    }
    const bool is_hexadecimal =
        password.find_first_not_of("0123456789abcdef") == std::string_view::npos;
    return changes >= (is_hexadecimal ? kHexadecimalChangesMin : kGeneratedChangesMin) &&
           std::set(password.begin(), password.end()).size() >= kGeneratedVarietyMin;
}

Guesser GuessLimiter::guesser_at(const std::string& user, const Ip& address) {
    if (familiar_.find({user, address}) != nullptr)
        return {user, address.text(), /*is_familiar=*/true};
    return {user, to_hex(address.bytes().first(address.is_v4() ? 4 : 8))};
}

int GuessLimiter::Tally::add(MonotonicTime now) {
    if (now > last + kFailuresKept) failures = 0;
    last = now;
    return failures = std::min(failures + 1, kCappedUserFailure);
}

Duration GuessLimiter::wait_of(const Guesser& guesser, MonotonicTime now) {
    Duration wait;
    for (Tables* tables : {&real_, &invented_}) {
        const Pair* pair = tables->pairs.find(guesser);
        if (pair != nullptr) wait = std::max(wait, pair->waits_until - now);
        const Tally* user = tables->users.find(guesser.user);
        if (user != nullptr && user->failures >= kCappedUserFailure && !guesser.is_familiar) {
            wait = std::max(wait, user->last + seconds(1) - now);
        }
    }
    return wait;
}

bool GuessLimiter::has_just_failed(const Guesser& guesser, const Bytes& guess, MonotonicTime now) {
    const Pair* pair = real_.pairs.find(guesser);
    return pair != nullptr && std::ranges::any_of(pair->latest, [&](const Guess& earlier) {
               return earlier.digest == guess && now < earlier.at + kFailedHashKept;
           });
}

void GuessLimiter::count_failure(const Guesser& guesser, const Bytes& guess, bool is_real_user,
                                 MonotonicTime now) {
    Tables& tables = is_real_user ? real_ : invented_;
    Pair& pair = tables.pairs[guesser];
    const auto repeated = std::ranges::find(pair.latest, guess, &Guess::digest);
    if (repeated != pair.latest.end()) {
        repeated->at = now;
        return;
    }
    if (pair.latest.size() == kGuessesKept) pair.latest.erase(pair.latest.begin());
    pair.latest.push_back({guess, now});

    int doublings = pair.tally.add(now) - kSlowedPairFailure;
    if (!guesser.is_familiar) {
        doublings = std::max({doublings, tables.users[guesser.user].add(now) - kSlowedUserFailure,
                              sources_[guesser.source].add(now) - kSlowedSourceFailure});
    }
    if (doublings < 0) return;
    pair.waits_until = now + seconds(std::int64_t{1} << std::min(doublings, kGuessDoublingsMax));
}

}  // namespace leasehold
