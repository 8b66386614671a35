#!/usr/bin/env bash
# Tests single sign-on with npm's oidc-provider, in Chromium and Firefox. Screenshots go to test/artifacts.
#   ENGINES=chromium  only this browser
set -euo pipefail
cd "$(dirname "$0")"
if ! [ node_modules/.installed -nt package-lock.json ]; then
	echo "installing npm packages of test/browser/sso" >&2
	npm ci --ignore-scripts --no-audit --no-fund --loglevel=error >&2
	touch node_modules/.installed
fi

export ENGINES=${ENGINES:-chromium,firefox}
cd ../engines
source install.sh
for engine in ${ENGINES//,/ }; do
	echo "# $engine"
	ENGINE=$engine node --test --test-reporter=spec "$@" ../sso/sso.test.mjs
done
