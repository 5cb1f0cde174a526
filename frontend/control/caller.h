#pragma once
// Who sends a command, and what he may do and see.

#include <string>
#include <string_view>
#include <vector>

#include "control/envelope.h"
#include "domain/config.h"

namespace leasehold {

/// The commands that an endpoint takes; empty: all.
using AllowedCommands = std::vector<std::string>;

struct Caller {
    std::string name;  ///< for the log: "ops at 192.0.2.7"
    Role role = Role::Admin;
    AllowedCommands allowed = {};
};

/// Puts "*****" in place of every password, secret and key, as Kea does in its logs.
Json without_secrets(Json json);
/// For the log, where a command may have "pasword". It hides "street" too, which is as near.
Json without_likely_secrets(Json json);
/// Would the stars become a password?
bool has_hidden_secrets(const Json& json);

}  // namespace leasehold
