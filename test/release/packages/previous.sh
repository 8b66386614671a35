#!/usr/bin/env bash
# previous.sh COMMIT VERSION: builds the .deb of a commit with that commit's own scripts, unless it
# is in test/artifacts, and prints its path.
set -euo pipefail
cd "$(dirname "$0")/../../.."
commit=$1 version=$2 arch=$(go env GOHOSTARCH)
dist=$PWD/test/artifacts/packages/$commit
deb=$dist/streamgate_${version}_$arch.deb
if [ ! -e "$deb" ]; then
	git cat-file -e "$commit^{commit}" 2>/dev/null || { echo "commit $commit is not in this clone; get it with: git fetch --unshallow" >&2; exit 1; }
	src=$(mktemp -d)
	trap 'rm -rf "$src"' EXIT
	git clone --quiet --shared --no-checkout . "$src"
	git -C "$src" checkout --quiet --detach "$commit"
	DIST=$dist ARCH=$arch VERSION=$version ONLY=deb "$src/deploy/package/build.sh" >&2
fi
echo "$deb"
