#!/bin/sh
# Installs Pebble, the test authority of Let's Encrypt, into a cache directory and prints its path.
# With the output of test/harness/clock/overlay.sh as its argument, that is one whose clock can be shifted.
set -eu

VERSION=v2.10.3

# When a client deactivates an authorization during its validation, prepAuthorizationForDisplay skips a challenge without
# releasing its lock. The validation then blocks for ever, and so does every new order.
unlock='/^func prepAuthorizationForDisplay/,/^}/s/continue$/c.RUnlock(); continue/'

bin="${STREAMGATE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/streamgate}/pebble-$VERSION-patched${1:+-shifted}"
if [ ! -x "$bin/pebble" ]; then
	src=$(mktemp -d)
	trap 'rm -rf "$src"' EXIT
	cd "$src" # outside the module, so that Pebble's own dependencies decide
	export GOWORK=off GOFLAGS=-trimpath

	module=github.com/letsencrypt/pebble/v2@$VERSION
	go mod download "$module"
	original=$(go env GOMODCACHE)/$module
	cp -R "$original/." .
	chmod -R u+w .

	sed "$unlock" "$original/wfe/wfe.go" >wfe/wfe.go
	GOBIN="$bin" go install ${1:+-overlay "$1"} ./cmd/pebble >&2
fi
echo "$bin/pebble"
