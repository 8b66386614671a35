#!/usr/bin/env bash
# Tests the packages PKGS (default: all), except those that match the Makefile's CLUSTER_TESTS. RUN selects tests, and
# arguments are passed to `go test`. It does not vet, because `make lint` and `make quick` do.
set -euo pipefail
cd "$(dirname "$0")/../.."
tested=$(go list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' ${PKGS:-./...})
packages=$(grep -vE "$CLUSTER_TESTS|^$" <<<"$tested") || { echo "$PKGS has no unit tests; see 'make help-all'" >&2; exit 1; }

# Many tests mostly wait, so packages share a core unless times are judged.
at_once=$(nproc)
[ "$TIMED" = yes ] || at_once=$((2 * at_once))
exec go test -vet=off -json -parallel 8 -p "$at_once" -run "${RUN:-}" "$@" $packages
