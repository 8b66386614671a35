#!/usr/bin/env bash
# Creates the Go workspace in which quic-go has hook.patch, unless the machine's cache has it, and prints its path.
# With --path, it only prints the path. To call Go as the Makefile does: export GOWORK=$(deploy/quic/workspace.sh)
set -euo pipefail
cd "$(dirname "$0")/../.."

module=github.com/quic-go/quic-go
version=$(awk -v module=$module '$1 == module {print $2}' go.mod)
hook=$PWD/deploy/quic/hook.patch
digest() { cksum | cut -d ' ' -f 1; }

# The copy has a relative path, because the program records it. So builds on all machines are alike.
text="$(grep '^go ' go.mod)
use \"$PWD\"
replace $module => ./quic-go"
folder=${STREAMGATE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/streamgate}/quic-go-$version-$(digest <"$hook")
workspace=$folder/$(digest <<<"$text").work

copy_with_hook() {
	command -v git >/dev/null && command -v go >/dev/null || deploy/setup.sh demo
	GOWORK=off go mod download $module # checks it against go.sum
	cp -R "$(GOWORK=off go list -m -f '{{.Dir}}' $module)" "$draft/quic-go"
	chmod -R u+w "$draft"

	# Within some other repository, git would skip the patch without an error.
	if ! GIT_DIR=$draft/none git -C "$draft/quic-go" apply "$hook"; then
		echo "deploy/quic/hook.patch does not fit quic-go $version: see docs/decisions/0108-bbr-for-http3.md" >&2
		exit 1
	fi
	mv "$draft/quic-go" "$folder/" 2>/dev/null || [ -d "$folder/quic-go" ] # another build may have been faster
}

if [ "${1-}" != --path ] && ! [[ -d $folder/quic-go && -f $workspace ]]; then
	mkdir -p "$folder"
	draft=$(mktemp -d "$folder/draft.XXXXXX")
	trap 'rm -rf "$draft"' EXIT

	[ -d "$folder/quic-go" ] || copy_with_hook
	echo "$text" >"$draft/work"
	mv "$draft/work" "$workspace"
fi
echo "$workspace"
