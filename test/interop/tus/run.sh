#!/usr/bin/env bash
# Tests uploads with tus-js-client, through a proxy that cuts connections and to a server that
# is killed with SIGKILL.
set -euo pipefail
cd "$(dirname "$0")"
root=$(cd ../../.. && pwd)
if ! [ node_modules/.installed -nt package-lock.json ]; then
  echo "installing npm packages of test/interop/tus"
  npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
  touch node_modules/.installed
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
(cd "$root" && go test -c -o "$work/upload.test" ./origin/ingest/upload)
UPLOAD_SERVER="$work/upload.test" node --test "$@"
