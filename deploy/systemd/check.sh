#!/usr/bin/env bash
# Checks the units: systemd accepts every line, and the service stays well isolated.
set -euo pipefail
cd "$(dirname "$0")"
command -v systemd-analyze >/dev/null || { echo "systemd-analyze is not installed, so streamgate.service is not checked" >&2; exit 0; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp ./*.service "$work/"
# An invalid value is only printed, so any output is a failure.
complaints=$(systemd-analyze verify "$work"/*.service 2>&1) || true
[ -z "$complaints" ] || { echo "$complaints" >&2; exit 1; }
# The threshold is ten times the exposure: 2.5 of 10.
systemd-analyze security --offline=true --threshold=25 "$work/streamgate.service" >"$work/report" || { cat "$work/report" >&2; exit 1; }
tail -n 1 "$work/report"
