#!/usr/bin/env bash
# Runs the tests of this folder in their own network, mount and process namespaces. Needs root, and bin/ from
# `make build`. RUN=Show chooses tests, SEED=7 other losses, and AGAINST=previous another release.
set -euo pipefail
cd "$(dirname "$0")/../../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
if [ -n "${AGAINST:-}" ]; then
	cp "$(test/release/upgrade/build.sh "$AGAINST")" bin/streamgate-devchain "$work"
	export STREAMGATE_BIN=$work/streamgate
fi
go test -c -vet=off -o "$work/networks" ./test/faults/networks
TMPDIR=$work test/harness/netlab/isolate.sh "$work/networks" -test.v -test.timeout 25m -test.run "${RUN:-.}" -seed "${SEED:-1}"
