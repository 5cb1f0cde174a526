#pragma once
// The tree of a configuration that has loaded, kept for the commands that show or edit it. It is
// normalised (document/normalise.h) and never changes; a command edits a copy and loads that.

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "codec/family.h"
#include "config/document/tree.h"

namespace leasehold {

/// An index into one section of the tree, so that a command about one subnet or one page of
/// reservations need not walk all of them.
struct WrittenSection {
    struct Subnet {
        const ConfigNode* node = nullptr;
        std::size_t first_reservation = 0, end_reservation = 0;  ///< indexes into `reservations`
    };

    const ConfigNode* node = nullptr;  ///< the map under Dhcp4 or Dhcp6
    /// By id. The id kGlobalReservations stands for the section itself.
    std::map<std::uint32_t, Subnet> subnets;
    /// For each entry of shared-networks, the ids of its subnets, which the tree may lack.
    std::vector<std::vector<std::uint32_t>> network_subnets;
    std::vector<const ConfigNode*> reservations;  ///< in the order of Reservations::written()
};

class WrittenConfig {
  public:
    /// Keeps only Dhcp4, Dhcp6, DhcpDdns and Control-agent.
    explicit WrittenConfig(ConfigTree tree, std::vector<std::string> dns_files = {});
    // The index points into the tree.
    WrittenConfig(const WrittenConfig&) = delete;
    WrittenConfig& operator=(const WrittenConfig&) = delete;

    const ConfigTree& tree() const { return tree_; }
    const ConfigNode& root() const { return tree_.root; }
    /// The family must be one that the configuration serves.
    const WrittenSection& section(Family family) const { return sections_.at(family); }
    /// The file of dhcp-ddns/config-file, and the files that it includes or names. Their content is
    /// not in the tree.
    const std::vector<std::string>& dns_files() const { return dns_files_; }

  private:
    ConfigTree tree_;
    std::vector<std::string> dns_files_;
    std::map<Family, WrittenSection> sections_;
};

}  // namespace leasehold
