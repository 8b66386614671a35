#!/usr/bin/env bash
# build.sh RELEASE [VARIANT]: builds streamgate at the previous release ("previous") or at a commit, unless the
# machine's cache has it, and prints the path of the binary. The caller selects a variant with
# GOFLAGS; its name keeps it apart from the plain build.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. test/release/cache.sh

open_cache "${1:?usage: build.sh RELEASE [VARIANT]}" "${2:-plain}"
bin=$cached/streamgate
if [ ! -x "$bin" ]; then
	src=$(mktemp -d)
	trap 'rm -rf "$src"' EXIT
	git archive "$commit" | tar -x -C "$src"
	[ ! -e "$src/deploy/quic" ] || GOWORK=$("$src/deploy/quic/workspace.sh")

	# With the Makefile's flags, packages that have not changed since come from Go's build cache.
	CGO_ENABLED=0 go build -C "$src" -trimpath -ldflags "-s -w -X main.version=${commit:0:8}" -o "$bin.new" . >&2
	mv "$bin.new" "$bin"
fi
echo "$bin"
