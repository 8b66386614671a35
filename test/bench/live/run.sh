#!/usr/bin/env bash
# Runs the benchmark of live shows; see `go doc ./test/bench/live`. MEDIAMTX names the peer's program, which is
# otherwise installed from conda-forge. Needs root.
set -euo pipefail
cd "$(dirname "$0")/../.."
tools=${STREAMGATE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/streamgate}/mediamtx
peer=${MEDIAMTX:-$tools/bin/mediamtx}
if [ -z "${MEDIAMTX:-}" ] && [ ! -x "$peer" ]; then
	command -v micromamba >/dev/null || { echo "live: set MEDIAMTX to that program, or install micromamba" >&2; exit 1; }
	micromamba create --quiet --yes --prefix "$tools" --override-channels --channel conda-forge mediamtx=1.17.1
fi
browser/install.sh
exec bench/run.sh live -mediamtx "$peer" "$@"
