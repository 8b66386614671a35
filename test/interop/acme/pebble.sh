#!/bin/sh
# Installs Pebble, the test authority of Let's Encrypt, into a cache directory and prints its path.
set -eu

VERSION=v2.10.3

bin="${STREAMGATE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/streamgate}/pebble-$VERSION"
mkdir -p "$bin"
cd / # outside the module, so that Pebble's own dependencies decide
[ -x "$bin/pebble" ] || GOFLAGS=-trimpath GOBIN="$bin" go install "github.com/letsencrypt/pebble/v2/cmd/pebble@$VERSION" >&2
echo "$bin/pebble"
