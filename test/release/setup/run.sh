#!/usr/bin/env bash
# Runs each scenario NAME.test.mjs on a fresh server of its own, which has only the package; see fixture.mjs.
# Arguments are the names of scenarios or benchmarks. Needs root on Debian, and `make build`.
#   PGO=off                 build the package in seconds, without optimization
#   ENGINES=firefox,webkit  only these, in a scenario for all browsers
#   REUSE=yes               install the package of the last run
set -euo pipefail
cd "$(dirname "$0")/../../.."
here=test/release/setup

files=()
for name in "$@"; do
	file=$(compgen -G "$here/$name.*.mjs") || { echo "test-setup: $here has no scenario \"$name\"" >&2; exit 2; }
	files+=("$file")
done
[ $# -gt 0 ] || files=("$here"/*.test.mjs)

. test/release/deploy/prepare.sh
if grep -q engines/launch.mjs "${files[@]}"; then
	cd test/browser/engines && . ./install.sh && cd "$OLDPWD"
fi
export built=$PWD/test/artifacts/setup
S3_SERVER=$(test/harness/s3test/install.sh)
export S3_SERVER

if [ -z "${REUSE:-}" ]; then
	echo "building the package"
	rm -rf "$built/dist"
	DIST=$built/dist make package ARCH="$(go env GOHOSTARCH)" ONLY=deb >"$shared/build" 2>&1 || { cat "$shared/build"; exit 1; }
fi
go build -o "$built/" ./$here/providers ./$here/audience
# The first server is in Frankfurt. A second one and the viewer are in Virginia.
go run ./test/harness/geoip/cmd "$shared/city.mmdb" 192.0.2.0/24=50.11,8.68 198.51.100.0/24=38.91,-77.04 203.0.113.0/24=38.91,-77.04
ffmpeg -v error -f lavfi -i testsrc2=s=640x360:r=25:d=20 -f lavfi -i sine=d=20 -c:v libx264 -preset ultrafast -c:a aac "$shared/film.mp4"

# shift_clocks builds the programs for a scenario that sets its clocks, which begin a year ago. The first time, that takes five minutes.
shift_clocks() {
	local overlay
	overlay=$(test/harness/clock/overlay.sh)
	export shifted=$built/shifted
	PEBBLE=$(test/interop/acme/pebble.sh "$overlay")
	go build -overlay "$overlay" -o "$shifted/" . ./$here/providers
	go build -overlay "$overlay" -o "$shifted/devchain" ./chain/devchain/cmd
}

status=0
for file in "${files[@]}"; do
	name=$(basename "${file%%.*}")
	echo "== $name"
	# $top also names the control groups.
	(
		! grep -q set_servers_clock "$file" || shift_clocks || exit
		top=$shared/${shared##*/}-$name isolated $here/world.sh run_scenario "$file"
	) || status=1
done
exit $status
