#include "revisions/plan_edit.h"

namespace leasehold::sim {
namespace {

class FamilyEdit {
  public:
    FamilyEdit(const PlanEdit& edit, Random random, FamilyPlan& plan)
        : edit_(edit), random_(random), plan_(plan) {}

    std::string run() {
        if (edit_.uses_tags && random_.chance(1, 6)) {
            plan_.tag_mark = plan_.tag_mark == 0 ? edit_.number : 0;
            return "options of a tag changed";
        }
        plan_.mark = edit_.number;
        const std::uint64_t kind = random_.below(16);
        if (kind < 2) return change_lifetime();
        if (kind < 5) return resize_pools();
        if (kind < 7) return add_or_delete_subnet();
        if (kind < 10) return move_subnet();
        if (kind < 13) return change_reservation();
        if (kind < 14) return plan_.family == Family::V6 ? change_length() : change_lifetime();
        if (kind < 15) {
            plan_.has_network = false;
            return "shared networks deleted";
        }
        // The rest of a wrong change is valid, and must not take effect either.
        resize_pools();
        plan_.mistake = static_cast<Mistake>(1 + random_.below(3));
        return "mistakes";
    }

  private:
    SubnetPlan& touch(std::uint64_t index) {
        SubnetPlan& subnet = plan_.subnets.at(index);
        subnet.mark = edit_.number;
        return subnet;
    }

    std::string change_lifetime() {
        constexpr std::uint32_t kStep = 12;
        const auto further = static_cast<std::uint32_t>(1 + random_.below(2));
        const std::uint32_t before = plan_.lifetime;
        plan_.lifetime = kStep * (2 + (before / kStep - 2 + further) % 3);
        touch(kHomeSubnet - 1);
        return plan_.lifetime < before ? "lifetimes shortened" : "lifetimes extended";
    }

    std::string resize_pools() {
        const std::uint64_t index = random_.below(kPlannedSubnets);
        SubnetPlan& subnet = touch(plan_.subnets.at(index).exists ? index : kHomeSubnet - 1);
        const unsigned before = subnet.pool_size;
        subnet.pool_size =
            static_cast<unsigned>((before + 1 + random_.below(kLargestPool)) % (kLargestPool + 1));
        return subnet.pool_size < before ? "pools shrunk" : "pools grown";
    }

    std::string add_or_delete_subnet() {
        SubnetPlan& subnet = touch(random_.chance(1, 2) ? 0 : kPlannedSubnets - 1);
        subnet.exists = !subnet.exists;
        subnet.in_network = plan_.has_network;
        return subnet.exists ? "subnets added" : "subnets deleted";
    }

    std::string move_subnet() {
        const std::uint64_t index = random_.below(kPlannedSubnets);
        SubnetPlan& subnet = touch(plan_.subnets.at(index).exists ? index : kHomeSubnet - 1);
        subnet.in_network = !subnet.in_network;
        plan_.has_network = true;
        return subnet.in_network ? "subnets moved into a network"
                                 : "subnets moved out of a network";
    }

    std::string change_reservation() {
        constexpr unsigned kOffsets[] = {10, 11, 200};  // the last is outside the pool
        unsigned& offset = plan_.reserved.at(random_.below(plan_.reserved.size()));
        offset = offset == 0 ? kOffsets[random_.below(std::size(kOffsets))] : 0;
        return offset == 0 ? "reservations deleted" : "reservations added";
    }

    std::string change_length() {
        plan_.delegated_length = plan_.delegated_length == 60 ? 61 : 60;
        for (std::uint64_t i = 0; i < kPlannedSubnets; ++i) touch(i);
        return "delegated-len changed";
    }

    const PlanEdit& edit_;
    Random random_;
    FamilyPlan& plan_;
};

}  // namespace

SitePlan first_plan(Random& random, unsigned first_host6) {
    SitePlan plan{{Family::V4, 0}, {Family::V6, first_host6}};
    for (FamilyPlan* family : {&plan.v4, &plan.v6}) {
        for (std::uint32_t id = 1; id <= kPlannedSubnets; ++id) {
            SubnetPlan& subnet = family->subnets.at(id - 1);
            subnet.exists = id == kHomeSubnet || random.chance(2, 3);
            subnet.pool_size = static_cast<unsigned>(random.below(kLargestPool + 1));
        }
    }
    return plan;
}

std::vector<std::string> apply_edit(const PlanEdit& edit, SitePlan& plan) {
    if (edit.makes_room) {
        for (FamilyPlan* family : {&plan.v4, &plan.v6}) {
            family->subnets.at(kHomeSubnet - 1).pool_size = kLargestPool;
        }
        return {"pools grown after the faults"};
    }
    Random random(edit.seed);
    const std::uint64_t families = random.below(5);  // one edit in five changes both
    std::vector<std::string> done;
    if (families <= 2) done.push_back(FamilyEdit(edit, random.split(), plan.v4).run());
    if (families >= 2) done.push_back(FamilyEdit(edit, random.split(), plan.v6).run());
    return done;
}

}  // namespace leasehold::sim
