#pragma once
// A lease's user_context is a JSON map that tools write. The server keeps what relays said in it,
// as Kea does: {"ISC": {"relay-agent-info": …}} in DHCPv4, {"ISC": {"relay-info": …}} in DHCPv6.
// The values of binding-variables stand beside that: {"ISC": {"binding-variables": {…}}}. So does
// the session of RADIUS accounting: {"ISC": {"radius": {"session-id": TEXT, "class": HEX}}}.

#include <map>
#include <optional>
#include <string>

#include "base/bytes.h"

namespace leasehold {

/// `context` with the relay information of `relayed` in place of its own. `relayed` has nothing
/// but such information; if it is empty, the information is removed. A context that needs no
/// change, is no JSON map, or is nested more than 200 deep is returned as it is.
std::string with_relay_information(const std::string& context, const std::string& relayed);

/// The bytes of each variable, by its name.
using BindingValues = std::map<std::string, std::string>;

/// `context` with these variables in place of its own, under the same conditions. A value that is
/// not UTF-8 is stored with one character for each byte, from U+0000 to U+00FF.
std::string with_binding_values(const std::string& context, const BindingValues& values);

struct AccountingSession {
    std::string id;   ///< Acct-Session-Id
    Bytes echo = {};  ///< the attribute Class of the Access-Accept; empty if there was none
    bool operator==(const AccountingSession&) const = default;
};

/// `context` with this session in place of its own, or without any, under the same conditions.
std::string with_session(const std::string& context,
                         const std::optional<AccountingSession>& session);
/// Nothing if the context has no session that fits into RADIUS attributes.
std::optional<AccountingSession> session_in(const std::string& context);

}  // namespace leasehold
