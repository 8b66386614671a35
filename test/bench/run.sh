#!/usr/bin/env bash
# Runs a benchmark of this folder that starts nodes (cache, captions, download, edge, fanout, home, live,
# networks, playback, premiere, recheck, scale, transcode, viewers) in its own network and process namespaces:
# whatever it starts ends with it. Needs root.
set -euo pipefail
cd "$(dirname "$0")/../.."
name=$1
shift
command -v ffmpeg >/dev/null || { echo "$name: ffmpeg is missing: apt-get install ffmpeg" >&2; exit 1; }
work=$(mktemp -d)
chmod 711 "$work" # PostgreSQL runs as another user
trap 'rm -rf "$work"' EXIT
go build -o "$work/$name" "./test/bench/$name"
TMPDIR=$work test/harness/netlab/isolate.sh "$work/$name" "$@"
