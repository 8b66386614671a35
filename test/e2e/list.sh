#!/usr/bin/env bash
# Lists the packages of end-to-end tests that judge times ("timed"), or the others ("untimed").
set -euo pipefail
cd "$(dirname "$0")/../.."

for package in $(find test/e2e -name '*_test.go' -printf '%h\n' | sort -u); do
	kind=untimed
	if grep -qE 'tier\.(Timed|Within|Variant)\(' "$package"/*_test.go; then kind=timed; fi
	if [ $kind = "$1" ]; then echo "$package"; fi
done
