#!/usr/bin/env bash
# Runs a cluster in five regions with real distances, in its own network, mount and process
# namespaces, so that nothing is left behind. Needs root. Flags: `go run ./test/faults/regions -h`.
set -euo pipefail
cd "$(dirname "$0")/../../.."
[ "$(id -u)" -eq 0 ] || { echo "regions: needs root for network namespaces" >&2; exit 1; }
packages=()
need() { # COMMAND PACKAGE
	command -v "$1" >/dev/null || packages+=("$2")
}
need unshare util-linux
need ip iproute2
need nft nftables
need ping iputils-ping
need unbound unbound
need ffmpeg ffmpeg
deploy/apt/install.sh "${packages[@]}"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
go build -o "$work/regions" ./test/faults/regions
TMPDIR=$work test/harness/netlab/isolate.sh "$work/regions" "$@"
