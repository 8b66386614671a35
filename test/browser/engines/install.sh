# Installs the browsers and their drivers, and exports ENGINES and GECKODRIVER. Source it from this folder.
# shellcheck shell=bash
../../../deploy/setup.sh browsers
../install.sh
export ENGINES=${ENGINES:-firefox,webkit,chromium}
tools=${STREAMGATE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/streamgate}/geckodriver
export GECKODRIVER=${GECKODRIVER:-$(command -v geckodriver || echo "$tools/bin/geckodriver")}
if [[ $ENGINES == *firefox* ]] && [ ! -x "$GECKODRIVER" ]; then
	command -v micromamba >/dev/null || { echo "test-browsers: set GECKODRIVER to that program, or install micromamba" >&2; exit 1; }
	micromamba create --quiet --yes --prefix "$tools" --override-channels --channel conda-forge geckodriver
fi
