#!/usr/bin/env bash
# Runs a command whose clusters use a streamgate with the race detector, and fails if any node reports a race.
set -euo pipefail
cd "$(dirname "$0")/../.."
folder=$PWD/test/artifacts/race
rm -f "$folder"/report*
CGO_ENABLED=1 go build -race -ldflags -w -o "$folder/streamgate" .
ln -sf "$PWD/bin/streamgate-devchain" "$folder/" # tests look for it beside streamgate

status=0
GORACE="log_path='$folder/report' atexit_sleep_ms=0" STREAMGATE_BIN=$folder/streamgate "$@" || status=$?
if compgen -G "$folder/report*" >/dev/null; then
	cat "$folder"/report*
	exit 1
fi
exit $status
