#pragma once
// The configuration that `leasehold --database URL` stands for. It has only what a file must have;
// everything else comes from the database.

#include <string>
#include <vector>

#include "codec/family.h"
#include "config/document/tree.h"

namespace leasehold {

/// Messages show this in place of a file's name.
inline constexpr char kBuiltInName[] = "the configuration of --database";

struct BuiltInOptions {
    std::string url;
    std::vector<Family> families = {Family::V4, Family::V6};
    std::vector<std::string> interfaces = {};  ///< empty: all
    std::string socket_type = {};              ///< dhcp-socket-type; empty: its default
    std::string server_tag = {};
};

/// True if one of these interfaces has an IPv6 address, or will in a moment. Empty: any interface.
bool can_serve_dhcp6(const std::vector<std::string>& interfaces);

/// The tree still has to be loaded. An error never repeats the URL, which may hold a password.
Result<ConfigTree> built_in_config(const BuiltInOptions& options);

}  // namespace leasehold
