#!/usr/bin/env bash
# Tests the viewers' main paths and the studio's first upload in Firefox, WebKit and Chromium, each with its own rules
# for autoplay, pop-ups and cookies. Screenshots go to test/artifacts. Arguments are passed to `node --test`.
#   ENGINES=firefox,webkit  only these browsers
#   GECKODRIVER=PATH        Firefox's driver, which Debian 12 lacks; otherwise it comes from conda-forge
set -euo pipefail
cd "$(dirname "$0")"
../../../deploy/setup.sh browsers
../install.sh
export ENGINES=${ENGINES:-firefox,webkit,chromium}
tools=${STREAMGATE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/streamgate}/geckodriver
export GECKODRIVER=${GECKODRIVER:-$(command -v geckodriver || echo "$tools/bin/geckodriver")}
if [[ $ENGINES == *firefox* ]] && [ ! -x "$GECKODRIVER" ]; then
	command -v micromamba >/dev/null || { echo "test-browsers: set GECKODRIVER to that program, or install micromamba" >&2; exit 1; }
	micromamba create --quiet --yes --prefix "$tools" --override-channels --channel conda-forge geckodriver
fi
exec node run.mjs "$@"
