#!/usr/bin/env bash
# Prints the path of a file for `go build -overlay`, with which a program's wall clock can be shifted. Go does not ask
# the C library for the time, so libfaketime has no effect on it, and time namespaces leave the wall clock alone.
#
# Such a program adds the seconds in the file $SHIFTED_CLOCK, or else in /etc/shifted-clock. It notices a change within
# 50 ms, and its monotonic clock runs on, as when NTP steps the time.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
source=$(go env GOROOT)/src/time
folder=${STREAMGATE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/streamgate}/shifted-clock-$(go env GOVERSION)
mkdir -p "$folder"

sed '/^func Now() Time {/,/^}/s/runtimeNow()/shiftedNow()/' "$source/time.go" >"$folder/time.go"
grep -q shiftedNow "$folder/time.go" || { echo "$0: time.Now has changed in this version of Go" >&2; exit 1; }

cat >"$folder/overlay.json" <<-JSON
	{"Replace": {"$source/time.go": "$folder/time.go", "$source/shifted.go": "$here/shifted.go.txt"}}
JSON
echo "$folder/overlay.json"
