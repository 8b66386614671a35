#!/usr/bin/env bash
# Installs the last commit into directory $1 with `go install MODULE@VERSION`. A local clone
# replaces the module's repository; dependencies come from the usual proxy.
set -euo pipefail
bin=$1
cd "$(dirname "$0")/../../.."
module=$(go list -m)
commit=$(git rev-parse HEAD)
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT

git clone --quiet --bare . "$tmp/repository.git"
export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0="url.file://$tmp/repository.git.insteadOf" GIT_CONFIG_VALUE_0="https://$module"
export GOPRIVATE=$module GOBIN=$bin GOWORK=off
echo "go install $module@$commit" >&2
(cd "$tmp" && go install "$module@$commit")

# Remove this module from Go's cache.
version=$(go version -m "$bin/streamgate" | awk '$1 == "mod" {print $3}')
cache=$(go env GOMODCACHE)
chmod -R u+w "$cache/$module@$version"
rm -rf "$cache/$module@$version" "$cache/cache/download/$module/@v/$version".*
