#!/usr/bin/env bash
# Builds streamgate at a commit and prints the path of the binary in test/artifacts. The watch
# page is not built, because the tests do not use it. A second argument names a variant, which
# the caller selects with GOFLAGS, so that it is kept apart from the plain build.
set -euo pipefail
cd "$(dirname "$0")/../../.."
commit=$1
bin=$PWD/test/artifacts/upgrade/$commit${2:+-$2}/streamgate
if [ ! -x "$bin" ]; then
	if ! git cat-file -e "$commit^{commit}" 2>/dev/null; then
		echo "commit $commit is not in this clone; get it with: git fetch --unshallow (or: git fetch origin $commit)" >&2
		exit 1
	fi
	src=$(mktemp -d)
	trap 'rm -rf "$src"' EXIT
	git archive "$commit" | tar -x -C "$src"
	(cd "$src" && go build -ldflags "-s -w -X main.version=$commit" -o streamgate .) >&2
	mkdir -p "$(dirname "$bin")"
	mv "$src/streamgate" "$bin.new"
	mv "$bin.new" "$bin"
fi
echo "$bin"
