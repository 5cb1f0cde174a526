#!/bin/bash
# Promotes a replica of MariaDB or MySQL that replicates with GTIDs. The old primary must be off.
#
#     promote-replica.sh CLIENT [OPTION...]       such as: promote-replica.sh mariadb
set -euo pipefail
fail() { echo "promote-replica.sh: $*" >&2; exit 1; }
(($# > 0)) || fail "expected the command of a client, such as: promote-replica.sh mariadb"
client=("$@" --batch)
seconds_max=300

status() { "${client[@]}" --vertical --execute 'SHOW REPLICA STATUS' | sed -n "s/^ *$1: //p"; }
sql() { "${client[@]}" --skip-column-names --execute "$1"; }

# With both threads stopped, MariaDB would discard its relay log as soon as one of them starts.
[[ $(status '[A-Za-z]*_SQL_Running') == Yes ]] ||
    fail "this server applies no relay log: see SHOW REPLICA STATUS. On a replica, run START REPLICA SQL_THREAD first"
version=$(sql 'SELECT VERSION()')
if [[ $version == *MariaDB* ]]; then
    [[ $(status Using_Gtid) == *_Pos ]] || fail "this server is no replica with MASTER_USE_GTID"
    sql 'STOP REPLICA IO_THREAD'
    applied="MASTER_GTID_WAIT('$(status Gtid_IO_Pos)', $seconds_max)"
else
    [[ $(status Auto_Position) == 1 ]] || fail "this server is no replica with SOURCE_AUTO_POSITION"
    sql 'STOP REPLICA IO_THREAD'
    applied="WAIT_FOR_EXECUTED_GTID_SET(RECEIVED_TRANSACTION_SET, $seconds_max)
             FROM performance_schema.replication_connection_status"
fi
[[ $(sql "SELECT $applied") == 0 ]] ||
    fail "the replica has not applied its relay log within $seconds_max s: see SHOW REPLICA STATUS"
sql 'STOP REPLICA; RESET REPLICA ALL; SET GLOBAL read_only = OFF'
echo "This server is the primary now."
