#pragma once
// The environment variables of one call of run_script, with the names and formats that Kea's ARM
// gives under "Run Script Support for External Hook Scripts". Pure.

#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "events/kea/exchange_events.h"

namespace leasehold {

class ScriptVariables {
  public:
    /// `query` may be empty. All references must outlive this.
    ScriptVariables(const Config& config, const DecodedMessage& query, const Arrival& arrival)
        : config_(config), query_(query), arrival_(arrival) {}

    /// NUL bytes are left out, because they would end the value.
    ScriptVariables& text(const std::string& name, std::string_view value);
    ScriptVariables& number(const std::string& name, std::int64_t value);
    ScriptVariables& boolean(const std::string& name, bool value);

    /// QUERY4_… or QUERY6_…; nothing if there is no query.
    ScriptVariables& query(unsigned interface_index);
    ScriptVariables& lease(const std::string& prefix, const Lease& lease);
    /// PREFIX_SIZE, and each lease as PREFIX_AT0_…
    ScriptVariables& leases(const std::string& prefix, std::span<const Lease> leases);
    /// The further variables of a renewal: SUBNET4_… and PKT4_…, or PKT6_IA_…
    ScriptVariables& renewal(const Lease& lease);

    /// Entries such as "NAME=value". Afterwards this object is empty again.
    std::vector<std::string> take() { return std::exchange(entries_, {}); }

  private:
    void hardware(const std::string& name, ByteView address, std::optional<std::uint16_t> type);
    void option(const std::string& name, const std::optional<Bytes>& data);
    void query4(const Packet4& packet);
    void query6(const Packet6& packet);

    const Config& config_;
    const DecodedMessage& query_;
    const Arrival& arrival_;
    std::vector<std::string> entries_;
};

}  // namespace leasehold
