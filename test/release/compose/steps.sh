#!/usr/bin/env bash
# Started by run.sh in namespaces of its own: uses the Compose file as docs/containers.md says.
# shellcheck disable=SC2154
set -euo pipefail
. test/release/packages/machine.sh
. test/release/compose/engine.sh
trap '[ $? = 0 ] || tail -n 15 "$work"/*.log >&2' EXIT

edge=edge.localhost:8443
sg() { run_in origin streamgate "$@"; }
view() { curl --silent --show-error --fail --noproxy '*' --max-time 20 --cacert "$work/volumes/origin/secrets/ca.pem" --connect-to "$edge:$(published edge 8443)" "$@"; }
edge_is() { sg cluster members --json | jq -e "[.. | objects | select(.roles? == [\"edge\"])] | length == 1 and (.[0] | $1)"; }
# plays fetches a key and a segment of the video.
plays() {
	local master list
	master=$(view --request POST "https://$edge/v1/videos/$video/sessions" | jq -er .hls) || return
	[[ $master = https://* ]] || master=https://$edge$master
	list=${master%/*}/$(view "$master" | grep -v '^#' | sed -n 1p)
	view "$list" >"$work/playlist" &&
		[ "$(view "${list%/*}/$(sed -n 's/^#EXT-X-KEY.*URI="\([^"]*\)".*/\1/p' "$work/playlist" | sed -n 1p)" | wc -c)" = 16 ] &&
		view --output "$work/segment" "${list%/*}/$(grep -v '^#' "$work/playlist" | sed -n 1p)"
}

mkdir -p "$work/volumes" "$work/mnt"
chmod 755 "$work/mnt"
for name in origin invite edge; do unpack $name; done
network 172.18.0.2 172.18.0.3
up
await 180 "the edge" view "https://$edge/readyz"
ok "the first start made a cluster with an origin and an edge"

echo '{"public": true}' >"$work/mnt/gate.json"
run_in origin ffmpeg -v error -f lavfi -i testsrc2=s=160x90:r=25:d=4 -c:v libx264 -movflags frag_keyframe+empty_moov -f mp4 - </dev/null >"$work/mnt/film.mp4"
chmod 644 "$work"/mnt/*
video=$(sg video upload /mnt/film.mp4 --title 'My film' --gate /mnt/gate.json --wait 2>"$work/upload.log" | awk 'NR == 1 { print $1 }')
sg video publish "$video" >/dev/null
await 60 "the video" plays
ok "a video is published and plays"

for scheme in rtmp:1935 rtmps:1936; do
	show=$(sg live create 'My show' --gate /mnt/gate.json --json)
	ffmpeg -nostdin -v error -re -f lavfi -i testsrc2=s=160x90:r=25:d=5 -c:v libx264 -g 25 -f flv \
		"${scheme%:*}://$(published origin "${scheme#*:}")/live/$(jq -r .stream_key <<<"$show")"
	video=$(jq -r .id <<<"$show") await 60 "the show" plays
done
ok "both ports for encoders feed a show"

config=$work/volumes/edge/streamgate.yaml
sed -i 's/^edge:$/&\n    weight: 40\n    prefetch: 5/' "$config"
send HUP edge
await 60 "the reload" grep -q 'need a restart.*edge.prefetch' "$work/edge.log"
await 60 "the new weight" edge_is '.steering.weight == 40'
plays || fail "the video does not play after SIGHUP"
ok "SIGHUP applied a setting, and named one that needs a restart"

down
network 172.18.0.3 172.18.0.4
up
await 180 "the video after the second start" plays
edge_is '.name == "edge-1"' >/dev/null || fail "the edge joined again"
down
! grep 'unknown variable' "$work"/*.log || fail "the file sets an unknown variable"
ok "a second start with other addresses kept the nodes and the video"

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=origin.test \
	-addext subjectAltName=DNS:origin.test -keyout "$work/mnt/real.key" -out "$work/mnt/real.pem" 2>/dev/null
chmod 644 "$work"/mnt/*
model=$(jq '.services.origin |= (.command[-1] = "https://origin.test:7443"
	| .environment += {STREAMGATE_ORIGIN_TLS_CERT: "/mnt/real.pem", STREAMGATE_ORIGIN_TLS_KEY: "/mnt/real.key"})' "$work/model.json")
echo "$model" >"$work/model.json"
find "$work/volumes" -mindepth 2 -delete
up
await 180 "the edge" view "https://$edge/readyz"
curl --silent --show-error --fail --noproxy '*' --max-time 20 --output /dev/null --cacert "$work/mnt/real.pem" \
	--connect-to "origin.test:7443:$(published origin 7443)" https://origin.test:7443/readyz
down
ok "a first start with the origin's certificate in files started the edge too"
