#pragma once
// Slows the guessing of passwords. A pair of user and source that has just failed must wait, so a
// stranger elsewhere locks nobody out. The wait grows with the failures of the pair, of the user
// and of the source. Only guesses from very many sources also hold up the user's unfamiliar ones.
// Not thread-safe; the caller supplies the time.

#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/ip.h"
#include "base/time.h"
#include "control/access/recent_map.h"

namespace leasehold {

struct Guesser {
    std::string user;
    std::string source;  ///< an address, a prefix, or the digest of a known browser
    /// The user has got in from this source before, so the failures of others do not count.
    bool is_familiar = false;
    auto operator<=>(const Guesser&) const = default;
};

/// Whether a password looks like a generator's output: at least 20 characters without a blank, in
/// which capitals, small letters, digits and others alternate. Nobody guesses such a password over
/// the network, so it is checked even while its sender must wait.
bool looks_generated(std::string_view password);

class GuessLimiter {
  public:
    /// An unfamiliar IPv6 address counts as its /64, since one host can use all of that.
    Guesser guesser_at(const std::string& user, const Ip& address);
    void count_success(const std::string& user, const Ip& address) {
        familiar_[{user, address}] = true;
    }
    /// How long it takes until the guesser's next password may be checked.
    Duration wait_of(const Guesser& guesser, MonotonicTime now);
    /// Whether the guesser has failed for a user that exists.
    bool has_real_user(const Guesser& guesser) { return real_.pairs.find(guesser) != nullptr; }
    /// Whether this guess has failed in the last seconds, and so need not be hashed again.
    bool has_just_failed(const Guesser& guesser, const Bytes& guess, MonotonicTime now);
    /// `guess` is a digest of the password. Repeating it costs nothing, so a script with an
    /// outdated password does not hold up the other scripts of its host.
    void count_failure(const Guesser& guesser, const Bytes& guess, bool is_real_user,
                       MonotonicTime now);

  private:
    static constexpr std::size_t kCapacity = 4096;

    struct Tally {
        int failures = 0;
        MonotonicTime last;
        /// Counts a failure, and returns the new number.
        int add(MonotonicTime now);
    };
    struct Guess {
        Bytes digest;
        MonotonicTime at;
    };
    struct Pair {
        Tally tally;
        MonotonicTime waits_until;
        std::vector<Guess> latest;
    };
    struct Tables {
        RecentMap<Guesser, Pair> pairs{kCapacity};
        RecentMap<std::string, Tally> users{kCapacity};
    };

    /// Invented names are slowed alike, but cannot push out the counts of real users.
    Tables real_, invented_;
    RecentMap<std::string, Tally> sources_{kCapacity};
    RecentMap<std::pair<std::string, Ip>, bool> familiar_{kCapacity};
};

}  // namespace leasehold
