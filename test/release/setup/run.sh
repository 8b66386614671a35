#!/usr/bin/env bash
# run.sh NAME runs a scenario or benchmark on a fresh server of its own, which has only the package; see fixture.mjs.
# Needs root on Debian, `make build` and build.sh.
#   ENGINES=firefox,webkit  only these, in a scenario for all browsers
set -euo pipefail
cd "$(dirname "$0")/../../.."
here=test/release/setup

name=${1:?usage: run.sh NAME}
file=$(compgen -G "$here/$name.*.mjs") || { echo "test-setup: $here has no scenario \"$name\"" >&2; exit 2; }

. test/release/deploy/prepare.sh
if grep -q engines/launch.mjs "$file"; then
	cd test/browser/engines && . ./install.sh && cd "$OLDPWD"
fi
export built=$PWD/test/artifacts/setup
S3_SERVER=$(test/harness/s3test/install.sh)
export S3_SERVER

# The first server is in Frankfurt. A second one and the viewer are in Virginia.
go run ./test/harness/geoip/cmd "$shared/city.mmdb" 192.0.2.0/24=50.11,8.68 198.51.100.0/24=38.91,-77.04 203.0.113.0/24=38.91,-77.04
ffmpeg -v error -f lavfi -i testsrc2=s=640x360:r=25:d=20 -f lavfi -i sine=d=20 -c:v libx264 -preset ultrafast -c:a aac "$shared/film.mp4"

# shift_clocks builds the programs for a scenario that sets its clocks, which begin a year ago. The first time, that takes five minutes.
shift_clocks() {
	local overlay
	flock 8 # another scenario may be building the same files
	overlay=$(test/harness/clock/overlay.sh)
	export shifted=$built/shifted
	PEBBLE=$(test/interop/acme/pebble.sh "$overlay")
	go build -overlay "$overlay" -o "$shifted/" . ./$here/providers
	go build -overlay "$overlay" -o "$shifted/devchain" ./chain/devchain/cmd
} 8>"$built/shifted.lock"

if grep -q set_servers_clock "$file"; then shift_clocks; fi

# $top also names the control groups.
top=$shared/${shared##*/}-$name isolated $here/world.sh run_scenario "$file"
