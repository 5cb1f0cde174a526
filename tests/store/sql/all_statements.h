#pragma once
// Every statement about our schema. MySqlLint.NoStatementIsMissingInTheList keeps it complete.

#include "store/access/account_statements.h"
#include "store/access/audit_statements.h"
#include "store/changes/change_statements.h"
#include "store/devices/device_statements.h"
#include "store/dns/dns_statements.h"
#include "store/duties/duty_statements.h"
#include "store/events/event_statements.h"
#include "store/hosts/host_statements.h"
#include "store/lease_table/history_statements.h"
#include "store/lease_table/index_statements.h"
#include "store/lease_table/lease_statements.h"
#include "store/leases/announcement_statements.h"
#include "store/leases/claim_statements.h"
#include "store/open/quiet_statements.h"
#include "store/registry/registry_statements.h"
#include "store/repair/repair_statements.h"
#include "store/reports/report_statements.h"
#include "store/revisions/revision_statements.h"
#include "store/servers/clock_statements.h"
#include "store/slots/slot_statements.h"

namespace leasehold::statements {

inline std::span<const Statement* const> all() {
    // clang-format off
    static constexpr const Statement* kAll[] = {
        &kAccounts, &kAccountsNamed, &kAccountLock, &kAccountAdd, &kAccountDelete,
        &kAccountRoleSet, &kAccountLimitSet, &kAccountPasswordSet, &kSignedOnSessions,
        &kCredentialsValid, &kCredentialsOf, &kCredentialAdd, &kCredentialsUsed,
        &kCredentialsDelete, &kCredentialsWipe, &kCredentialsExpire, &kAllSessionsDelete,
        &kAuditAdd, &kAuditEntries, &kAuditExpired, &kAuditExpire, &kAuditRetention,
        &kAuditRetentionSet,
        &kAuditFloor, &kQuiet, &kDutyHolders,
        &kClockRead, &kClockAlone, &kClockRecord, &kClockConfirm, &kClockPageEnd, &kClockExtend,
        &kClockRawBeat,
        &kDnsAt, &kDnsNamed, &kDnsNewest, &kDnsList, &kDnsPending, &kDnsBacklog, &kDnsPut,
        &kDnsErase, &kDnsRequestAdd, &kDnsRequests, &kDnsRequestDone, &kDutyRead, &kDutyCreate,
        &kDutyTake, &kDutyRelease, &kDutyFence, &kSubscribers, &kSubscribe, &kUnsubscribe,
        &kSubscriberDropped, &kEventsInsert, &kEventAdd, &kEventsRead, &kEventsOldest,
        &kEventsCount, &kEventsErase, &kEventsFloor, &kReservations, &kReservations6, &kReserve,
        &kReservationsNear6,
        &kReserve6, &kHostSearch, &kHostSearch6, &kHostList, &kHostList6, &kHostsOfSubnet,
        &kHostsOfSubnet6, &kHostForget, &kHostForget6, &kReservingSubnets, &kReservingSubnets6,
        &kRecordNew,
        &kRecord, &kRecordChange, &kForgetChanges, &kIndexState, &kIndexChanges, &kIndexRows,
        &kIndexBound, &kIndexTurn, &kIndexRewind, &kIndexWrite, &kIndexDelete, &kCountAdd,
        &kCountErrors, &kFind, &kLookUp, &kAround, &kList, &kSearch, &kChangedSince, &kMove,
        &kReclaimPage, &kPromisedAt,
        &kReclaimMark, &kReclaimDelete, &kReclaimChoose, &kReclaimChosen, &kHeld,
        &kLockLeases, &kLockExpired, &kRestoreEnd, &kAnnounce, &kAnnounced, &kWithdraw, &kClaim,
        &kEndedAround, &kClaimWatched, &kClaimApart, &kClaimAll, &kClaimedAt, &kClaimed, &kRenew,
        &kExtend, &kExtended, &kChange, &kHold, &kLoad, &kSchemaWanted, &kFrontendRead,
        &kFrontendLock, &kFrontendFirst, &kFrontendBeat, &kFrontendForget, &kFrontendLeave,
        &kPoolsClear, &kPoolsWrite, &kPoolsForget, &kGossipKeys, &kMakeGossipKey, &kServerDuids,
        &kAddServerDuid, &kLedger, &kLedgerState, &kMemberAdd, &kMemberDelete, &kMemberBeat,
        &kLedgerBlind, &kLedgerStateBlind, &kMemberBeatBlind, &kFileCountRead,
        &kRecentChangeTimes, &kRecentChangeAdd, &kRecentChangesForget, &kRecentChangeIds,
        &kRecentChanges,
        &kFileCountRaise, &kFileCountKeep, &kClockRestartDoubt,
        &kOrigin, &kRowsDelete, &kRowsInsert, &kNow, &kSamplesAdd, &kSamples, &kSamplesDue,
        &kSamplesForget, &kLeasedSubnets, &kLinesAdd, &kLines, &kLinesBeyond, &kLinesForget,
        &kHistory, &kScan, &kRevisions, &kRevisionInsert, &kObjectsInsert, &kObjectsChanged,
        &kRevisionAfterOldest, &kRevisionDelete, &kObjectsReplaced, &kObjectsDeleted, &kObjectNames,
        &kRevisionsOfObject, &kRevisionSummary,
        &kUseWrite, &kUses, &kUsesForget, &kSlotsAt, &kSlotsIn, &kSlotsPage, &kSlotsTake,
        &kSlotsFree, &kSlotsForget, &kEndedAt,
        &kPlanSearch, &kDevicesUp, &kDevicesDown, &kDevicesSortedUp, &kDevicesSortedDown,
        &kDevicesCount, &kDevicesAt, &kDevicesBetween, &kDevicesWrite, &kDevicesDelete,
        &kDeviceLeases, &kDeviceNews, &kSightingsAdd, &kSightingsDelete, &kDeviceProgress,
        &kDeviceProgressWrite, &kOtherServers, &kOtherServerAdd, &kOtherServerDelete,
        &kOtherServersForget, &kRelaysHeard, &kRelayHeardAdd, &kRelaysForget, &kRelaySubnets,
        &kRelaySubnetAdd, &kRelaySubnetsForget,
        &kHostsLock, &kHostsLock6, &kHostsForget, &kHostsForget6};
    // clang-format on
    return kAll;
}

}  // namespace leasehold::statements
