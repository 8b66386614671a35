#!/usr/bin/env bash
# unit.sh SET ARGUMENT... runs `go test` on a set of packages, or on PKGS if that is given. RUN selects tests. It leaves
# out the Makefile's CLUSTER_TESTS, and does not vet, because `make lint` and `make quick` do.
set -euo pipefail
cd "$(dirname "$0")/../.."

transcoding='origin/(leaks|ingest/precheck|media/(encode|pack|probe|remux)|workers/worker)$'
concurrent='(actors|cluster|edge)/|(internal/(storage/kv|process/lifecycle)|origin/(catalog|events/(event|webhook)))$'
# These also run without the race detector, because it needs cgo, which selects other code for signatures.
money='(origin/shop|chain/(payer|login/sig))(/|$)'

set=$1
shift
[ -z "${PKGS:-}" ] || set=all
module=$(go list -m)

select_set() {
	case $set in
	all) cat ;;
	transcoding) grep -E "^$module/($transcoding)" ;;
	not-transcoding) grep -vE "^$module/($transcoding)" ;;
	not-concurrent) grep -vE "^$module/($concurrent)" ;;
	neither) grep -vE "^$module/($concurrent|$transcoding)" ;;
	race) grep -E "^$module/($concurrent|$money)" ;;
	*) return 1 ;;
	esac
}

tested=$(go list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' ${PKGS:-./...})
if ! packages=$(grep -vE "$CLUSTER_TESTS|^$" <<<"$tested" | select_set); then
	echo "${PKGS:-$set} has no unit tests; 'make help-all' lists the suites" >&2
	exit 1
fi

# Many tests mostly wait, so packages share a core unless times are judged.
at_once=$(nproc)
[ "$TIMED" = yes ] || at_once=$((2 * at_once))
exec go test -vet=off -json -parallel 8 -p "$at_once" -timeout 20m -run "${RUN:-}" "$@" $packages
