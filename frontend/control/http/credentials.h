#pragma once
// Basic authentication for the HTTP control socket (RFC 7617).

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "domain/settings/control_settings.h"

namespace leasehold {

class Credentials {
  public:
    struct User {
        std::string name;
        Role role = Role::Admin;
    };

    /// If `clients` is empty, every request is admitted as a nameless user with the role
    /// `everybody`.
    explicit Credentials(const std::vector<ControlClient>& clients, Role everybody = Role::Admin);

    /// Returns nothing if the password is wrong or missing. `authorization` is the header's value.
    /// The comparison takes constant time, so it does not reveal how much of a password was right.
    std::optional<User> admit(std::string_view authorization) const;

  private:
    struct Known {
        User user;
        std::string expected;  ///< the header's value after "Basic "
    };
    std::vector<Known> known_;  ///< empty: nobody needs a password
    Role everybody_;
};

}  // namespace leasehold
