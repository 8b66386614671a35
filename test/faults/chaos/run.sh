#!/usr/bin/env bash
# Runs random schedules of faults on real nodes, in its own network, mount and process
# namespaces, so that nothing is left behind. Needs root. Flags: `go run ./test/faults/chaos -h`.
set -euo pipefail
cd "$(dirname "$0")/../../.."
command -v ffmpeg >/dev/null || { echo "chaos: ffmpeg is missing: apt-get install ffmpeg" >&2; exit 1; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
go build -o "$work/chaos" ./test/faults/chaos
TMPDIR=$work test/harness/netlab/isolate.sh "$work/chaos" "$@"
