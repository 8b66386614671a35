#!/usr/bin/env bash
# make.sh SUITE DIR PACKAGE...: creates a Debian root file system with these packages in DIR,
# unless it exists. bookworm has ffmpeg 5.1, trixie 7.1, sid the newest. The packages are
# unpacked but not configured. Run programs in it with chroot, bubblewrap or unshare.
set -euo pipefail

if [ $# -lt 3 ]; then
	echo "usage: $0 SUITE DIR PACKAGE..., for example: $0 sid test/artifacts/root/sid ffmpeg" >&2
	exit 2
fi
suite=$1 dir=$2
shift 2
wanted="$suite $*"
if [ "$(cat "$dir/.packages" 2>/dev/null)" = "$wanted" ]; then
	exit 0
fi
command -v mmdebstrap >/dev/null || "$(dirname "$0")/../../../deploy/apt/install.sh" mmdebstrap
echo "making a root file system of Debian $suite in $dir" >&2
rm -rf "$dir" "$dir.tmp"
mkdir -p "$(dirname "$dir")"
# Mirrors may have an outdated sid.
packages=$(IFS=,; echo "$*")
merged=()
if [ "$suite" = bookworm ]; then # later releases have /bin and /lib as links to /usr in a package
	merged=(--hook-dir=/usr/share/mmdebstrap/hooks/merged-usr)
fi
mmdebstrap --quiet --variant=extract "${merged[@]}" --aptopt='Acquire::Check-Valid-Until "false"' \
	--include="bash,coreutils,libc-bin,util-linux,$packages" "$suite" "$dir.tmp" http://deb.debian.org/debian
# Package scripts did not run, so find the libraries that they would have linked.
printf '/usr/lib/x86_64-linux-gnu/%s\n' blas lapack >"$dir.tmp/etc/ld.so.conf.d/alternatives.conf"
chroot "$dir.tmp" /usr/sbin/ldconfig
echo "$wanted" >"$dir.tmp/.packages"
mv "$dir.tmp" "$dir"
