#!/usr/bin/env bash
# Builds the .deb of the previous release with that release's own scripts, unless the machine's cache
# has it, and prints its path.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. test/release/cache.sh

version=$(deploy/release.sh version previous)
arch=$(go env GOHOSTARCH)
open_cache previous deb
deb=$cached/streamgate_${version}_$arch.deb
if [ ! -e "$deb" ]; then
	src=$(mktemp -d)
	trap 'rm -rf "$src"' EXIT
	git clone --quiet --shared --no-checkout . "$src"
	git -C "$src" checkout --quiet --detach "$commit"

	# With the Makefile's flags, packages that have not changed since come from Go's build cache.
	export CGO_ENABLED=0 GOFLAGS="${GOFLAGS:-} -trimpath"
	DIST=$src/dist ARCH=$arch VERSION=$version ONLY=deb "$src/deploy/package/build.sh" >&2
	cp "$src/dist/${deb##*/}" "$deb.new"
	mv "$deb.new" "$deb"
fi
echo "$deb"
