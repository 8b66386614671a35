#!/usr/bin/env bash
# install.sh PACKAGE... installs those of these Debian packages that are missing. It waits for up to ten minutes while
# another program has apt's locks: a suite that runs beside this one, or the upgrades that a new server starts with.
set -euo pipefail

is_installed() { dpkg-query --show --showformat '${Status}' "$1" 2>/dev/null | grep -q 'ok installed'; }

# apt_get tries again by itself, because DPkg::Lock::Timeout covers only dpkg's lock, and not that of the lists.
apt_get() {
	local attempt errors
	for attempt in $(seq 300); do
		if errors=$(LC_ALL=C DEBIAN_FRONTEND=noninteractive apt-get -qq "$@" 2>&1 >/dev/null); then return; fi
		[[ $errors == *'Could not get lock'* ]] || break
		[ "$attempt" -gt 1 ] || echo "waiting for another package manager to finish" >&2
		sleep 2
	done

	echo "$errors" >&2
	return 1
}

missing=()
for package in $(printf '%s\n' "$@" | sort -u); do
	is_installed "$package" || missing+=("$package")
done
[ ${#missing[@]} -gt 0 ] || exit 0

if [ "$(id -u)" -ne 0 ]; then
	echo "missing Debian packages; run this and try again: sudo apt-get install --no-install-recommends ${missing[*]}" >&2
	exit 1
fi

echo "installing Debian packages: ${missing[*]}" >&2
apt_get update
apt_get install -y --no-install-recommends -o Dpkg::Options::=--force-confold "${missing[@]}"
