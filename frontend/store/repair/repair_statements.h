#pragma once
// The statements of the repair after a failover (repair_tables.h). SQLite has no failovers, and
// runs them only in tests.

#include "store/repair/ledger.h"
#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kRunning = number("running", RepairStatus::Running);
/// Semi-synchronous replication does not count: after a timeout it goes on without its replica.
inline constexpr Fragment kSynchronous = {
    "synchronous",
    R"((current_setting('synchronous_standby_names') <> '' AND
        current_setting('synchronous_commit') NOT IN ('local', 'off'))::integer)",
    "0"};
inline constexpr Fragment kRepairFragments[] = {
    // The name of a WAL file begins with the timeline, which every promotion changes. A standby has
    // no such name, and yields 0.
    {"server",
     R"(CASE WHEN pg_is_in_recovery() THEN 0
        ELSE ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::bigint END)",
     "1",
     "CAST(@@GLOBAL.server_id AS SIGNED)"},
    kRunning, kSynchronous};

inline constexpr Statement kLedger = {
    {"ledger", kReads, "", kRepairFragments},
    R"(SELECT @now AS now, @server AS answering, @synchronous AS waits, s.version, s.began_at,
              s.epoch, s.server, s.failovers, s.noticed_at, s.barrier_ended, s.lost_writes,
              s.repaired_by, s.restored, s.conflicts, s.missing, s.missing_at, s.pruned_until,
              m.instance, m.name, m.status, m.epoch, m.beats, m.written, m.seen_at, m.synchronous
       FROM failover_state s LEFT JOIN failover_member m ON m.instance > 0 WHERE s.id = 1)"};

inline constexpr Statement kLedgerState = {
    {"ledger_state", kWrites, "seen_version seen_epoch seen_server epoch server failovers "
     "noticed_at barrier_ended lost_writes repaired_by restored conflicts missing missing_at "
     "pruned_until", kRepairFragments},
    R"(UPDATE failover_state SET version = version + 1, epoch = $epoch, server = $server,
       failovers = $failovers, noticed_at = $noticed_at, barrier_ended = $barrier_ended,
       lost_writes = $lost_writes, repaired_by = $repaired_by, restored = $restored,
       conflicts = $conflicts, missing = $missing, missing_at = $missing_at,
       pruned_until = $pruned_until
       WHERE id = 1 AND version = $seen_version AND epoch = $seen_epoch
       AND @server = $seen_server)"};

inline constexpr Statement kMemberAdd = {
    {"member_add", kWrites, "instance name status epoch beats written seen_at synchronous"},
    R"(INSERT INTO failover_member (instance, name, status, epoch, beats, written, seen_at,
                                    synchronous) VALUES ($instance..synchronous))"};

inline constexpr Statement kMemberDelete = {
    {"member_delete", kWrites, "instance beats"},
    R"(DELETE FROM failover_member WHERE instance = $instance AND beats = $beats)"};

inline constexpr Statement kMemberBeat = {
    {"member_beat", kWrites, "instance epoch server beats status written seen_at "
     "synchronous", kRepairFragments},
    R"(UPDATE failover_member SET beats = $beats, status = $status, written = $written,
       seen_at = $seen_at, synchronous = $synchronous
       WHERE instance = $instance AND epoch = $epoch AND status = @running AND beats + 1 = $beats
       AND @server = $server)"};

/// The same statements for a server that does not tell its timeline. They use the stored `server`.
inline constexpr Fragment kBlindFragments[] = {{"server", "server"}, kSynchronous};
inline constexpr Statement kLedgerBlind = {
    {"ledger_blind", kReads, "", kBlindFragments}, kLedger.postgres};
inline constexpr Statement kLedgerStateBlind = {
    {"ledger_state_blind", kWrites, kLedgerState.parameters, kBlindFragments},
    kLedgerState.postgres};
inline constexpr Fragment kBlindBeatFragments[] = {
    {"server", "(SELECT server FROM failover_state WHERE id = 1)"}, kRunning};
inline constexpr Statement kMemberBeatBlind = {
    {"member_beat_blind", kWrites, kMemberBeat.parameters, kBlindBeatFragments},
    kMemberBeat.postgres};

/// For after-restore.
inline constexpr Statement kLedgerReset = {
    {"ledger_reset", kWrites},
    R"(UPDATE failover_state SET version = version + 1, began_at = @now, epoch = 0, server = 0,
       failovers = 0, noticed_at = 0, barrier_ended = 0, lost_writes = 0, repaired_by = 0,
       restored = 0, conflicts = 0, missing = '', missing_at = 0, pruned_until = 0 WHERE id = 1)"};

inline constexpr Statement kMembersClear = {
    {"members_clear", kWrites},
    R"(DELETE FROM failover_member WHERE instance > 0)"};

inline constexpr Statement kOrigin = {
    {"config_origin", kReads, "", kRepairFragments},
    R"(SELECT @server AS answering, began_at FROM failover_state WHERE id = 1)"};

inline constexpr Statement kRowsDelete = {
    {"rows_delete", kWrites, "addresses:bytea[]"},
    R"(DELETE FROM lease WHERE address IN ($addresses*))",
    kAsAbove,
    R"(DELETE l FROM lease l FORCE INDEX (PRIMARY) WHERE address IN ($addresses*))"};

inline constexpr Statement kRowsInsert = {
    {"rows_insert", kWrites, "@claim expires_at:bigint[] changed_at:bigint[]"},
    R"(INSERT INTO lease (@all) SELECT * FROM unnest($address..changed_at))",
    R"(INSERT INTO lease (@all) VALUES
       {($address..changed_at)})"};

// clang-format on
}  // namespace leasehold::statements
