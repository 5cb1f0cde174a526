#!/usr/bin/env bash
# fresh_machine.sh RELEASE COMMAND: runs a shell command in a fresh clone of HEAD, on a bare Debian of that release.
#
#   tests/debian/fresh_machine.sh trixie './dev demo && ./dev test'
#
# Needs root. FOLDER=… keeps the machine there for another run, with its packages and its compiler cache.
set -euo pipefail
(($# == 2)) || { echo "fresh_machine.sh: expected a release and a command, such as: trixie './dev demo'" >&2; exit 2; }
release=$1 command=$2
if [[ -n ${FOLDER-} ]]; then
    machine=$(readlink -m "$FOLDER")
else
    machine=$(mktemp -d /var/tmp/leasehold-machine.XXXXXX)
    trap 'rm -rf --one-file-system "$machine"' EXIT
    chmod 755 "$machine"
fi
cd "$(dirname "$(readlink -f "$0")")/../.."
tests/debian/make_root.sh "$release" "$machine"
# ./dev needs micromamba for the tools that are too old in Debian.
if micromamba=$(command -v micromamba); then
    install "$micromamba" "$machine/usr/bin/"
    cp /etc/ssl/certs/ca-certificates.crt "$machine/etc/micromamba-authorities.crt"
    echo "ssl_verify: /etc/micromamba-authorities.crt" >"$machine/root/.mambarc"
fi
rm -rf "$machine/root/leasehold"
git -c safe.directory='*' clone --quiet --no-hardlinks . "$machine/root/leasehold"

# The mounts vanish with their namespace. The folder becomes the real root, since systemd-nspawn refuses a chroot.
enter() {
    mount --bind "$1" "$1"
    cd "$1"
    for folder in proc sys dev; do mount --rbind "/$folder" "$folder"; done
    mount -t tmpfs tmpfs run
    pivot_root . mnt
    cd /root/leasehold
    umount --lazy /mnt
    exec env -i HOME="$(getent passwd root | cut -d: -f6)" PATH=/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 bash -c "$2"
}
start=$SECONDS
unshare --mount bash -ec "$(declare -f enter); enter \"\$@\"" - "$machine" "$command"
echo "fresh_machine.sh: $release: done in $((SECONDS - start)) s"
