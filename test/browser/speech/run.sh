#!/usr/bin/env bash
# Generates the captions of real speech with pocketsphinx, and searches them in Chromium.
set -euo pipefail
cd "$(dirname "$0")/.."
../../deploy/apt/install.sh pocketsphinx pocketsphinx-en-us asterisk-core-sounds-en-g722
TIMED=no exec ./run.sh speech/speech.test.mjs
