# Sourced by the scripts that build the previous release. All clones on a machine share their results.
# shellcheck shell=bash

export GOWORK=off # the Makefile's workspace is for this checkout

# open_cache RELEASE KIND sets $commit to the full hash of a release or a commit, and $cached to the
# folder for one kind of its builds. The folder stays locked until the script ends.
open_cache() {
	local revision
	revision=$(deploy/release.sh commit "$1")
	if ! commit=$(git rev-parse --quiet --verify "$revision^{commit}"); then
		echo "commit $revision is not in this clone; get it with: git fetch --unshallow (or: git fetch origin $revision)" >&2
		exit 1
	fi

	cached=${STREAMGATE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/streamgate}/releases/$commit/$2
	mkdir -p "$cached"
	exec 8>"$cached/lock"
	flock 8
}
