#!/usr/bin/env bash
# Installs and builds what all scenarios of run.sh share, so that they can run side by side. Needs root on Debian.
#   PGO=off    build the package in seconds, without optimization
#   REUSE=yes  keep the package of the last run
set -euo pipefail
cd "$(dirname "$0")/../../.."
. test/release/deploy/prepare.sh
built=$PWD/test/artifacts/setup

test/harness/s3test/install.sh >/dev/null
go build -o "$built/" ./test/release/setup/{providers,audience}

if [ -z "${REUSE:-}" ]; then
	echo "building the package"
	rm -rf "$built/dist"
	DIST=$built/dist make package ARCH="$(go env GOHOSTARCH)" ONLY=deb >"$shared/build" 2>&1 || { cat "$shared/build"; exit 1; }
fi
