#pragma once
// One HTTP request's attempt to get in, and its result. Plain values.

#include <memory>
#include <optional>
#include <string>

#include "control/audit_sink.h"
#include "control/caller.h"
#include "domain/settings/control_settings.h"

namespace leasehold {

struct HashJob;
struct IssuedCookies;
struct SignOnJob;

/// How long a browser stays known after its first log-in.
inline constexpr Duration kBrowserKnownFor = seconds(365L * 86'400);

/// How long a password waits for its turn after wrong ones. The page gives a log-in 15 s.
inline constexpr Duration kPasswordQueuedMax = seconds(8);

/// How long a user may take at the provider of single sign-on.
inline constexpr Duration kSignOnLasts = seconds(900);

enum class AccessPurpose : std::uint8_t { Request, LogIn, LogOut, BeginSignOn, EndSignOn };
constexpr bool is_sign_on(AccessPurpose purpose) {
    return purpose == AccessPurpose::BeginSignOn || purpose == AccessPurpose::EndSignOn;
}

struct AccessVerdict {
    /// After a denial it has the user only if that exists, because people type passwords there too.
    Caller caller;
    std::optional<Denial> denial = std::nullopt;
    Duration retry_after = {};
    /// The secrets of the cookies that a log-in sets. A known browser keeps its own.
    std::string session = {}, browser = {};
    bool is_only_here = false;  ///< the session is not in the database
    std::string detail = {};    ///< replaces the usual text of the denial
    /// The secret of the cookie that begins a sign-on, and where the browser goes next.
    std::string sign_on = {}, provider_url = {};
    std::string audit_arguments = {};
};

struct AccessAttempt {
    const ControlSocketConfig* socket = nullptr;  ///< outlives the attempt
    AccessPurpose purpose = AccessPurpose::Request;
    Ip address = {};
    std::string certificate = {};            ///< the subject of a verified client certificate
    std::string authorization = {};          ///< the header's value
    std::string session = {}, browser = {};  ///< the cookies
    bool is_from_page = false;
    MonotonicTime began = {};
    /// For single sign-on: its cookie, the page's origin, and the query from the provider.
    std::string sign_on = {}, origin = {}, query = {};

    // The Gatekeeper's progress.
    Duration queued_for = {};     ///< the wait for its turn, by which `began` has been moved on
    bool is_out_of_turn = false;  ///< its password is checked although its sender must wait
    std::shared_ptr<HashJob> hash_job = nullptr;
    std::shared_ptr<SignOnJob> sign_on_job = nullptr;
    std::shared_ptr<const IssuedCookies> issued = nullptr;
    std::optional<AccessVerdict> verdict = std::nullopt;  ///< waits for a write or a delay
};

}  // namespace leasehold
