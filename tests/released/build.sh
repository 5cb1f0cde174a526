#!/usr/bin/env bash
# build.sh COMMIT: unpacks a released commit into build/released/COMMIT, and builds its programs into bin/ there.
# They are not optimised, which takes a third of the time. Needs a clone with the commit's history.
set -euo pipefail
cd "$(dirname "$0")/../.."
commit=${1:?expected a released commit}
tree=$PWD/build/released/$commit
[[ ! -x $tree/bin/leasehold || ! -x $tree/bin/leasehold-admin ]] || exit 0
mkdir -p "$tree"
git archive "$commit" | tar -x -C "$tree"
# The first release compiles only file by file.
unity=ON
grep -q UNITY "$tree/CMakeLists.txt" || unity=OFF
# Releases before 0.4 were written for Debian's own compiler.
[[ -e $tree/packaging/toolchain.cmake ]] || export CXX=/usr/bin/g++
cmake -S "$tree" -B "$tree/build" -G Ninja -DBUILD_TESTING=OFF -DCMAKE_BUILD_TYPE=Debug \
    -DCMAKE_CXX_FLAGS_DEBUG=-O0 -DCMAKE_UNITY_BUILD="$unity" -DCMAKE_RUNTIME_OUTPUT_DIRECTORY="$tree/bin" >/dev/null
cmake --build "$tree/build" --parallel "$(nproc)" --target leasehold leasehold-admin
