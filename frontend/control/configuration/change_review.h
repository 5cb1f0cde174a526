#pragma once
// The review of a command that changes the configuration (store/revisions/address_review.h), its
// confirmation, and its part of the answer. It runs on the config thread, and waits for the store
// thread for a limited time.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "control/arguments.h"
#include "control/command.h"
#include "store/revisions/address_review.h"

namespace leasehold {

inline constexpr char kProtectLeases[] = "protect-leases";

/// What the argument `protect-leases` asks for.
enum class LeaseProtection : std::uint8_t {
    Default,    ///< a change that needs a confirmation is refused, and its dry run says so
    Strict,     ///< true: its dry run fails too
    Confirmed,  ///< false
};
LeaseProtection lease_protection_in(Arguments& arguments);

struct ReviewFindings {
    AddressReview review = {};
    bool has_hidden_leases = false;
    bool needs_confirmation = false;

    /// Sets `needs_confirmation`, and fails if the command must not go on. `command` is its name.
    Result<void> decide(std::string_view command, LeaseProtection protection, bool dry_run);
    /// Leaves out the details of leases in subnets that the caller may not use. Call it after
    /// decide().
    void hide_other_subnets(const CommandContext& context);
    /// Adds sentences that begin with "Warning:", and the arguments `lost-leases`, `left-behind`
    /// and `needs-confirmation`. It adds nothing if there are no findings.
    void add_to(CommandAnswer& answer) const;
};

class ChangeReview {
  public:
    ChangeReview(ControlledFrontend& frontend, bool dry_run, LeaseProtection protection,
                 std::string_view command = {})
        : frontend_(frontend), command_(command), dry_run_(dry_run), protection_(protection) {}

    /// Replaces the findings of an earlier call. Fails if the change lacks its confirmation.
    Result<void> check(AddressChanges changes);
    /// The same for a switch that the frontend has just made.
    void check_switch(const Configs& before);
    /// True if a lease, a reservation, a pool's sample or a revision has this id. A new subnet with
    /// it would inherit them.
    bool is_used_subnet_id(Family family, std::uint32_t id);

    /// False if the change may be made first, and reviewed afterwards.
    bool comes_first() const { return dry_run_ || protection_ != LeaseProtection::Confirmed; }
    void hide_other_subnets(const CommandContext& context) {
        findings_.hide_other_subnets(context);
    }
    /// Drops a refusal, because the change has failed for another reason.
    void forget() { has_refused_ = false; }
    /// The answer with the findings, unless it is an error that has another cause.
    CommandAnswer added_to(CommandAnswer answer) const;

  private:
    void find(AddressChanges changes);
    std::set<std::uint32_t> read_used_ids(Family family);

    ControlledFrontend& frontend_;
    const std::string_view command_;
    const bool dry_run_;
    const LeaseProtection protection_;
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
