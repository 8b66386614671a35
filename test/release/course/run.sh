#!/usr/bin/env bash
# Installs Firefox and its driver, and follows docs/course.md.
set -euo pipefail
cd "$(dirname "$0")/../../browser/engines"
ENGINES=firefox source install.sh
export GECKODRIVER
cd ../../release/course
exec go test -vet=off -count=1 -timeout 25m -v .
