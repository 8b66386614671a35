#!/usr/bin/env bash
# Records what an edge does under load in deploy/package/edge.pgo, from which the compiler learns what to
# optimize (docs/decisions/0020).
set -euo pipefail
cd "$(dirname "$0")/../../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
AGAINST= ALONE=yes PLAIN=yes test/bench/edge/run.sh -only gated,gated-h2 -conns 200 -each 10s -rounds 1 -profile "$work"
rm "$work"/*-heap.pprof
GOWORK=off go run -C deploy/package ./profile "$work"/gated-*.pprof >"$work/edge.pgo"
mv "$work/edge.pgo" deploy/package/edge.pgo
echo "wrote deploy/package/edge.pgo"
