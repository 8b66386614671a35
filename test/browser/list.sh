#!/usr/bin/env bash
# Lists test files without their ending, the largest first: those that judge times or stalls, or say that they need an
# idle machine ("timed"), the others ("untimed"), or all that do not take minutes ("quick").
set -euo pipefail
cd "$(dirname "$0")"
judges_times='\b(timed|assertSmooth)\b|^// Needs an idle machine'
slow='accounts|buying|connection|course|customer|growing|guides|live|newcomer|newcreator|payonce|premiere|sellcourse|stablecoin|steering|ticketed|tracing|tracks|walletconnect'

case $1 in
timed) grep -lE "$judges_times" $(ls -S ./*.test.mjs) ;;
untimed) grep -LE "$judges_times" $(ls -S ./*.test.mjs) ;;
quick) ls -S ./*.test.mjs | grep -vE "/($slow)\." ;;
esac | xargs basename --suffix .test.mjs
