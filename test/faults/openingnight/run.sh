#!/usr/bin/env bash
# Installs the browsers, and runs the opening night. Arguments are passed to the test; -help lists them.
# The nodes' logs and the screenshots go to test/artifacts.
set -euo pipefail
cd "$(dirname "$0")/../../browser/engines"
source install.sh
cd ../../faults/openingnight
exec go test -vet=off -count=1 -timeout 25m -v . "$@"
