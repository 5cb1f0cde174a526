#!/bin/sh
# Runs a compiler command. If LEASEHOLD_UNOPTIMISED names a file, compiles without optimisation, which takes a third of
# the time, and adds the object to that file. `./dev` deletes the listed objects before the next normal build.
[ -n "${LEASEHOLD_UNOPTIMISED-}" ] || exec "$@"
previous="" object="" level=-O0
for word; do
    [ "$previous" != -o ] || object=$word
    case $word in -O*) level=$word ;; esac
    previous=$word
done
[ "$level" != -O0 ] || exec "$@"
echo "$object" >>"$LEASEHOLD_UNOPTIMISED"
exec "$@" -O0 -U_FORTIFY_SOURCE
