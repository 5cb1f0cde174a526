#pragma once
// The places where the legal log keeps its entries. A store belongs to its subscriber's thread.

#include <memory>
#include <span>
#include <string>

#include "events/kea/legal_entries.h"
#include "events/receiver.h"
#include "server/observer/observer_log.h"

namespace leasehold {

class LegalStore {
  public:
    virtual ~LegalStore() = default;
    /// As Receiver::deliver(), but Delivery::taken counts entries.
    virtual Delivery write(std::span<const LegalEntry> entries) = 0;
};

// The settings and the log must outlive the store.
std::unique_ptr<LegalStore> make_legal_files(const LegalLogSettings& settings, const Log& log);
std::unique_ptr<LegalStore> make_legal_syslog(const LegalLogSettings& settings);
std::unique_ptr<LegalStore> make_legal_table(const LegalLogSettings& settings,
                                             const std::string& frontend);

}  // namespace leasehold
