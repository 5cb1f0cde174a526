#!/usr/bin/env bash
# install_kea.sh RELEASE FOLDER: installs the Kea of a Debian release (trixie, testing, ...) in FOLDER, from the mirror
# that this machine uses. With LEASEHOLD_KEA=FOLDER, the system tests and the benches run it instead of the machine's.
#
# The packages and their libraries are only unpacked, in FOLDER/root. The programs in FOLDER/bin start them with that
# release's loader, so they need no chroot. kea-admin uses this machine's psql and mysql. A folder that is already
# complete is left as it is, and cannot be moved.
set -euo pipefail
fail() { echo "install_kea.sh: $*" >&2; exit 1; }
(($# == 2)) || fail "expected a release and a folder, such as: install_kea.sh testing /var/tmp/kea3"
release=$1 folder=$(readlink -m "$2")
root=$folder/root apt=$folder/apt
# Kea's own scripts do not quote their paths.
[[ $folder =~ ^[[:alnum:]/._+-]+$ ]] || fail "expected a path of letters, digits and / . _ + -, got '$folder'"

mirror() {
    # shellcheck disable=SC2016  # apt expands it
    apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' | sed -n 1p
}

# This machine's apt with lists of its own. It believes that nothing is installed, so it downloads every library.
download() {
    [[ -n $(mirror) ]] || fail "apt knows no Debian mirror: run apt-get update"
    mkdir -p "$apt/lists/partial" "$apt/archives/partial" "$apt/empty"
    : >"$apt/status"
    echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $(mirror) $release main" >"$apt/sources.list"
    cat >"$apt/apt.conf" <<SETTINGS
#clear APT::Update;
#clear APT::Default-Release;
Dir { State "$apt"; State::status "$apt/status"; Cache "$apt"; };
Dir::Etc { SourceList "$apt/sources.list"; SourceParts "$apt/empty"; PreferencesParts "$apt/empty"; };
Acquire { Languages "none"; IndexTargets::deb::DEP-11::DefaultEnabled "false"; };
SETTINGS
    local options=(--config-file "$apt/apt.conf" --quiet=2)
    apt-get "${options[@]}" update --error-on=any || fail "could not read the package lists of '$release'"
    apt-get "${options[@]}" install --download-only --no-install-recommends \
        kea-dhcp4-server kea-dhcp6-server kea-dhcp-ddns-server kea-admin kea-ctrl-agent
}

unpack() {
    local package
    mkdir -p "$root/usr/lib"
    ln -s usr/lib "$root/lib"  # older releases have libraries in both
    for package in "$apt"/archives/{kea-,python3-kea-,lib,zlib}*.deb; do
        dpkg-deb --fsys-tarfile "$package" | tar --extract --keep-directory-symlink --directory "$root"
    done
}

write_programs() {
    local hooks libraries loader program
    hooks=$(echo "$root"/usr/lib/*/kea/hooks)
    libraries=${hooks%/kea/hooks}
    loader=$(echo "$libraries"/ld-linux*.so.*)
    ln -s "$hooks" "$folder/hooks"
    mkdir "$folder/bin"
    for program in kea-dhcp4 kea-dhcp6 kea-dhcp-ddns kea-lfc perfdhcp; do
        cat >"$folder/bin/$program" <<PROGRAM
#!/bin/sh
export KEA_HOOKS_PATH=$hooks KEA_LFC_EXECUTABLE=$folder/bin/kea-lfc
exec $loader --argv0 $program --library-path $libraries:$hooks $root/usr/sbin/$program "\$@"
PROGRAM
    done
    # The scripts name the folders that they were built for.
    sed --in-place -E "s|^prefix=\"?/usr\"?$|prefix=$root/usr|; s|([\" =])/usr/share/kea|\1$root/usr/share/kea|g" \
        "$root/usr/sbin/kea-admin" "$root"/usr/share/kea/scripts/{.,mysql,pgsql}/*.sh
    sed "s|KEA_LFC=.*/sbin/kea-lfc.*|KEA_LFC=$folder/bin/kea-lfc|" "$root/usr/sbin/kea-admin" >"$folder/bin/kea-admin"
    sed "s|'/usr/lib/python3|'$root/usr/lib/python3|" "$root/usr/sbin/kea-shell" >"$folder/bin/kea-shell"
    chmod 755 "$folder"/bin/*
}

if [[ ! -e $folder/.complete ]]; then
    # Remove only what an interrupted run of this script has left.
    [[ -e $folder/.begun || -z $(ls -A "$folder" 2>/dev/null) ]] || fail "$folder is not empty: name a new folder"
    rm -rf "$root" "$apt" "${folder:?}/bin" "$folder/hooks"
    mkdir -p "$folder"
    echo "$release" >"$folder/.begun"
    download
    unpack
    write_programs
    "$folder/bin/kea-dhcp4" -v >/dev/null || fail "the Kea of '$release' does not run on this machine"
    rm -r "$apt"
    mv "$folder/.begun" "$folder/.complete"
fi
[[ $(<"$folder/.complete") == "$release" ]] || fail "$folder holds the Kea of $(<"$folder/.complete"): name another folder"
echo "Kea $("$folder/bin/kea-dhcp4" -v) is in $folder"
