#pragma once
// The capabilities of this process (capabilities(7)).

namespace leasehold {

/// Makes the permitted capabilities effective. The program's file can then offer more than a
/// container allows, which would otherwise keep it from starting. Call it before any thread starts.
void use_permitted_capabilities();

/// True with CAP_NET_ADMIN and CAP_NET_RAW.
bool may_change_addresses();

}  // namespace leasehold
