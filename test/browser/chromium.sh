#!/usr/bin/env bash
# Starts Chromium without the web pages behind its address bar, which it would load for each profile even when headless.
# Only the last --disable-features counts, so this extends Playwright's.
exec "${CHROMIUM:-/usr/bin/chromium}" "${@/#--disable-features=/--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,}"
