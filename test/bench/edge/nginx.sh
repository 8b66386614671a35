#!/usr/bin/env bash
# Prints the path of an nginx with HTTP/3, and installs one if necessary. NGINX names another. Debian 12's has no
# HTTP/3, so a newer one runs with its own libraries. Debian 13's 1.26 is the second choice: it sends faster than a line
# of 20 Mbit/s, so that the line loses an eighth of the packets.
set -euo pipefail
cd "$(dirname "$0")/../../.."
has_http3() { "$1" -V 2>&1 | grep -q -- --with-http_v3_module; }

nginx=${NGINX:-$(command -v nginx || true)}
if [ -n "${NGINX:-}" ] || has_http3 "$nginx"; then
	echo "$nginx"
	exit
fi

nginx=$PWD/test/artifacts/tools/nginx-http3
mkdir -p "$(dirname "$nginx")"
for suite in sid trixie; do
	root=$PWD/test/artifacts/bench-edge/$suite
	test/harness/rootfs/make.sh $suite "$root" nginx >&2 || continue
	printf '#!/bin/sh\nexec %q --library-path %q %q "$@"\n' \
		"$root/lib64/ld-linux-x86-64.so.2" "$root/usr/lib/x86_64-linux-gnu" "$root/usr/sbin/nginx" >"$nginx"
	chmod +x "$nginx"

	if has_http3 "$nginx"; then
		echo "$nginx"
		exit
	fi
done
echo "found no nginx with HTTP/3; NGINX=PATH names one" >&2
exit 1
