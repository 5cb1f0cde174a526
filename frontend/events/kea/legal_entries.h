#pragma once
// The entries of the legal log, in the words of Kea's ARM ("Forensic Logging"). Pure.

#include <span>
#include <string>
#include <vector>

#include "domain/events/lease_event.h"
#include "domain/events/legal_log_settings.h"

namespace leasehold {

struct LegalEntry {
    DatabaseTime at;
    std::string address;  ///< or the prefix with its length
    /// At least one, without line feeds. Control characters from clients are escaped, so only a
    /// custom format's own text can begin a further line.
    std::vector<std::string> lines;
};

/// The entries for the events of one exchange or command (first_exchange_size).
std::vector<LegalEntry> legal_entries(std::span<const LeaseEvent> exchange,
                                      const LegalLogSettings& settings, const Config& config);

}  // namespace leasehold
