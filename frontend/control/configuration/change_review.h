#pragma once
// What every change of the configuration is checked against: the live leases, and what deleted
// subnets leave behind in the databases. It runs on the config thread, and waits for the store
// thread for a limited time.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "control/command.h"
#include "store/revisions/lease_impact.h"

namespace leasehold {

inline constexpr char kProtectLeases[] = "protect-leases";

/// What the databases still have of a deleted subnet.
struct LeftBehind {
    Family family = Family::V4;
    std::uint32_t subnet_id = 0;
    std::uint64_t leases = 0;        ///< live ones
    std::uint64_t reservations = 0;  ///< in hosts databases
};

struct ReviewFindings {
    LeaseImpact impact = {};
    std::vector<LeftBehind> left_behind = {};
    /// Reservations in hosts databases whose addresses leave their subnets, counted by subnet.
    std::map<ObjectKey, std::uint64_t> stranded = {};
    /// Why the leases or the hosts databases could not be read. Empty if they could.
    std::string leases_error = {}, hosts_error = {};
    bool has_hidden_leases = false;

    /// Fails unless the change is known to take no lease.
    Result<void> protect_leases() const;
    /// Leaves out the details of leases in subnets that the caller may not use. Call it after
    /// protect_leases().
    void hide_other_subnets(const CommandContext& context);
    /// Adds sentences that begin with "Warning:", and the arguments `lost-leases` and
    /// `left-behind`. It adds nothing if there are no findings.
    void add_to(CommandAnswer& answer) const;
};

/// For the store thread.
ReviewFindings review_addresses(const StoreAccess& access, const AddressChanges& changes);

class ChangeReview {
  public:
    ChangeReview(ControlledFrontend& frontend, bool dry_run, bool protects_leases)
        : frontend_(frontend), dry_run_(dry_run), protects_leases_(protects_leases) {}

    /// Replaces the findings of an earlier call. Fails only if the review protects leases.
    Result<void> check(AddressChanges changes);
    /// The same for a switch that the frontend has just made.
    void check_switch(const Configs& before);
    /// True if a lease, a reservation, a pool's sample or a revision has this id. A new subnet with
    /// it would inherit them.
    bool is_used_subnet_id(Family family, std::uint32_t id);

    bool protects_leases() const { return protects_leases_; }
    void hide_other_subnets(const CommandContext& context) {
        findings_.hide_other_subnets(context);
    }
    /// The answer with the findings, unless it is an error that has another cause.
    CommandAnswer added_to(CommandAnswer answer) const;

  private:
    std::set<std::uint32_t> read_used_ids(Family family);

    ControlledFrontend& frontend_;
    const bool dry_run_, protects_leases_;
    ReviewFindings findings_;
    bool has_refused_ = false;
    std::map<Family, std::set<std::uint32_t>> used_ids_;
    std::string ids_error_;
};

inline constexpr std::size_t kMistakesListedMax = 100;

/// Adds the argument `likely-mistakes`, unless there are none.
void add_mistakes(CommandAnswer& answer, std::vector<std::string> mistakes);

/// Appends a sentence to the answer's text.
void add_sentence(CommandAnswer& answer, const std::string& sentence);

}  // namespace leasehold
