#pragma once
// Derives from the cluster's members, for each served family, the relationships and the ClusterView
// that decides which packets this frontend answers. Only the gossip thread uses it; other threads
// read the published views.

#include <functional>
#include <list>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "cluster/cluster_status.h"
#include "cluster/relationships.h"
#include "cluster/subnet_lists.h"
#include "cluster/view_watch.h"
#include "server/runtime/shared_value.h"

namespace leasehold {

/// The result of relationships_of() for each served family. Never empty.
using FamilyRelationships = std::map<Family, std::vector<HaRelationship>>;

/// Merges the identifiers from the `frontend` table with this frontend's own, without duplicates. A
/// configured DUID comes first, because the first one is sent to clients.
ServerIdentifiers merge_identifiers(const ServerIdentifiers& table, const ServerIdentifiers& own);

class ClusterViews {
  public:
    ClusterViews(const FamilyRelationships& configs, const std::string& self, MonotonicTime now,
                 ClusterHolders& holders);
    /// Applies a new configuration, which has the same families.
    void replace(const FamilyRelationships& configs, MonotonicTime now);
    /// Relationships::set_tag() for each family. A family that `tags` lacks has no tag.
    void set_tags(const std::map<Family, std::string>& tags);

    /// Relationships::set_disabled() for each family.
    void set_disabled(const std::function<bool(Family)>& is_disabled);

    // These call the functions of Relationships and ViewWatch for every family.
    void look(std::span<const Member> members, const UnansweredCounts& unanswered, bool settled,
              MonotonicTime now);
    std::vector<HaNews> take_news();
    std::vector<MemberPart> parts() const;
    void note_change();
    bool is_due(std::span<const Member> members);
    void publish(const ServerIdentifiers& identifiers, std::span<const Member> members);

    /// Records the relays and subnets of the other members, for the next views.
    void cover(const std::shared_ptr<const RelaysByMember>& relays, const SubnetLists& subnets);

    /// The relationships of a served family.
    Relationships& of(Family family);
    /// The cluster, with the relationships of a served family first.
    ClusterStatus status(Family family, const Membership& membership,
                         const UnansweredCounts& unanswered, const MembershipOptions& timing,
                         MonotonicTime now);

  private:
    struct Part {
        Family family{};
        Relationships relationships;
        ViewWatch watch;
        std::shared_ptr<const RelaysByMember> relays_heard = nullptr;
        std::shared_ptr<const SubnetsByMember> subnets_lacking = nullptr;
    };

    std::list<Part> parts_;  ///< ascending by family
    std::string self_;
    ClusterHolders& holders_;
};

}  // namespace leasehold
