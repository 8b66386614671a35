#!/usr/bin/env bash
# Validates deploy/compose/*.yaml with Docker Compose, and runs their commands in the images' root file systems,
# without a container engine. Needs root on Debian. REUSE=yes tests the images of the last run again.
set -euo pipefail
cd "$(dirname "$0")/../../.."
[ "$(id -u)" -eq 0 ] || { echo "test-compose: needs root to create namespaces" >&2; exit 1; }
for need in jq:jq ip:iproute2 curl:curl openssl:openssl pgrep:procps ffmpeg:ffmpeg; do
	command -v "${need%:*}" >/dev/null || { echo "test-compose: install the package ${need#*:}" >&2; exit 1; }
done
tools=${STREAMGATE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/streamgate}/docker-compose
compose=${COMPOSE:-$tools/bin/docker-compose}
if [ -z "${COMPOSE:-}" ] && [ ! -x "$compose" ]; then
	command -v micromamba >/dev/null || { echo "test-compose: set COMPOSE to the program docker-compose, version 2 or newer, or install micromamba" >&2; exit 1; }
	micromamba create --quiet --yes --prefix "$tools" --override-channels --channel conda-forge docker-compose
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT # everything else ends with the namespaces
dist=$PWD/test/artifacts/compose arch=$(go env GOHOSTARCH)
VERSION=$(deploy/release.sh next) # the same after each commit, for REUSE
export work dist arch VERSION
# `config` needs no engine, and this keeps it from finding one.
env -i VERSION=$VERSION HOME="$work" DOCKER_HOST="unix://$work/none" "$compose" --file deploy/compose/compose.yaml \
	--file deploy/compose/live.yaml --env-file /dev/null config --format json >"$work/model.json"
echo "   Docker Compose accepts the file"

if [ -z "${REUSE:-}" ]; then
	DIST=$dist ARCH=$arch ONLY=edge,origin deploy/package/build.sh >"$work/build" || { cat "$work/build"; exit 1; }
fi
unshare --mount --net --pid --fork --kill-child --mount-proc bash -euc '
	mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns && exec test/release/compose/steps.sh'
