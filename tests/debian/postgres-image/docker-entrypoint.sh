#!/bin/bash
# At the first start, makes the database POSTGRES_DB and its superuser. Then runs the server.
set -euo pipefail
if ((EUID == 0)); then
    install --directory --owner=postgres --group=postgres --mode=0700 "$PGDATA"
    install --directory --owner=postgres --group=postgres /run/postgresql
    exec setpriv --reuid=postgres --regid=postgres --init-groups "$0" "$@"
fi
if [[ ! -e $PGDATA/PG_VERSION ]]; then
    printenv POSTGRES_PASSWORD >/run/postgresql/password
    initdb --username="$POSTGRES_USER" --pwfile=/run/postgresql/password --auth-local=trust \
        --auth-host=scram-sha-256 --encoding=UTF8 --no-locale --no-sync
    rm /run/postgresql/password
    echo "host all all all scram-sha-256" >>"$PGDATA/pg_hba.conf"
    echo "CREATE DATABASE $POSTGRES_DB" | postgres --single postgres
fi
exec "$@" -c listen_addresses='*'
