#!/usr/bin/env bash
# Starts Chromium without what it prepares for each profile in advance, even when headless: the web pages behind its
# address bar, and a spare renderer. Only the last --disable-features counts, so this extends Playwright's.
unused=WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess
exec "${CHROMIUM:-/usr/bin/chromium}" "${@/#--disable-features=/--disable-features=$unused,}"
