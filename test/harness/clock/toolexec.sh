#!/usr/bin/env bash
# With `go build -toolexec` or `go test -toolexec`, this links programs whose wall clock is $CLOCK_SHIFT seconds ahead.
#
# Unlike overlay.sh, it recompiles only package time, and the shift is fixed when the program starts. The linker accepts
# the replacement because it differs in one function body, and has the same declarations on the same lines.
set -euo pipefail
if [[ $1 != */link || $2 = -V=full ]]; then
	exec "$@"
fi

original=$(go env GOROOT)/src/time/time.go
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

add_shift='text, _ := syscall.Getenv("CLOCK_SHIFT"); shift, _ := atoi(text); sec += int64(shift)'
sed -e 's/^\t_ "unsafe".*/\t_ "unsafe"; "syscall"/' \
	-e "/^func Now() Time {/,/^}/s/runtimeNow()/&; $add_shift/" "$original" >"$work/time.go"
grep -q CLOCK_SHIFT "$work/time.go" || { echo "$0: time.Now has changed in this version of Go" >&2; exit 1; }

echo "{\"Replace\": {\"$original\": \"$work/time.go\"}}" >"$work/overlay.json"
shifted=$(go list -overlay "$work/overlay.json" -export -f '{{.Export}}' time)

for argument; do
	if [[ $argument = */importcfg.link ]]; then
		echo "packagefile time=$shifted" >>"$argument" # the last line for a package wins
	fi
done
"$@"
