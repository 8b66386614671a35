# Sourced by run.sh: a Debian 12 with systemd as its first process, in namespaces of its own.
# shellcheck shell=bash

nspawn='' container=''
# make_root mounts a fresh system at $work/root. Changes to it stay in $work/changes.
make_root() {
	local base=${BASE:-$cache/debian}
	if [ ! -e "$base" ]; then
		echo "making a Debian 12 in $base"
		rm -rf "$base.tmp"
		mmdebstrap --quiet --variant=minbase --include=systemd,systemd-sysv,dbus,ca-certificates,curl,ffmpeg,rpm,iproute2 \
			--dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
			bookworm "$base.tmp" http://deb.debian.org/debian
		mv "$base.tmp" "$base"
	fi
	umount -q "$work/root" 2>/dev/null || true
	rm -rf "$work/changes" "$work/scratch"
	mkdir -p "$work/root" "$work/changes" "$work/scratch"
	mount -t overlay overlay -o "lowerdir=$base,upperdir=$work/changes,workdir=$work/scratch" "$work/root"
	rm -f "$work/root/etc/machine-id"
	mkdir -p "$work/root/test"
	# There is no network to wait for.
	ln -sf /dev/null "$work/root/etc/systemd/system/systemd-networkd-wait-online.service"
	cp "$work/film.mp4" test/release/packages/viewer.sh "$work/root/test/"
}

# boot starts systemd in $work/root. systemd-nspawn forbids Landlock, which real machines allow.
boot() {
	systemd-nspawn --quiet --register=no --keep-unit --private-network --link-journal=no --machine=streamgate-test \
		--system-call-filter='landlock_create_ruleset landlock_add_rule landlock_restrict_self' \
		--directory="$work/root" --boot systemd.unit=multi-user.target >"$work/console" 2>&1 </dev/null &
	nspawn=$!
	await 180 "systemd to start" eval 'leader=$(cat /proc/$nspawn/task/$nspawn/children) && leader=${leader%% *} && [ -n "$leader" ] && inside systemctl is-system-running 2>/dev/null | grep -qE "running|degraded"'
}

# inside runs a command in the started system.
inside() { nsenter --target "$leader" --all -- /usr/bin/env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LC_ALL=C DEBIAN_FRONTEND=noninteractive "$@"; }

# halt stops the started system or container, if any.
halt() {
	[ -z "$container" ] || kill "$container" 2>/dev/null || true
	[ -n "$nspawn" ] || return 0
	inside systemctl poweroff >/dev/null 2>&1 || kill "$nspawn" 2>/dev/null || true
	wait "$nspawn" 2>/dev/null || true
	nspawn=
	# systemd-nspawn leaves its empty control groups behind.
	find /sys/fs/cgroup/{,*/}{payload,supervisor} -depth -type d -exec rmdir {} + 2>/dev/null || true
}

# await SECONDS WHAT COMMAND...: repeats the command until it succeeds.
await() {
	local end=$((SECONDS + $1)) what=$2
	shift 2
	until "$@" >/dev/null 2>&1; do
		[ $SECONDS -lt $end ] || fail "waited too long for $what"
		sleep 0.3
	done
}

fail() {
	echo "FAILED: $*" >&2
	[ -z "$nspawn" ] || inside journalctl --no-pager --lines=40 >&2 || true
	exit 1
}

ok() { echo "   $*"; }
