#!/bin/bash
# viewer.sh EDGE VIDEO DIR: plays a public video in a loop, as a player does, until DIR/stop exists.
# When a draining edge sends it to another one, it continues there. Each failed request becomes a
# line in DIR/failed, and DIR/played has the number of segments.
set -u
edge=$1 video=$2 dir=$3 played=0
mkdir -p "$dir"
: >"$dir/failed"

get() { # URL FILE: sets code and url
	local said
	said=$(curl --silent --show-error --location --max-time 30 --cacert "$CA" --output "$2" --write-out '%{http_code} %{url_effective}' "$1" 2>>"$dir/failed")
	code=${said%% *} url=${said#* }
	[ "$code" = 200 ] || echo "$(date +%T.%N) $code $1 $(head -c 300 "$2")" >>"$dir/failed"
}

hls=$(curl --silent --cacert "$CA" --request POST "$edge/v1/videos/$video/sessions" | sed -n 's/.*"hls": *"\([^"]*\)".*/\1/p')
[ -n "$hls" ] || { echo "no session at $edge" >>"$dir/failed"; exit 1; }
[[ $hls = https://* ]] || hls=$edge$hls
until [ -e "$dir/stop" ]; do
	get "$hls" "$dir/master"
	hls=$url
	list=${hls%/*}/$(grep -v '^#' "$dir/master" | head -n 1)
	get "$list" "$dir/list"
	list=$url
	for segment in $(grep -v '^#' "$dir/list"); do
		get "${list%/*}/$segment" "$dir/segment"
		played=$((played + 1))
		echo "$played ${url%%/play/*}" >"$dir/played"
		sleep 0.5
		[[ $url = "${list%/*}"/* ]] || break # moved: load the playlists there
	done
done
