#!/usr/bin/env bash
# Plays a gated video in VLC, GStreamer, ffmpeg, mpv and several web players, and prints a table.
# Installs missing packages. Takes about 4 minutes. ONLY=vlc,shaka selects some players.
set -euo pipefail
cd "$(dirname "$0")"

packages=(vlc-bin vlc-plugin-base mpv gstreamer1.0-plugins-base-apps gstreamer1.0-plugins-good gstreamer1.0-plugins-bad gstreamer1.0-libav)
mapfile -t missing < <(for p in "${packages[@]}"; do dpkg -s "$p" >/dev/null 2>&1 || echo "$p"; done)
if [ ${#missing[@]} -gt 0 ]; then
	echo "installing Debian packages: ${missing[*]}" >&2
	apt-get update -qq
	DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
fi
../../harness/rootfs/make.sh trixie ../../artifacts/players/trixie ffmpeg gstreamer1.0-plugins-base-apps gstreamer1.0-plugins-good gstreamer1.0-plugins-bad gstreamer1.0-libav
../../harness/rootfs/make.sh sid ../../artifacts/players/sid ffmpeg
../../browser/install.sh
if ! [ node_modules/.installed -nt package-lock.json ]; then
	echo "installing npm packages of test/interop/players" >&2
	npm ci --ignore-scripts --no-audit --no-fund --loglevel=error >&2
	touch node_modules/.installed
fi
exec node run.mjs
