# Sourced by the suites that follow a guide on fresh machines: installs their tools, and makes the folder $shared.
# shellcheck shell=bash
[ "$(id -u)" -eq 0 ] || { echo "this suite needs root to start systems with systemd" >&2; exit 1; }

missing=()
for need in systemd-nspawn:systemd-container mmdebstrap:mmdebstrap ffmpeg:ffmpeg ip:iproute2 unbound:unbound \
	dig:bind9-dnsutils dnssec-signzone:bind9-utils nft:nftables certutil:libnss3-tools faketime:faketime; do
	command -v "${need%:*}" >/dev/null || missing+=("${need#*:}")
done
deploy/apt/install.sh "${missing[@]}"

cache=$PWD/test/artifacts/deploy
if [ ! -e "$cache/debian" ]; then
	echo "making a Debian 12 in $cache/debian"
	mkdir -p "$cache"
	rm -rf "$cache/debian.tmp"
	mmdebstrap --quiet --variant=minbase --include=systemd,systemd-sysv,systemd-resolved,dbus,ca-certificates,curl,ffmpeg,iproute2,bind9-dnsutils \
		--dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
		bookworm "$cache/debian.tmp" http://deb.debian.org/debian
	mv "$cache/debian.tmp" "$cache/debian"
fi

shared=$(mktemp -d)
work=$shared
# Everything else ends with the namespaces.
trap 'rm -rf "$shared"; find /sys/fs/cgroup -depth -path "*/${shared##*/}-*" -type d -exec rmdir {} + 2>/dev/null || true' EXIT
PEBBLE=$(test/interop/acme/pebble.sh)
export PEBBLE shared cache

# isolated COMMAND... runs a command as the first process of new namespaces, without a network.
# It has its own /dev/shm, where faketime names files after process IDs, which repeat in each namespace.
isolated() {
	unshare --mount --net --pid --fork --kill-child --mount-proc bash -euc '
		mkdir -p /run/netns /etc/netns
		for folder in /run/netns /etc/netns /dev/shm; do mount -t tmpfs tmpfs $folder; done
		exec "$0" "$@"' "$@"
}
