#!/usr/bin/env bash
# Builds the pages into web/dist, which is committed, or into the folder given as an absolute path. If that is up to
# date, it does nothing and needs no Node.
set -euo pipefail
cd "$(dirname "$0")"
out=${1:-$PWD/dist}
sources=$(./checksum.sh)
[ "$(cat "$out/.built" 2>/dev/null)" = "$sources" ] && exit
./install.sh
echo "building the pages" >&2
fresh=$(mktemp -d) # a build that fails leaves the last one in place
trap 'rm -rf "$fresh"' EXIT
vite() { node_modules/.bin/vite build --logLevel warn "$@"; }
for page in production home embed; do
	vite --mode "$page" --outDir "$fresh"
done
for config in link walletconnect; do
	vite -c "$config.config.ts" --outDir "$fresh"
done
for config in studio claim; do
	vite -c "$config.config.ts" --outDir "$fresh/studio"
done
mkdir -p "$out"
rm -rf "$out"/{assets,studio,*.html*,embed.js*}
cp -r "$fresh"/* "$out"
echo "$sources" >"$out/.built"
