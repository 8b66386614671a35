#!/usr/bin/env bash
# Checks the answers of the DNS server with dig, delv and a validating unbound. Needs root to install
# them.
set -euo pipefail
cd "$(dirname "$0")/../../.."
packages=()
command -v delv >/dev/null || packages+=(dnsutils)
command -v unbound >/dev/null || packages+=(unbound)
if [ ${#packages[@]} -gt 0 ]; then
	[ "$(id -u)" -eq 0 ] || { echo "missing Debian packages; run this and try again: sudo apt-get install --no-install-recommends ${packages[*]}" >&2; exit 1; }
	echo "installing Debian packages: ${packages[*]}" >&2
	# Keeps unbound from being started as a service.
	policy=/usr/sbin/policy-rc.d
	[ -e $policy ] || { trap 'rm -f $policy' EXIT; printf '#!/bin/sh\nexit 101\n' >$policy; chmod +x $policy; }
	apt-get update -qq
	DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends -o DPkg::Lock::Timeout=300 "${packages[@]}" >/dev/null
fi
STREAMGATE_TEST_DNS_TOOLS=yes go test -count=1 -run 'Tool' ./edge/dns "$@"
