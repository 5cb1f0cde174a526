#pragma once
// What the members of the cluster mean to this frontend, for each family that it serves: its
// relationships, and the ClusterView that its packets are answered by. Belongs to the thread that
// gossips; who answers reads the views.

#include <list>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "cluster/relationships.h"
#include "cluster/subnet_lists.h"
#include "cluster/view_watch.h"
#include "server/runtime/shared_value.h"

namespace leasehold {

/// relationships_of() each family that is served; one at least.
using FamilyRelationships = std::map<Family, std::vector<HaRelationship>>;

/// Those of the `frontend` table and this frontend's own, each once. A DUID of the configuration
/// stands first: clients are told that one.
ServerIdentifiers merge_identifiers(const ServerIdentifiers& table, const ServerIdentifiers& own);

class ClusterViews {
  public:
    ClusterViews(const FamilyRelationships& configs, const std::string& self, MonotonicTime now,
                 ClusterHolders& holders);
    /// A new configuration of the same families.
    void replace(const FamilyRelationships& configs, MonotonicTime now);

    // As of Relationships and ViewWatch, for all families.
    void look(std::span<const Member> members, const UnansweredCounts& unanswered, bool settled,
              MonotonicTime now);
    std::vector<HaNews> take_news();
    std::vector<MemberPart> parts() const;
    void note_change();
    bool is_due(std::span<const Member> members);
    void publish(const ServerIdentifiers& identifiers, std::span<const Member> members);

    /// The relays and subnets of the other members, for the next views.
    void cover(const std::shared_ptr<const RelaysByMember>& relays, const SubnetLists& subnets);

    /// Those that commands speak of: of DHCPv4, if that is served.
    Relationships& main() { return parts_.front().relationships; }
    const Relationships& main() const { return parts_.front().relationships; }

  private:
    struct Part {
        Family family{};
        Relationships relationships;
        ViewWatch watch;
        std::shared_ptr<const RelaysByMember> relays_heard = nullptr;
        std::shared_ptr<const SubnetsByMember> subnets_lacking = nullptr;
    };

    std::list<Part> parts_;  ///< ascending by family
    ClusterHolders& holders_;
};

}  // namespace leasehold
