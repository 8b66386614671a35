#!/usr/bin/env bash
# Answers questions about the releases in releases.txt.
set -euo pipefail
cd "$(dirname "$0")"

usage() {
	cat >&2 <<-EOF
		usage: deploy/release.sh COMMAND
		  version       the version of a build of this commit, such as 0.6.0.14.g1a2b3c4d
		  version NAME  the version of a release, such as 0.6.0
		  next          the version of the release in development, such as 0.7.0
		  previous      the name of the newest release, such as 0.6
		  commit NAME   the commit of a release; a commit is printed as it is
		NAME is a release such as 0.5, or "previous".
	EOF
	exit 2
}

versions=()
commits=()
while read -r version commit; do
	if [ "$commit" = unreleased ]; then
		next=$version
	else
		versions+=("$version")
		commits+=("$commit")
	fi
done < <(grep '^[0-9]' releases.txt)
names=("${versions[@]%.0}")
newest=$((${#versions[@]} - 1))

# 0.6.0.14.g1a2b3c4d is 14 commits after 0.6.0. For dpkg and rpm it is newer than 0.6.0 and older
# than 0.6.1, and it is a valid image tag.
build_version() {
	local distance head
	# A shallow clone lacks the release's commit, and a source archive has no commits at all.
	distance=$(git rev-list --count "${commits[newest]}..HEAD" 2>/dev/null) || distance=0
	if [ -e ../.git ] && head=$(git rev-parse HEAD 2>/dev/null); then
		echo "${versions[newest]}.$distance.g${head:0:8}"
	else
		echo "${versions[newest]}.0.dev"
	fi
}

index_of() { # NAME
	local name=$1 i
	[ "$name" != previous ] || name=${names[newest]}

	for i in "${!names[@]}"; do
		if [[ $name = "${names[i]}" || $name = "${versions[i]}" ]]; then
			echo "$i"
			return
		fi
	done

	echo "no release \"$name\": want previous, or one of ${names[*]}" >&2
	exit 1
}

version_of() { # NAME
	local i
	i=$(index_of "$1")
	echo "${versions[i]}"
}

commit_of() { # NAME or COMMIT
	local i
	if [[ $1 =~ ^(previous|[0-9]+\.[0-9.]+)?$ ]]; then
		i=$(index_of "$1")
		echo "${commits[i]}"
	else
		echo "$1"
	fi
}

case ${1:-}/$# in
version/1) build_version ;;
version/2) version_of "$2" ;;
next/1) echo "$next" ;;
previous/1) echo "${names[newest]}" ;;
commit/2) commit_of "$2" ;;
*) usage ;;
esac
