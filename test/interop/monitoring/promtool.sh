#!/usr/bin/env bash
# Prints the path of promtool. If it is missing, takes it out of Debian's package prometheus, whose
# installation would also start a server.
set -euo pipefail
if command -v promtool; then exit; fi
dir=$(cd "$(dirname "$0")/../../.." && pwd)/test/artifacts/promtool
if [ ! -x "$dir/usr/bin/promtool" ]; then
	mkdir -p "$dir"
	cd "$dir"
	apt-get download prometheus >&2 || { apt-get update -qq >&2 && apt-get download prometheus >&2; }
	dpkg-deb --fsys-tarfile prometheus_*.deb | tar -x ./usr/bin/promtool
	rm prometheus_*.deb
fi
echo "$dir/usr/bin/promtool"
