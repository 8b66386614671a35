#!/bin/sh
# Installs Versity S3 Gateway, an S3 server over a folder, into a cache directory and prints its path.
set -eu

VERSION=v1.12.0

bin="${STREAMGATE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/streamgate}/versitygw-$VERSION"
mkdir -p "$bin"
cd / # outside the module, so that the server's own dependencies decide
[ -x "$bin/versitygw" ] || GOFLAGS=-trimpath GOBIN="$bin" go install "github.com/versity/versitygw/cmd/versitygw@$VERSION" >&2
echo "$bin/versitygw"
