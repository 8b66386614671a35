#!/usr/bin/env bash
# Tests the viewers' main paths and the studio's first upload in Firefox, WebKit and Chromium, each with its own rules
# for autoplay, pop-ups and cookies. Screenshots go to test/artifacts. Arguments are passed to `node --test`.
#   ENGINES=firefox,webkit  only these browsers
#   GECKODRIVER=PATH        Firefox's driver, which Debian 12 lacks; otherwise it comes from conda-forge
set -euo pipefail
cd "$(dirname "$0")"
source install.sh
exec node run.mjs "$@"
