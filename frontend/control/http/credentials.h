#pragma once
// Who may send commands over HTTP: basic authentication (RFC 7617).

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "domain/config.h"

namespace leasehold {

class Credentials {
  public:
    struct User {
        std::string name;
        Role role = Role::Admin;
    };

    /// Without clients everybody is admitted, as a user without a name who has the role
    /// `everybody`.
    explicit Credentials(const std::vector<ControlClient>& clients, Role everybody = Role::Admin);

    /// Nothing: refused. `authorization` is the header's value, "" if there is none. The time that
    /// it takes does not tell how much of a password was right.
    std::optional<User> admit(std::string_view authorization) const;

  private:
    struct Known {
        User user;
        std::string expected;  ///< behind "Basic "
    };
    std::vector<Known> known_;  ///< empty: nobody needs a password
    Role everybody_;
};

}  // namespace leasehold
