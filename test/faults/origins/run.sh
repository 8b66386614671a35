#!/usr/bin/env bash
# Runs each test of this folder in its own network, mount and process namespaces, so that nothing is left
# behind. Needs root, and bin/ from `make build`. RUN=Failover chooses tests, SEED=7 repeats a run,
# ONLY='is frozen' chooses faults, LOGS=/FOLDER keeps the logs of all nodes.
set -euo pipefail
cd "$(dirname "$0")"
S3_SERVER=$(../../harness/s3test/install.sh)
export S3_SERVER
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 711 "$work" # PostgreSQL runs as another user
go test -c -vet=off -o "$work/origins" .
tests=$("$work/origins" -test.list "${RUN:-.}")
status=0
for test in ${tests:?no test matches RUN}; do
	LOGS=${LOGS:+$LOGS/$test} TMPDIR=$work ../../harness/netlab/isolate.sh "$work/origins" -test.v -test.timeout 20m -test.run "^$test\$" "$@" || status=1
done
exit $status
