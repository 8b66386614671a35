#!/usr/bin/env bash
# Runs the test of this folder in its own network, mount and process namespaces, so that nothing is left
# behind. Needs root, and bin/ from `make build`. SEED=7 repeats a run, ONLY='is frozen' chooses faults,
# LOGS=/FOLDER keeps the logs of all nodes.
set -euo pipefail
cd "$(dirname "$0")"
S3_SERVER=$(../../harness/s3test/install.sh)
export S3_SERVER
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 711 "$work" # PostgreSQL runs as another user
go test -c -vet=off -o "$work/origins" .
TMPDIR=$work ../../harness/netlab/isolate.sh "$work/origins" -test.v -test.timeout 20m "$@"
