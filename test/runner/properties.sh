#!/usr/bin/env bash
# Runs all property tests, and the fuzz and invariant tests of the contracts, with a new seed. SEED=n repeats a run,
# N=1000 is the number of cases for each property, and PKGS=./actors/seats chooses packages.
set -euo pipefail
cd "$(dirname "$0")/../.."

seed=${SEED:-$((SRANDOM + 1))} # rapid takes 0 for no seed
export RAPID_SEED=$seed RAPID_CHECKS=${N:-1000} RAPID_NOFAILFILE=true
repeat="make properties SEED=$seed N=$RAPID_CHECKS"
echo "to repeat this run: $repeat"

draws='rapid[.](Make)?Check[(]|tier[.]Seed[(]'
mapfile -t files < <(git grep -lE "$draws" -- '*_test.go')
packages=${PKGS:-$(dirname "${files[@]/#/./}" | sort -u)}

# The functions that draw cases. A helper that does so would hide its tests from this list.
tests=$(awk -F '[ (]' -v draws="$draws" '/^func / {name = $2} $0 ~ draws {print name}' "${files[@]}" | sort -u)
if grep -v '^Test' <<<"$tests"; then
	echo "call rapid.Check or tier.Seed in the test function itself" >&2
	exit 1
fi

# Go's test cache does not notice the variables that rapid reads, so -count=1 bypasses it.
failed=
go test -vet=off -count=1 -parallel 8 -timeout 2h -run "^($(paste -sd '|' <<<"$tests"))\$" $packages || failed=yes
[ -n "${PKGS:-}" ] || contracts/test.sh --fuzz-seed "$seed" || failed=yes

if [ -n "$failed" ]; then
	echo "to repeat this run: $repeat" >&2
	exit 1
fi
