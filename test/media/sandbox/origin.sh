#!/bin/bash
# Runs in a container with little more than ffmpeg: starts a cluster with default settings,
# publishes /mnt/film.mp4 and prints the origin's log.
set -euo pipefail
/mnt/streamgate demo --json --no-browser --log-level info --data /tmp/demo /mnt/film.mp4 >/tmp/ready &
demo=$!
while kill -0 $demo 2>/dev/null && ! [ -s /tmp/ready ]; do sleep 0.2; done
cat /tmp/demo/logs/origin-1.log
[ -s /tmp/ready ]
kill $demo
wait $demo
