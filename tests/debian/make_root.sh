#!/usr/bin/env bash
# make_root.sh RELEASE FOLDER: installs a bare Debian (bookworm, trixie, testing, ...) in FOLDER, from the mirror that
# this machine uses. A folder that is already complete is left as it is. Needs root and debootstrap.
set -euo pipefail
fail() { echo "make_root.sh: $*" >&2; exit 1; }
(($# == 2)) || fail "expected a release and a folder, such as: make_root.sh trixie /var/tmp/trixie"
release=$1 root=$(readlink -m "$2")
[[ ! -e $root/.complete ]] || exit 0
((EUID == 0)) || fail "needs root: run it with sudo"
command -v debootstrap >/dev/null || fail "debootstrap is missing: run ./dev setup"

mirror() {
    # shellcheck disable=SC2016  # apt expands it
    apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' | sed -n 1p
}
[[ -n $(mirror) ]] || apt-get update --quiet=2
[[ -n $(mirror) ]] || fail "apt knows no Debian mirror: add one to this machine's sources"

# debootstrap cannot continue an interrupted installation.
[[ ! -e $root/.begun ]] || rm -rf --one-file-system "$root"
mkdir -p "$root"
[[ -z $(ls -A "$root") ]] || fail "$root holds other files: name a new or empty folder"
touch "$root/.begun"

# debootstrap does not know releases that are newer than itself by name, but all use the script of sid. It mounts /proc
# in the folder; a namespace makes sure that this mount ends with it.
unshare --mount debootstrap --variant=minbase "$release" "$root" "$(mirror)" /usr/share/debootstrap/scripts/sid \
    >"$root.log" 2>&1 || {
    tail -n 20 "$root.log" >&2
    fail "debootstrap could not install $release (its whole output: $root.log)"
}
rm "$root.log" "$root"/var/cache/apt/archives/*.deb

# Reach the mirror as this machine does: names, proxies and other settings of downloads.
cp /etc/hosts /etc/resolv.conf "$root/etc/"
apt-config dump | grep -E '^Acquire::(https?::|Check-|Retries|Languages)' >"$root/etc/apt/apt.conf.d/90host" || true
# The same for npm: its registry, and the authorities that it trusts there.
if command -v npm >/dev/null; then
    echo "registry=$(npm config get registry)" >"$root/root/.npmrc"
    authorities=$(npm config get cafile)
    if [[ -f $authorities ]]; then
        cp "$authorities" "$root/etc/npm-authorities.crt"
        echo "cafile=/etc/npm-authorities.crt" >>"$root/root/.npmrc"
    fi
fi
# The folder is scratch, so dpkg need not wait for the disk.
echo force-unsafe-io >"$root/etc/dpkg/dpkg.cfg.d/scratch"
chroot "$root" apt-get update --quiet=2
touch "$root/.complete"
