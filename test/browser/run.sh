#!/usr/bin/env bash
# Tests the watch page of a demo in Chromium. Screenshots go to test/artifacts.
# Arguments are passed to `node --test`: test files, or --test-name-pattern=...
#   PICTURES=no  take no screenshots
#   MAIN=yes     only the main job: sign in, play, lose the pass, get it back
#   TIMED=no     do not judge times and stalls; the default with MAIN=yes
set -euo pipefail
cd "$(dirname "$0")"
./install.sh
[ "${MAIN:-}" = yes ] || export TIMED="${TIMED:-yes}"
exec node run.mjs "$@"
