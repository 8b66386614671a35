#!/usr/bin/env bash
# `make quick`: checks what has changed since BASE (default: HEAD), untracked files included. Packages that only
# import a changed one are left to `make check`. Packages that match the pattern CLUSTER_TESTS are only vetted.
set -euo pipefail
cd "$(git rev-parse --show-toplevel)"
base=${BASE:-HEAD}
git rev-parse --quiet --verify "$base^{commit}" >/dev/null || { echo "BASE=$base is not a commit" >&2; exit 2; }
mapfile -d '' changed < <(git diff -z --name-only --no-renames "$base" -- && git ls-files -z --others --exclude-standard)
[ ${#changed[@]} -gt 0 ] || { echo "nothing has changed since $base"; exit; }

run() { echo "+ $*" | cut -c -160; "$@"; }

# nearest FOLDER PATTERN prints the closest folder at or above FOLDER that has such a file, or else the root.
nearest() {
	local dir=$1
	until [ "$dir" = . ] || compgen -G "$dir/$2" >/dev/null; do dir=$(dirname "$dir"); done
	echo "$dir"
}

declare -A packages=() modules=()
go_files=() pages=() proto= contracts=
add() { ! compgen -G "$1/*.go" >/dev/null || packages[$1]=$(nearest "$1" go.mod); }

for file in "${changed[@]}"; do
	case $file in
	*/testdata/*) add "${file%%/testdata/*}" ;;
	*.go)
		add "$(dirname "$file")"
		add test/arch
		# These packages are tested through the one above them.
		[[ ! $file =~ ^(origin/api/(setup|shop|status)|origin/shop/(cards|passes|due|quota)|internal/cli/(kit|shop|status))/ ]] || add "${BASH_REMATCH[1]%/*}"
		[ ! -e "$file" ] || go_files+=("$file")
		;;
	go.mod | go.sum) add . ;;
	deploy/apt/*) add deploy/apt ;;
	deploy/quic/*) add deploy/quic && add edge/listener ;;
	*.md | Makefile) add test/docs && add test/arch ;;
	test/suites.yaml) add test/docs && add test/runner ;;
	*.proto | proto/openapi/part.json) proto=yes ;;
	*.sol) contracts=yes ;;
	web/* | biome.json | *.mjs | *.ts) pages+=("$PWD/$file") ;;
	*) # perhaps embedded
		dir=$(nearest "$(dirname "$file")" '*.go')
		[ "$dir" = . ] || add "$dir"
		;;
	esac
done

[ ${#go_files[@]} = 0 ] || gofmt -l -w "${go_files[@]}" | sed 's/^/formatted /'
[ -z "$proto" ] || run proto/check.sh
[ -z "$contracts" ] || { run contracts/check.sh; run contracts/test.sh; }

for module in "${packages[@]}"; do modules[$module]=yes; done
for module in "${!modules[@]}"; do
	vetted=() tested=()
	for dir in "${!packages[@]}"; do
		[ "${packages[$dir]}" = "$module" ] || continue
		vetted+=("./$(realpath --relative-to "$module" "$dir")")
		[[ /$dir =~ ${CLUSTER_TESTS:-^$} ]] || tested+=("${vetted[-1]}")
	done
	workspace=off
	[ "$module" != . ] || workspace=${GOWORK-}
	GOWORK=$workspace run go vet -C "$module" "${vetted[@]}"
	[ ${#tested[@]} = 0 ] || GOWORK=$workspace run go test -C "$module" -vet=off -parallel 8 -short -timeout 5m "${tested[@]}"
done
[ -z "${packages[.]-}" ] || run go vet -tags edge .

[ ${#pages[@]} = 0 ] || run web/quick.sh "${pages[@]}"
echo "quick checks passed in $SECONDS s"
