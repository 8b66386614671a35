#!/usr/bin/env bash
# Measures the time to the first frame, compared with a page served by nginx. See
# `go doc ./test/bench/startup`. Arguments are passed on.
set -euo pipefail
cd "$(dirname "$0")"
command -v nginx >/dev/null || RUNLEVEL=1 ../../../deploy/apt/install.sh nginx # without starting it as a service
../../browser/install.sh
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
go build -o "$work/startup" .
"$work/startup" "$@"
