#!/usr/bin/env bash
# Installs the npm packages with which the watch page is built and tested.
set -euo pipefail
cd "$(dirname "$0")"
[ node_modules/.installed -nt package-lock.json ] && exit
command -v npm >/dev/null || { echo "npm is not installed: building the watch page needs Node 26 or newer" >&2; exit 1; }
echo "installing npm packages of web/" >&2
npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
touch node_modules/.installed
