#!/usr/bin/env bash
# Checks the answers of the DNS server with dig, delv and a validating unbound. Needs root to install
# them.
set -euo pipefail
cd "$(dirname "$0")/../../.."
packages=()
command -v delv >/dev/null || packages+=(dnsutils)
command -v unbound >/dev/null || packages+=(unbound)
if [ ${#packages[@]} -gt 0 ] && [ "$(id -u)" -eq 0 ]; then
	# Keeps unbound from being started as a service.
	policy=/usr/sbin/policy-rc.d
	[ -e $policy ] || { trap 'rm -f $policy' EXIT; printf '#!/bin/sh\nexit 101\n' >$policy; chmod +x $policy; }
fi
deploy/apt/install.sh "${packages[@]}"
STREAMGATE_TEST_DNS_TOOLS=yes go test -count=1 -run 'Tool' ./edge/dns "$@"
