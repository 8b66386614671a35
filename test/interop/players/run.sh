#!/usr/bin/env bash
# Plays a gated video in VLC, GStreamer, ffmpeg, mpv and several web players, and prints a table.
# Installs missing packages. Takes about 4 minutes. ONLY=vlc,shaka selects some players.
# `run.sh live` tests shows instead, from OBS and GStreamer to Shaka and VLC. Further arguments go to Node, such as
# --test-name-pattern=OBS. It needs root, because a network namespace keeps OBS off the internet.
set -euo pipefail
cd "$(dirname "$0")"

gstreamer=(gstreamer1.0-{plugins-base-apps,plugins-good,plugins-bad,libav})
packages=(vlc-bin vlc-plugin-base "${gstreamer[@]}")
if [ "${1:-}" = live ]; then
	packages+=(gstreamer1.0-{tools,plugins-ugly} obs-studio obs-plugins xvfb xauth libgl1-mesa-dri iproute2 nftables)
else
	packages+=(mpv)
fi
../../../deploy/apt/install.sh "${packages[@]}"
../../browser/install.sh
if ! [ node_modules/.installed -nt package-lock.json ]; then
	echo "installing npm packages of test/interop/players" >&2
	npm ci --ignore-scripts --no-audit --no-fund --loglevel=error >&2
	touch node_modules/.installed
fi
[ "${1:-}" != live ] || exec ../../harness/netlab/isolate.sh node --test-reporter=spec "${@:2}" live.mjs
../../harness/rootfs/make.sh trixie ../../artifacts/players/trixie ffmpeg "${gstreamer[@]}"
../../harness/rootfs/make.sh sid ../../artifacts/players/sid ffmpeg
exec node run.mjs
