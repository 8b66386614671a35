#!/usr/bin/env bash
# Generates the captions of real speech with pocketsphinx, and searches them in Chromium.
set -euo pipefail
cd "$(dirname "$0")/.."
packages=(pocketsphinx pocketsphinx-en-us asterisk-core-sounds-en-g722)
if ! dpkg-query --status "${packages[@]}" >/dev/null 2>&1; then
	echo "installing Debian packages: ${packages[*]}" >&2
	apt-get update -qq
	DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${packages[@]}" >/dev/null
fi
TIMED=no exec ./run.sh speech/speech.test.mjs
