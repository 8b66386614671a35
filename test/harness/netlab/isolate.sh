#!/usr/bin/env bash
# Runs a command in network, mount and process namespaces of its own, where package netlab may change the
# network. Whatever the command starts ends with it. Needs root.
set -euo pipefail
for tool in unshare ip nft; do
	command -v "$tool" >/dev/null || { echo "$tool is missing: apt-get install util-linux iproute2 nftables" >&2; exit 1; }
done
[ "$(id -u)" -eq 0 ] || { echo "$(basename "$1"): needs root for network namespaces" >&2; exit 1; }
ulimit -n "$(ulimit -Hn)"
STREAMGATE_NETLAB=yes exec unshare --mount --net --pid --fork --kill-child --mount-proc sh -ec '
	mkdir -p /run/netns /etc/netns
	mount -t tmpfs tmpfs /run/netns
	mount -t tmpfs tmpfs /etc/netns
	ip link set lo up
	exec "$0" "$@"' "$@"
