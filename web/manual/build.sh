#!/usr/bin/env bash
# Renders docs/ as a static site into dist/docs-site. BASE=/manual/ builds it for that path of a server.
set -euo pipefail
cd "$(dirname "$0")"
./install.sh
trap 'rm -rf pages' EXIT # the copy that src/pages.ts makes
node_modules/.bin/vitepress build
if [ -n "${BASE:-}" ]; then
	echo "Serve dist/docs-site at the path $BASE of your server"
else
	echo "To read it, run 'python3 -m http.server --bind 127.0.0.1 --directory dist/docs-site', and open http://localhost:8000"
fi
