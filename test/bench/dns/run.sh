#!/usr/bin/env bash
# Compares the CPU time that DNS servers need for a query. Needs root: it installs the other servers,
# and runs all of them in a network namespace of its own.
set -euo pipefail
cd "$(dirname "$0")/../../.."
[ "$(id -u)" -eq 0 ] || { echo "bench-dns: needs root for a network namespace and to install gdnsd, Knot and dnsperf" >&2; exit 1; }
work=$(mktemp -d)
policy=/usr/sbin/policy-rc.d
trap 'rm -rf "$work"; [ ! -e "$work.policy" ] || rm -f "$work.policy" $policy' EXIT
# Keeps the packages from starting their servers.
[ -e $policy ] || { printf '#!/bin/sh\nexit 101\n' >$policy; chmod +x $policy; touch "$work.policy"; }
deploy/apt/install.sh gdnsd knot knot-module-geoip dnsperf util-linux iproute2 nftables
go build -o "$work/dns" ./test/bench/dns
TMPDIR=$work test/harness/netlab/isolate.sh "$work/dns" "$@"
