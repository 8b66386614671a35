#!/usr/bin/env bash
# Installs the TypeScript client from a real origin in an empty project, checks a program's types with
# `tsc --strict`, and runs it.
set -euo pipefail
cd "$(dirname "$0")"
exec node run.mjs
