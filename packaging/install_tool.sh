#!/usr/bin/env bash
# install_tool.sh MICROMAMBA FOLDER TOOL=VERSION: installs gcc, cmake or nodejs from conda-forge, with its commands in
# FOLDER/bin. `./dev setup` calls it as root where the system's version is too old.
set -euo pipefail
(($# == 3)) || { echo "install_tool.sh: expected MICROMAMBA FOLDER TOOL=VERSION" >&2; exit 2; }
micromamba=$1 folder=$2 tool=${3%=*} version=${3#*=}
# Each tool has its own prefix, so that the linker does not find the libraries that came with another.
prefix=$folder/$tool
umask 022

# An installation replaces files in the folder, so it must hold nobody else's.
if [[ ! -e $folder/.leasehold-toolchain && -n $(ls -A "$folder" 2>/dev/null) ]]; then
    echo "install_tool.sh: $folder holds other files: name a new or empty folder in LEASEHOLD_TOOLCHAIN" >&2
    exit 1
fi
mkdir -p "$folder"
touch "$folder/.leasehold-toolchain"

install() {
    rm -rf "$prefix"
    "$micromamba" create --quiet --yes --root-prefix "$folder/mamba" --prefix "$prefix" \
        --channel conda-forge --override-channels "$1=$version"
    rm -rf "$folder/mamba"
    mkdir -p "$folder/bin"
}

link_commands() {
    local name
    for name; do ln -sf "$prefix/bin/$name" "$folder/bin/"; done
}

case $tool in
    gcc)
        platform=$(uname -m)
        install "gxx_impl_linux-${platform/x86_64/64}"
        # The programs use the system's headers and libraries, and must not search the prefix once they are installed.
        sed -i 's/%{!static:-rpath [^}]*}//' "$prefix"/lib/gcc/*/*/specs
        for name in c++ g++; do
            printf '#!/bin/sh\nexec "%s" --sysroot=/ "$@"\n' "$prefix/bin/$platform-conda-linux-gnu-g++" >"$folder/bin/$name"
            chmod 755 "$folder/bin/$name"
        done
        ;;
    cmake) install cmake; link_commands cmake ctest ;;
    nodejs) install nodejs; link_commands node npm npx ;;
    *) echo "install_tool.sh: expected gcc, cmake or nodejs, not '$tool'" >&2; exit 2 ;;
esac
