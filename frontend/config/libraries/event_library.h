#pragma once
// The entry of run_script or legal_log in hooks-libraries. Earlier releases accepted both libraries
// and ignored them, and such configurations must still load. So a mistake that those releases let
// pass is a warning here, and not an error.

#include <initializer_list>
#include <set>
#include <string>
#include <string_view>

#include "config/document/section.h"
#include "config/load.h"
#include "domain/config.h"
#include "domain/events/subscriber_settings.h"

namespace leasehold {

class EventLibrary {
  public:
    /// Checks the parameters. `hook` and `context` must outlive this.
    EventLibrary(const Section& hook, bool json, const LoadContext& context);
    EventLibrary(const EventLibrary&) = delete;

    const LoadContext& context() const { return context_; }
    /// The parameters without those whose values are wrong.
    const Section& parameters() const { return parameters_; }
    bool is_wrong(const std::string& key) const { return wrong_.contains(key); }
    void warn(std::string_view key, const std::string& message) const;

    /// Declares parameters that take effect.
    void uses(std::initializer_list<std::string_view> keys) { used_.insert(keys); }
    /// Notes the known parameters that uses() has not named. `kind` is such as "run_script".
    void note_unused(const std::string& kind) const;

    /// The full name of the program under `key`, with a warning if it is missing. Empty: none.
    std::string program(std::string_view key) const;
    /// Reads delivery, max-backlog and max-backlog-age over the defaults in `settings`.
    void read_delivery(SubscriberSettings& settings);
    /// For SubscriberSettings::written.
    std::string written() const;

  private:
    const LoadContext& context_;
    ConfigNode node_;
    Section parameters_;
    std::set<std::string> wrong_;
    std::set<std::string_view> used_{"comment", "user-context"};
};

SubscriberSettings read_run_script(EventLibrary& library);
SubscriberSettings read_legal_log(EventLibrary& library, const Section& dhcp, const Config& config);

}  // namespace leasehold
