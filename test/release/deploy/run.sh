#!/usr/bin/env bash
# Follows docs/deploy.md word for word on fresh Debian 12 systems in network namespaces of their own. Needs root on Debian.
# Arguments choose a way to upgrade:
#   rollout    grows a site on one server, and goes from one build of the last commit to another
#   hand       grows a site of the previous release in the same way, and goes to the last commit and back
# Variables:
#   PGO=off    build the packages in seconds, without optimization
#   REUSE=yes  install the packages of the last run
set -euo pipefail
cd "$(dirname "$0")/../../.."
ways=${*:-hand rollout}
for way in $ways; do
	[[ $way = hand || $way = rollout ]] || { echo "test-deploy: no way to upgrade \"$way\": want hand or rollout" >&2; exit 2; }
done
. test/release/deploy/prepare.sh
. test/release/packages/machine.sh
. test/release/deploy/page.sh

next_version=$(deploy/release.sh next)
if [ -z "${REUSE:-}" ]; then
	echo "building two releases of the last commit"
	rm -rf "$cache/streamgate" "$cache/dist"
	build=$(grep -o 'make package [^`]*' docs/one-server.md | sed "${stands_for[@]}")
	next="$build VERSION=$next_version"
	git clone --quiet . "$cache/streamgate"
	(cd "$cache/streamgate" && bash -euo pipefail -c "$build; $next") >"$shared/build" 2>&1 || { cat "$shared/build"; fail "building the packages"; }
	mv "$cache/streamgate/dist" "$cache/"
	rm -rf "$cache/streamgate"
fi
go run ./test/harness/geoip/cmd "$shared/city.mmdb" 192.0.2.0/24=50.11,8.68 203.0.113.0/24=50.11,8.68 198.51.100.0/24=38.91,-77.04
ffmpeg -v error -f lavfi -i testsrc2=s=160x90:r=25:d=20 -f lavfi -i sine=d=20 -c:v libx264 -preset ultrafast -c:a aac "$shared/film.mp4"

for way in $ways; do
	start=$SECONDS
	echo "== upgrade by $way"
	first=$(find "$cache/dist" -name '*.deb' ! -name "*_${next_version}_*") # built by the page's own command
	[ "$way" != hand ] || first=$(test/release/packages/previous.sh)
	isolated test/release/deploy/follow.sh "$way" "$first" "$cache/dist/streamgate_${next_version}_$arch.deb"
	echo "== upgrade by $way: ok, $((SECONDS - start)) s"
done
[ $# -gt 0 ] || all_blocks_used
