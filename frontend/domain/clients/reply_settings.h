#pragma once
// The settings for a reply to one client: its options (option_layers.h), and the fields that name a
// boot server. For the fields, as in Kea, the reservation takes precedence over the classes, and
// those over everything else.

#include "domain/option_layers.h"

namespace leasehold {

class ReplySettings {
  public:
    /// The request must outlive this.
    ReplySettings(const Request& request, const PoolPlace& place);

    /// Points into this.
    OptionLayers layers() const { return {request_, place_, classes_, of_classes_, of_hook_}; }
    const Ip& next_server() const { return *next_server_; }
    const std::string& server_hostname() const { return *server_hostname_; }
    const std::string& boot_file_name() const { return *boot_file_name_; }

  private:
    template <class Scope>
    void read_fields(const Scope& of);

    const Request& request_;
    PoolPlace place_;
    ClassSet classes_;
    std::vector<const OptionSet*> of_classes_;
    const OptionSet* of_hook_ = nullptr;
    const Ip* next_server_;
    const std::string* server_hostname_;
    const std::string* boot_file_name_;
    bool server_said_ = false, hostname_said_ = false, file_said_ = false;
};

}  // namespace leasehold
