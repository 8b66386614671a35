#!/usr/bin/env bash
# Installs the TypeScript client from a real origin in an empty project, checks the types of old and new programs with
# `tsc --strict`, and runs them.
set -euo pipefail
cd "$(dirname "$0")"
exec node run.mjs
