#!/usr/bin/env bash
# copy_demo.sh PROGRAM EPISODES PORTS FOLDER fills FOLDER with the data of a demo that has published its episodes, for
# `streamgate demo --data FOLDER`. Painting and transcoding are most of a demo's start, so only the first caller for each
# build does them, on the ports that it has reserved.
set -euo pipefail
program=$1 episodes=$2 ports=$3 folder=$4
store=$(dirname "$0")/../artifacts/demos/$episodes
[ -x "$program" ] || { echo "$program is missing: run 'make build' first" >&2; exit 1; }

# Go's build id is at the beginning of the program. Tests expect videos that were published today.
build=$(head -c 65536 "$program" | sha256sum | cut -c -16)
prepared=$store/$build-$(date -u +%F)

prepare() {
	local ready=yes
	rm -rf "$store"
	mkdir "$store"
	unset "${!STREAMGATE_@}" # the settings of one test must not reach the others

	exec {output}< <(exec "$program" demo --json --no-browser --episodes "$episodes" --ports "$ports" --data "$store/new" {lock}>&-)
	demo=$!
	trap 'kill $demo 2>/dev/null' EXIT
	read -r -u "$output" _ || ready=no # the demo ends by itself if it does not get ready
	kill $demo 2>/dev/null || true
	wait $demo
	trap - EXIT
	[ $ready = yes ]

	# Each copy writes its own.
	rm -r "$store"/new/logs "$store"/new/*.yaml
	mv "$store/new" "$prepared"
}

mkdir -p "$(dirname "$store")"
exec {lock}>"$store.lock"
flock "$lock"
[ -d "$prepared" ] || prepare
cp -a "$prepared/." "$folder"
