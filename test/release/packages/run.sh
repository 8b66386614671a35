#!/usr/bin/env bash
# Installs, starts, uses, upgrades and removes the packages and images of this machine's
# architecture. Needs root on Debian. Arguments choose some of: deb rpm tar edge origin.
# REUSE=yes tests the packages of the last run again. BASE=/ uses this machine's own system in
# place of a fresh Debian 12, which takes minutes to make.
set -euo pipefail
cd "$(dirname "$0")/../../.."
[ "$(id -u)" -eq 0 ] || { echo "test-packages: needs root to start a system with systemd" >&2; exit 1; }
tests=${*:-deb rpm tar edge origin}
for t in $tests; do
	[[ " deb rpm tar edge origin " = *" $t "* ]] || { echo "test-packages: no package \"$t\": want deb, rpm, tar, edge or origin" >&2; exit 2; }
done

missing=()
for need in systemd-nspawn:systemd-container mmdebstrap:mmdebstrap skopeo:skopeo ffmpeg:ffmpeg; do
	command -v "${need%:*}" >/dev/null || missing+=("${need#*:}")
done
deploy/apt/install.sh "${missing[@]}"

cache=$PWD/test/artifacts/packages
mkdir -p "$cache"
work=$(mktemp -d)
# shellcheck source=test/release/packages/machine.sh
. test/release/packages/machine.sh
trap 'umount -q "$work/root" 2>/dev/null || true; rm -rf "$work"' EXIT

arch=$(go env GOHOSTARCH)
previous=$(deploy/release.sh version previous)
old=1.0.0 new=1.1.0
if [ -z "${REUSE:-}" ]; then
	rm -rf "$cache/dist"
	build() { # VERSION ONLY
		echo "building $2, version $1"
		DIST=$cache/dist ARCH=$arch VERSION=$1 ONLY=$2 deploy/package/build.sh >"$work/build" || { cat "$work/build"; exit 1; }
	}
	[[ $tests != *deb* && $tests != *rpm* ]] || build $old deb,rpm # to upgrade from
	build $new "${tests// /,}"
fi
[[ $tests != *deb* ]] || previous_deb=$(test/release/packages/previous.sh)
(cd "$cache/dist" && sha256sum --quiet --check SHA256SUMS)
ffmpeg -v error -f lavfi -i testsrc2=s=160x90:r=25:d=4 -f lavfi -i sine=d=4 -c:v libx264 -c:a aac "$work/film.mp4"

for t in $tests; do
	start=$SECONDS
	echo "== $t"
	# Each test has a system of its own and ends at the first command that fails.
	(trap halt EXIT && . "test/release/packages/$t.sh")
	echo "== $t: ok, $((SECONDS - start)) s"
done
