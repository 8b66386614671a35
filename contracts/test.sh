#!/usr/bin/env bash
# Runs the fuzz and invariant tests with forge, offline and with the pinned compiler and seed. Then
# compares the gas of each test with .gas-snapshot. Arguments go to
# "forge test" and skip the comparison. After an intended change of gas: test.sh --snapshot.
set -euo pipefail
cd "$(dirname "$0")"
./install.sh
rm -rf cache/fuzz cache/invariant # saved failures, which forge would replay
forge=node_modules/@foundry-rs/forge-linux-amd64/bin/forge
options=(--offline --threads 2) # the cases of a seed depend on the number of threads
# "forge snapshot" ignores the seed in foundry.toml.
gas=(snapshot "${options[@]}" --fuzz-seed 0x1 --no-match-contract Invariant --snap .gas-snapshot)
if [ "${1:-}" = --snapshot ]; then
	exec "$forge" "${gas[@]}"
fi
"$forge" test "${options[@]}" "$@"
[ $# -gt 0 ] || "$forge" "${gas[@]}" --check --tolerance 1
