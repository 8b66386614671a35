#!/usr/bin/env bash
# Installs Caddy, and an nginx with HTTP/3, if they are missing, and runs the benchmark. NGINX names
# another nginx. PLAIN=yes measures bin/streamgate instead of the program as it is in the packages.
# The previous release is built in the same way, and measured beside it. AGAINST names a later commit
# instead; empty for none.
# ALONE=yes compares only these two, and needs neither nginx nor Caddy.
set -euo pipefail
cd "$(dirname "$0")/../../.."
tools=$PWD/test/artifacts/tools
mkdir -p "$tools"
has_http3() { "$1" -V 2>&1 | grep -q -- --with-http_v3_module; }

against=${AGAINST-previous}
[ "$against" != previous ] || against=$(deploy/release.sh previous)
flags=()

# prepare_others installs the other servers, and adds their flags.
prepare_others() {
	nginx=$(test/bench/edge/nginx.sh || command -v nginx || true)
	peer=()
	if [ -z "$nginx" ]; then
		RUNLEVEL=1 deploy/apt/install.sh nginx # without starting it as a service
		nginx=$(command -v nginx)
	fi
	if ! has_http3 "$nginx"; then
		echo "bench-edge: $nginx has no HTTP/3, so ngtcp2's example server takes its place there, without a gate; NGINX=PATH names another nginx" >&2
		command -v gtlsserver >/dev/null || deploy/apt/install.sh ngtcp2-server
		peer=(-ngtcp2 "$(command -v gtlsserver)")
	fi
	if [ ! -x "$tools/caddy" ]; then
		echo "bench-edge: building Caddy (some minutes, once)" >&2
		(cd /tmp && GOBIN=$tools go install github.com/caddyserver/caddy/v2/cmd/caddy@latest)
	fi
	echo "bench-edge: $("$nginx" -v 2>&1), Caddy $("$tools/caddy" version)" >&2
	flags+=(-caddy "$tools/caddy" -nginx "$nginx" "${peer[@]}")
}
if [ -n "${ALONE:-}" ]; then
	flags+=(-only gated,other)
else
	prepare_others
fi
variant=
if [ -z "${PLAIN:-}" ]; then
	# As in deploy/package/build.sh. It applies to the benchmark too, which contains the other servers in Go.
	export CGO_ENABLED=0 GOFLAGS="${GOFLAGS:-} -trimpath -pgo=deploy/package/edge.pgo"
	echo "bench-edge: building the program as for a package (some minutes, once); PLAIN=yes skips this" >&2
	packaged=test/artifacts/packaged
	go build -o $packaged/streamgate .
	cp bin/streamgate-devchain $packaged/
	flags+=(-bin $packaged)
	variant=packaged
fi
if [ -n "$against" ] && [[ ! " $*" =~ \ --?other[\ =] ]]; then
	echo "bench-edge: building $against (some minutes, once); AGAINST= skips this" >&2
	old=$(test/release/upgrade/build.sh "$against" $variant)
	flags+=(-other "$(dirname "$old")" -other-name "$against")
fi
echo "bench-edge: $(go list -m github.com/quic-go/quic-go), $(go version)" >&2
exec test/bench/run.sh edge "${flags[@]}" "$@"
