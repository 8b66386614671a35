# Sourced by run.sh: the image with ffmpeg encodes a film and serves it, restricted like Docker.
# shellcheck shell=bash disable=SC2154
. test/release/packages/image.sh
unpack_image streamgate-origin
prepare_container
cp "$work/film.mp4" "$work/data/"
chown -R 65532 "$work/data"
"${contained[@]}" /usr/bin/ffmpeg -v error -version >/dev/null || fail "ffmpeg does not start in the image"
serve /usr/bin/streamgate demo --json --no-browser --log-level info --data /mnt/demo /mnt/film.mp4
await 180 "the cluster in the image" eval "[ -s '$work/out' ] || ! kill -0 $container"
[ -s "$work/out" ] || { tail -n 5 "$work/log"; fail "the cluster in the image did not start"; }
isolation=$(grep -ho '"isolation":"[^"]*"' "$work/data/demo/logs/origin-1.log" | head -n 1)
ok "an origin encoded a film in the image: $isolation"
kill -TERM "$served"
wait $container || fail "the cluster ended with $?"
