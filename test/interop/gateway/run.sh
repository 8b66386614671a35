#!/usr/bin/env bash
# Runs the conformance suite of the IPFS project (github.com/ipfs/gateway-conformance)
# against our gateway. SUITE is a checkout of the suite, which is in no registry.
set -euo pipefail
root=$(cd "$(dirname "$0")/../../.." && pwd)
: "${SUITE:?set GATEWAY_SUITE to a checkout of github.com/ipfs/gateway-conformance}"
mapfile -t cars < <(find "$SUITE/fixtures" -name '*.car')
[ ${#cars[@]} -gt 0 ] || { echo "no fixtures in $SUITE/fixtures" >&2; exit 1; }
work=$(mktemp -d)
gateway=
trap '[ -z "$gateway" ] || { kill "$gateway"; wait "$gateway" || true; }; rm -rf "$work"' EXIT
(cd "$root" && go build -o "$work/gateway" ./test/interop/gateway)
mkfifo "$work/url"
"$work/gateway" "${cars[@]}" >"$work/url" &
gateway=$!
read -r url <"$work/url"
# Skips what our gateway does not offer: IPNS names, and features beyond a trustless gateway.
# The suite finds its fixtures by the paths of its source files, so those must not be trimmed.
cd "$SUITE"
GATEWAY_URL=$url GOWORK=off go test -trimpath=false -count=1 ./tests -specs=trustless-block-gateway,trustless-car-gateway,trustless-car-gateway-optional "$@"
