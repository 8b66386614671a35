#!/usr/bin/env bash
# Installs the site generator. It is apart from the packages of web/, which the product is built with.
set -euo pipefail
cd "$(dirname "$0")"
[ node_modules/.installed -nt package-lock.json ] && exit
echo "installing npm packages of web/manual" >&2
npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
touch node_modules/.installed
